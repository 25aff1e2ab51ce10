import { PRESENT } from '#core/history/timeline.ts';
import type { MomentView } from '#core/lab-api/views/moment-views.ts';
import { listHistories } from '../recording/recording.ts';
import { isRestored } from '../sandbox/is-restored.ts';
import { findCondition } from '../views/moments/find-condition.ts';
import { Headlines } from '../views/moments/headlines.ts';
import { getHeadlines, listMoments, type Moment } from '../views/moments/list-moments.ts';
import { listScopedMoments } from '../views/story/project-story.ts';
import { readMotion } from '../views/story/read-motion.ts';
import { readScene } from '../views/story/read-scene.ts';
import type { SourceQueries } from './source-queries.ts';

/** The queries that narrate a source's history. */
export const STORY_QUERIES: SourceQueries<'story'> = {
  'story.read': ({ subject, run }, { read }, control) =>
    read((_, task, source) => source.readStory(task, { subject, run }), control),
  'story.scene': ({ figure, previous, ...ref }, { read, getSource }) =>
    read(async () => {
      const seek = (at = ref.at) => getSource({ at });
      const scene = await readScene(seek, figure);
      return previous === undefined ? scene : { ...scene, motion: await readMotion(seek, figure, previous) };
    }),
  'story.headline': async ({ at = PRESENT, isLive, run }, { clock, readRecording, getSource }) => {
    const history = (await readRecording())?.history;
    if (history === undefined) return { moment: null, condition: null };
    const headlines = run ? Headlines.from(listScopedMoments(history, run)) : getHeadlines(history);
    const found = isLive
      ? headlines.findLive(at, clock.nowMs())
      : { moment: headlines.latest.at(at) ?? null };
    const { lab } = await getSource({});
    if (lab && isRestored(lab, at))
      return { ...found, isRestored: true, condition: findCondition(history, at, null) };
    return {
      ...found,
      condition: findCondition(history, at, found.moment, run && ((topic) => run.topics.includes(topic))),
    };
  },
  'story.moments': async ({ sinceSeq, process: processId, topics }, { readRecording }) => {
    const recording = await readRecording();
    const moments = (recording ? listHistories(recording) : [])
      .flatMap((history) =>
        topics ? listScopedMoments(history, { topics, sinceSeq }) : listMoments(history, sinceSeq),
      )
      .filter((moment) => processId === undefined || moment.processId === processId);
    return { seq: recording?.history.last ?? 0, value: moments.map(toMomentView) };
  },
};

function toMomentView(moment: Moment): MomentView {
  const { name, values, startSeq, seq, entry, processId = null, weight, isOfDemo } = moment;
  const { seq: changedSeq, atMs } = entry;
  return { name, values, startSeq, seq, changedSeq, atMs, processId, isFault: weight === 'fault', isOfDemo };
}
