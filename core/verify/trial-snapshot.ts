/** Saves a trial as a log snapshot that narrates it and holds what `--replay` needs. A snapshot never holds a command. */
import { type Message, MessageError, translateMessage } from '#core/base/message.ts';
import type { Json } from '#core/events/events.ts';
import { requireSnapshots } from '#core/lab/calls/snapshot-calls.ts';
import type { SnapshotService } from '#core/lab/export/snapshot-service.ts';
import { describeSchedule, verifyMessage, verifyMessagesKo } from '#core/lab-api/verify-messages.ts';
import { STORY_LIMITS, type StoryStep } from '#core/lab-api/views/story-views.ts';
import type { Explanation, Schedule, VerifyReport } from '#core/lab-api/views/verify-views.ts';
import { violationMessagesKo } from '#core/lab-api/violation-messages.ts';
import { formatOverview } from './format-report.ts';
import { parseStoredTrial, type StoredTrial } from './stored-trial.ts';
import type { Trial } from './trial/trial.ts';
import { COMMAND_OPTIONS } from './trial/user-commands.ts';
import type { VerifyHost } from './verify-host.ts';

const SCENARIO_ID = 'verify';
const EVERYTHING = { topics: [], transactionalIds: [], fromMs: null, toMs: null };

/** Writes a trial's log snapshot. Its story ends at the violation, if there is one. */
export async function saveTrial(
  trial: Trial,
  path: string,
  schedule: Schedule,
  explanation: Explanation | undefined,
): Promise<void> {
  const { lab, instances, context } = trial;
  const { workload, commands } = context;
  const options = COMMAND_OPTIONS.filter((option) => commands[option] !== undefined);
  const panel = {
    clientIds: instances.map(({ clientId }) => clientId),
    topics: [...workload.inputs, ...workload.outputs, ...workload.deadLetters].map(({ name }) => name),
  };
  const faults = describeSchedule(schedule);
  const lines = explanation?.story ?? [{ seq: trial.endSeq ?? lab.history.last, text: faults }];
  const conclusion = [explanation?.cause, explanation?.fix].flatMap((message) => message ?? []);
  const steps = lines.map(
    ({ seq, text }, index): StoryStep => ({
      seq,
      narration: toNarration(text, index === lines.length - 1 ? conclusion : []),
      figure: { diagram: 'sequence', panels: [panel] },
    }),
  );
  await requireSnapshots(lab).export(EVERYTHING, {
    path,
    story: {
      title: explanation?.headline.text ?? '',
      description: faults.text,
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

/**
 * Returns the workload and the schedule in a trial's log snapshot.
 * @throws {MessageError} If it has none. Also throws the `LabError` of an invalid file.
 */
export function readTrial(host: VerifyHost, path: string): Promise<StoredTrial> {
  return withSnapshots(host, async (snapshots) => {
    const { scenario } = await snapshots.open({ path, upload: null });
    const stored = parseStoredTrial(scenario?.definition);
    if (stored === undefined) throw new MessageError(verifyMessage('verify.error.noSchedule', { path }));
    return stored;
  });
}

/** Draws a trial's log snapshot as a replay page under a report's summary. The application's last lines are a note on the violation. */
export function writeReportPage(
  host: VerifyHost,
  report: VerifyReport,
  { snapshot, path }: { readonly snapshot: string; readonly path: string },
): Promise<void> {
  const [violation] = report.violations;
  const seq = violation?.story.at(-1)?.seq;
  const output = violation?.applicationOutput
    .map(({ instance, text }) => `instance-${instance}: ${text}`)
    .join('\n');
  const story = {
    title: report.summary.text.slice(0, STORY_LIMITS.title),
    description: formatOverview(report).slice(0, STORY_LIMITS.text),
    notes: seq !== undefined && output ? [{ seq, text: output.slice(-STORY_LIMITS.text) }] : [],
  };
  return withSnapshots(host, async (snapshots) => {
    const { archiveId: source } = await snapshots.open({ path: snapshot, upload: null });
    await snapshots.export(EVERYTHING, { path, source, format: 'html', story, scenario: null });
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
  const translate = (templates: { readonly [key: string]: string }) => ({
    headline: translateMessage(headline, templates),
    body: body.map((message) => translateMessage(message, templates)).join(' '),
  });
  return { kind: 'text', en: translate({}), ko: translate({ ...verifyMessagesKo, ...violationMessagesKo }) };
}
