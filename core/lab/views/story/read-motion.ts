import type { Entry } from '#core/history/entry.ts';
import type { Seq } from '#core/history/timeline.ts';
import {
  type FigureSpec,
  KEYFRAMES_MAX,
  type Motion,
  type Scene,
  type StoryStep,
} from '#core/lab-api/views/story-views.ts';
import type { SystemMessage } from '#core/lab-api/views/system-views.ts';
import type { DrawnSource } from '../drawn-source.ts';
import { buildSystemView } from '../system/system-view.ts';
import { readScene } from './read-scene.ts';

/** The diagrams whose objects change. The others only grow, so their final picture contains the earlier ones. */
const STATE_DIAGRAMS: readonly Scene['diagram'][] = ['system', 'fencing', 'lanes'];

/** Returns the last keyframes between the previous step and a figure. The other parameters are those of `readScene`. */
export async function readMotion(
  getSource: (at?: Seq) => Promise<DrawnSource>,
  figure: FigureSpec,
  previous: Pick<StoryStep, 'seq' | 'figure'> | null,
  recordsMax?: number,
): Promise<Motion | undefined> {
  const { state } = await getSource();
  if (state === undefined) return undefined;
  const { history } = state;
  const {
    diagram,
    panels: [panel],
    script,
  } = figure;
  const seq = Math.min(state.at, history.last);
  const keyframes: Motion['keyframes'][number][] = [];
  const motion = { afterSeq: previous?.seq ?? seq, seq, keyframes };
  if (!previous || !panel || panel.at !== undefined || !STATE_DIAGRAMS.includes(diagram)) return motion;
  const listMessages = async (at: Seq) => {
    const past = diagram === 'system' && (await getSource(at)).state;
    const view = past && buildSystemView(past, panel, script);
    return view && !view.protocol?.hasStops ? view.messages : [];
  };
  // A system view has no messages under load, and a message that waits does not travel.
  const last = await listMessages(seq);
  if (diagram === 'system' && last.length === 0) return motion;
  const created = panel.topics.map(
    (topic) => history.partitions.find({ topic, partition: 0 }, seq)?.createdSeq ?? 0,
  );
  const afterSeq = Math.max(script?.afterSeq ?? previous.seq, history.first, ...created);
  const changes = history.listEntries(seq).filter((entry) => entry.seq > afterSeq && isDrawn(entry, figure));
  const earlier = toEarlierFigure(figure, previous.figure);
  // A view lists only the latest messages, so the search runs backwards.
  for (let at = seq, count = 0; count < 2 * KEYFRAMES_MAX && keyframes.length < KEYFRAMES_MAX; count++) {
    const latest = at === seq ? last : await listMessages(at);
    const sentSeq = latest.at(-1)?.seq ?? 0;
    const changeSeq = Math.max(sentSeq, changes.findLast((entry) => entry.seq <= at)?.seq ?? 0);
    if (changeSeq <= afterSeq) break;
    const listed = sentSeq === changeSeq ? latest : await listMessages(changeSeq);
    const messages = listed.filter((message) => message.seq === changeSeq);
    at = changeSeq - 1;
    if (messages.some(({ to }) => figure.omits?.some((layer) => layer === `${to.split(':')[0]}Coordinator`)))
      continue;
    if (isRepeated(messages[0], keyframes[0]?.messages[0])) keyframes.shift();
    const picture = await readScene(() => getSource(at), earlier, recordsMax);
    // A message that waited has already left its sender, which may be dead by now.
    if (picture.diagram === 'system' && picture.system.protocol?.hasStops) break;
    keyframes.unshift({ messages, picture });
  }
  return motion;
}

/** Returns true for a change that gets a keyframe even without a message. A system view has a message for each write. */
function isDrawn(entry: Entry, { diagram, panels }: FigureSpec): boolean {
  if (entry.kind === 'processChanged') return entry.change !== undefined;
  if (entry.kind === 'rejected') return diagram !== 'system';
  if (entry.kind !== 'appended') return false;
  const { topic, marker } = entry.copy.append;
  return (diagram !== 'system' || marker !== '') && panels.some(({ topics }) => topics.includes(topic));
}

/** Returns true if a request without records is only sent again, like a heartbeat. */
function isRepeated(first: SystemMessage | undefined, next: SystemMessage | undefined): boolean {
  if (!first || !next || first.recordCount !== undefined) return false;
  return first.name === next.name && first.from === next.from && first.to === next.to;
}

/** Replaces the parts of a figure that are true only at the end of its step. */
function toEarlierFigure(
  { atMs, incoming, script, ...figure }: FigureSpec,
  previous: FigureSpec,
): FigureSpec {
  const programs = script?.programs.map(({ note, ...program }) => program) ?? [];
  const databases = previous.script?.databases ?? [];
  return { ...figure, tables: previous.tables, script: script && { ...script, programs, databases } };
}
