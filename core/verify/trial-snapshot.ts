/** Saves a trial as a log snapshot that narrates it and holds what `--replay` needs. A snapshot never holds a command. */
import * as v from 'valibot';
import { type Message, MessageError, translateMessage } from '#core/base/message.ts';
import type { Json } from '#core/events/events.ts';
import { requireSnapshots } from '#core/lab/calls/snapshot-calls.ts';
import type { SnapshotService } from '#core/lab/export/snapshot-service.ts';
import { integerBetween } from '#core/lab-api/common-schemas.ts';
import { describeSchedule, verifyMessage, verifyMessagesKo } from '#core/lab-api/verify-messages.ts';
import { STORY_LIMITS, type StoryStep } from '#core/lab-api/views/story-views.ts';
import {
  type Explanation,
  FAULT_KINDS,
  type Schedule,
  type VerifyReport,
} from '#core/lab-api/views/verify-views.ts';
import { formatOverview } from './format-report.ts';
import { POINT_APIS } from './plan.ts';
import type { Trial } from './trial/trial.ts';
import type { VerifyHost } from './verify-host.ts';
import { LAST_STEP, WORKLOAD, WORKLOAD_LIMITS } from './workload.ts';

const SCENARIO_ID = 'verify';
const FAULTS_MAX = 8;
const EVERYTHING = { topics: [], transactionalIds: [], fromMs: null, toMs: null };
const STORED_TRIAL = v.object({
  workload: WORKLOAD,
  hasCheck: v.boolean(),
  schedule: v.pipe(
    v.array(
      v.object({
        kind: v.picklist(FAULT_KINDS),
        api: v.optional(v.picklist(POINT_APIS)),
        topic: v.optional(v.string()),
        step: integerBetween(1, LAST_STEP - 1),
        nth: integerBetween(1, WORKLOAD_LIMITS.records),
      }),
    ),
    v.maxLength(FAULTS_MAX),
  ),
});

/** Writes a trial's log snapshot. Its story ends at the violation, if there is one. */
export async function saveTrial(
  trial: Trial,
  path: string,
  schedule: Schedule,
  explanation: Explanation | undefined,
): Promise<void> {
  const { lab, instances, context } = trial;
  const { workload, checkCommand } = context;
  const panel = {
    clientIds: instances.map(({ clientId }) => clientId),
    topics: [workload.input, ...workload.outputs].map(({ name }) => name),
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
      definition: { workload, schedule, hasCheck: checkCommand !== undefined } satisfies Json,
      verdicts: [],
    },
  });
}

/**
 * Returns the workload and the schedule in a trial's log snapshot.
 * @throws {MessageError} If it has none. Also throws the `LabError` of an invalid file.
 */
export function readTrial(host: VerifyHost, path: string): Promise<v.InferOutput<typeof STORED_TRIAL>> {
  return withSnapshots(host, async (snapshots) => {
    const { scenario } = await snapshots.open({ path, upload: null });
    const parsed = v.safeParse(STORED_TRIAL, scenario?.definition);
    if (!parsed.success) throw new MessageError(verifyMessage('verify.error.noSchedule', { path }));
    return parsed.output;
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
  return { kind: 'text', en: translate({}), ko: translate(verifyMessagesKo) };
}
