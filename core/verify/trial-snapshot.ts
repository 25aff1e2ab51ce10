/** Saves a trial as a log snapshot that narrates it and holds what `--replay` needs. A snapshot never holds a command. */
import { type Message, MessageError } from '#core/base/message.ts';
import type { Json } from '#core/events/events.ts';
import { requireSnapshots } from '#core/lab/calls/snapshot-calls.ts';
import type { SnapshotService } from '#core/lab/export/snapshot-service.ts';
import { describeSchedule, verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import { violationMessage } from '#core/lab-api/texts/violation-messages.ts';
import type { ReplayReport } from '#core/lab-api/views/replay-views.ts';
import { SELECTION_WITH_DELETED } from '#core/lab-api/views/snapshot-views.ts';
import { FIGURE_NAMES_MAX } from '#core/lab-api/views/story-limits.ts';
import type { StoryStep } from '#core/lab-api/views/story-views.ts';
import type { Explanation, Schedule } from '#core/lab-api/views/verify-views.ts';
import { type ReportLanguage, translate } from './format-report.ts';
import { parseStoredTrial, type StoredTrial } from './stored-trial.ts';
import type { Trial } from './trial/trial.ts';
import { COMMAND_OPTIONS } from './trial/user-commands.ts';
import type { VerifyHost } from './verify-host.ts';
import { findInputIds } from './workload.ts';

const SCENARIO_ID = 'verify';

interface TrialAccount {
  readonly schedule: Schedule;
  readonly explanation: Explanation | undefined;
  /** The language of the title and the description. The steps have both. */
  readonly language: ReportLanguage | undefined;
}

/** Writes a trial's log snapshot. Its story ends at the violation, if there is one. */
export async function saveTrial(
  trial: Trial,
  path: string,
  { schedule, explanation, language = 'en' }: TrialAccount,
): Promise<void> {
  const { lab, instances, context } = trial;
  const { workload, commands } = context;
  const options = COMMAND_OPTIONS.filter((option) => commands[option] !== undefined);
  const { topics, omittedCount: count } = selectFigureTopics(trial, explanation?.input?.id);
  const panel = { clientIds: instances.map(({ clientId }) => clientId), topics };
  const addOmission = (line: Message) =>
    count > 0 ? verifyMessage('verify.page.omittedTopics', { line, count }) : line;
  const faults = describeSchedule(schedule);
  const lines = explanation?.story ?? [describeEnd(trial, schedule)];
  const conclusion = [explanation?.cause, explanation?.fix].flatMap((message) => message ?? []);
  const steps = lines.map(
    ({ seq, text }, index): StoryStep => ({
      seq,
      narration:
        index === lines.length - 1 ? toNarration(addOmission(text), conclusion) : toNarration(text, []),
      figure: { diagram: 'sequence', panels: [panel] },
    }),
  );
  await requireSnapshots(lab).export(SELECTION_WITH_DELETED, {
    path,
    story: {
      title: explanation ? translate(explanation.headline, language) : '',
      description: translate(faults, language),
      notes: [],
      steps,
      isPartial: false,
    },
    scenario: {
      id: SCENARIO_ID,
      definition: { workload, schedule, options } satisfies StoredTrial & Json,
      verdicts: [],
    },
  });
}

/** Returns the only step of a trial without a violation. After a stall, the end would show only the healthy successor. */
function describeEnd(
  { stalled, restartSeq, endSeq, lab }: Trial,
  schedule: Schedule,
): Explanation['story'][number] {
  const fault = describeSchedule(schedule);
  if (stalled === undefined || restartSeq === undefined)
    return {
      seq: endSeq ?? lab.history.last,
      text: schedule.length > 0 ? fault : verifyMessage('verify.page.cleanRun'),
    };
  const first = violationMessage('verify.story.fault', { fault });
  const second = violationMessage('verify.story.stalled', { instance: stalled.clientId });
  return { seq: restartSeq, text: verifyMessage('verify.sentences', { first, second }) };
}

/**
 * Returns the topics to draw, with the outputs first because they show the anomaly. They include any other topic, such as a retry
 * topic, that the affected input passed through or, if that is unknown, that any input did.
 */
function selectFigureTopics({ topics, context }: Trial, inputId: string | undefined) {
  const { inputs, outputs, deadLetters } = context.workload;
  const passed = topics.records
    .filter((record) => findInputIds(record).some((id) => inputId === undefined || id === inputId))
    .map(({ topic }) => topic);
  const toNames = (list: typeof inputs) => list.map(({ name }) => name);
  const others = [...new Set(passed)].filter((name) => !toNames([...outputs, ...deadLetters]).includes(name));
  const omitted = others.splice(FIGURE_NAMES_MAX - outputs.length - deadLetters.length - inputs.length);
  return {
    topics: [...toNames(outputs), ...toNames(deadLetters), ...others, ...toNames(inputs)],
    omittedCount: omitted.length,
  };
}

/**
 * Returns the workload and the schedule in a trial's log snapshot.
 * @throws {MessageError} If it has none. Also throws the `LabError` of an invalid file.
 */
export function readTrial(host: VerifyHost, path: string): Promise<StoredTrial> {
  return withSnapshots(host, async (snapshots) => {
    const { scenario } = await snapshots.archives.open({ path, upload: null });
    const stored = parseStoredTrial(scenario?.definition);
    if (stored === undefined) throw new MessageError(verifyMessage('verify.error.noSchedule', { path }));
    return stored;
  });
}

/** Draws a trial's log snapshot as a replay page that opens on a report. */
export function writeReportPage(
  host: VerifyHost,
  report: ReplayReport,
  { snapshot, path }: { readonly snapshot: string; readonly path: string },
): Promise<void> {
  return withSnapshots(host, async (snapshots) => {
    const { archiveId: source } = await snapshots.archives.open({ path: snapshot, upload: null });
    await snapshots.export(SELECTION_WITH_DELETED, { path, source, format: 'html', report, scenario: null });
  });
}

async function withSnapshots<T>(
  host: VerifyHost,
  use: (snapshots: SnapshotService) => Promise<T>,
): Promise<T> {
  const home = host.createDirectory();
  const lab = await host.startLab({ directory: home.path, port: 0 });
  try {
    return await use(requireSnapshots(lab));
  } finally {
    await lab.stop();
    home.remove();
  }
}

function toNarration(headline: Message, body: readonly Message[]): StoryStep['narration'] {
  const narrate = (language: ReportLanguage) => ({
    headline: translate(headline, language),
    body: body.map((message) => translate(message, language)).join(' '),
  });
  return { kind: 'text', en: narrate('en'), ko: narrate('ko') };
}
