import { partitionName } from '#core/base/topic-partition.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { LabHandlers } from '#core/lab-api/contract.ts';
import type { Condition, MomentText } from '#core/lab-api/views/moment-views.ts';
import { formatCondition, formatMoment } from '../../renderer/features/story/moments/format-moment.ts';
import { createTranslator } from '../../renderer/i18n/messages.svelte.ts';
import { SMALL_INTERNAL_TOPICS } from '../support/broker/replay-harness.ts';
import { attachPrograms } from '../support/lab/external-programs.ts';
import { SimLab } from '../support/lab/sim-lab.ts';
import type { Run } from './runs.ts';
import { TranscriptUser } from './transcript-user.ts';

const [en, ko] = [createTranslator(() => 'en'), createTranslator(() => 'ko')];
/** A time in the computer's zone. */
const ZONED_TIME = /\d{4}-\d\d-\d\d \d\d:\d\d:\d\d GMT[-+:\d]*/g;

/**
 * Performs a run and returns its text. Each action (`>`) is followed by its moments, by the live headline if that is not the last one
 * shown, and by a new condition. The story's summaries and the logs come last.
 */
export async function recordTranscript({
  actions,
  brokerCount,
  brokerConfig,
  hidesRoutine,
}: Run): Promise<string> {
  const sim = await SimLab.start(brokerCount, {
    brokerConfig: { ...SMALL_INTERNAL_TOPICS, ...brokerConfig },
  });
  const user = new TranscriptUser(attachPrograms(sim));
  const lines: string[] = [];
  let [printedSeq, printedHeadline, printedCondition] = [0, formatLive(null), formatLasting(null)];
  for (const action of actions.split(/,\s+/)) {
    lines.push(`> ${action}`);
    await user.perform(action).catch((cause) => {
      throw new Error(`The last action failed:\n${lines.join('\n')}`, { cause });
    });
    if (action === 'relaunch') printedSeq = 0;
    const { seq, value: moments } = await user.calls['story.moments']({ sinceSeq: printedSeq });
    for (const moment of moments.filter(
      ({ changedSeq, isFault }) => changedSeq > printedSeq && (isFault || !hidesRoutine),
    )) {
      lines.push(formatBoth(moment));
      printedHeadline = formatLive(moment);
    }
    const { moment, condition } = await user.calls['story.headline']({ isLive: true });
    if (formatLive(moment) !== printedHeadline) lines.push(formatLive(moment));
    if (formatLasting(condition) !== printedCondition) lines.push(formatLasting(condition));
    [printedSeq, printedHeadline, printedCondition] = [seq, formatLive(moment), formatLasting(condition)];
  }
  lines.push(
    '',
    ...(await sim.settle(listSummaries(user.calls))),
    ...(await sim.settle(listLogs(createLabHandlers(sim.lab)))),
    '',
  );
  return lines.join('\n').replaceAll(ZONED_TIME, '(time)');
}

/** Brackets the phrases that are linked to the picture, as the catalogues do. */
function formatBoth(moment: MomentText): string {
  const texts = [en, ko].map(({ t }) => {
    const { headline, detail } = formatMoment(moment, t);
    const parts = detail.map(({ text, target }) =>
      target ? { client: `⟪${text}⟫`, broker: `⟦${text}⟧` }[target] : text,
    );
    return `${headline} | ${parts.join('')}`;
  });
  return `  [${moment.name}] ${texts.join('\n    ')}`;
}

function formatLive(moment: MomentText | null): string {
  return moment ? `  headline: ${formatMoment(moment, en.t).headline}` : '  no headline';
}

function formatLasting(condition: Condition | null): string {
  if (condition === null) return '  (no condition)';
  return `  (${condition.name}) ${[en, ko].map(({ t }) => formatCondition(condition, t)).join('\n    ')}`;
}

async function listSummaries(calls: LabHandlers): Promise<string[]> {
  const { steps = [] } = (await calls['story.read']({ subject: 'sandbox' })) ?? {};
  return steps.flatMap(({ narration }) =>
    narration.kind === 'moment' && narration.name === 'routine' ? formatBoth(narration) : [],
  );
}

/** Returns the offset, the values, the epoch and the status of each partition's latest batches. */
async function listLogs(calls: LabHandlers): Promise<string[]> {
  const lanes = (await calls['lanes.list']({ topics: [], recordsMax: 16 })).value;
  return lanes.flatMap((lane) => {
    const batches = lane.batches.map(({ baseOffset, records, producerEpoch, verdict }) =>
      [
        baseOffset,
        ...(verdict.startsWith('marker') ? [] : records.map(({ value }) => String(value))),
        `e${producerEpoch}`,
        verdict,
      ].join(' '),
    );
    return batches.length > 0 ? `${partitionName(lane)}: ${batches.join(', ')}` : [];
  });
}
