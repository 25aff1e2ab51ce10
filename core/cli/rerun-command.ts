/** `fencepost rerun`: simulates a log snapshot's experiment, without and with changes, and reports whether the result is the same. */
import { requireNonNull } from '#core/base/assert.ts';
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { onAbort } from '#core/base/task.ts';
import type { RunningLab } from '#core/host/running-lab.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { readQuestion } from '#core/lab/commands/plan-rerun.ts';
import type { Lab } from '#core/lab/lab.ts';
import { readRunText } from '#core/lab/notes/drafts.ts';
import type { Answer, Question, Simulator } from '#core/lab/result/rerun.ts';
import { readScript } from '#core/lab/result/script.ts';
import { type Changes, EXPERIMENT_LIMITS, type SettingChange } from '#core/lab-api/experiment/experiment.ts';
import type { PlayedStep } from '#core/lab-api/experiment/experiment-contract.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import { describeOutcome } from '#core/lab-api/texts/experiment/describe-outcomes.ts';
import {
  describeOmission,
  describePlayed,
  describeStep,
} from '#core/lab-api/texts/experiment/describe-steps.ts';
import type { TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import { FULL_SELECTION, type SnapshotSelection } from '#core/lab-api/views/snapshot-views.ts';
import { CommandError, EXIT_FAILED, EXIT_INCOMPLETE, EXIT_OK, printLine, UsageError } from './command.ts';
import { checkRunOutput, formatExportedFile, type RunOutput, rejectUnticked } from './export-with-lab.ts';
import { openExperiment, withExperimentLab } from './open-experiment.ts';

/** Options of `fencepost rerun`. */
export interface RerunArguments {
  readonly set: readonly string[];
  readonly transactionVersion?: string;
  /** The `.fence` or `.html` file in which to save the new run. */
  readonly out?: string;
  readonly includeUnsentRecords: boolean;
  /** Replace an existing output file. */
  readonly force: boolean;
  readonly json: boolean;
}

type Verdict = Answer['verdict'] | 'incomplete';

const EXIT_STATUSES: { readonly [Name in Verdict]: number } = {
  same: EXIT_OK,
  differs: EXIT_FAILED,
  timing: EXIT_INCOMPLETE,
  incomplete: EXIT_INCOMPLETE,
};

/** Answers the question, and returns the exit status of its verdict. */
export function runRerun(file: string, args: RerunArguments): Promise<number> {
  const given: Changes = {
    settings: args.set.map(parseChange),
    transactionVersion:
      args.transactionVersion === undefined
        ? undefined
        : (Number(args.transactionVersion) as TransactionVersion),
  };
  const output = args.out === undefined ? undefined : checkRunOutput(args.out, args.force);
  const print = (line: string) => (args.json ? undefined : printLine(escapeUnprintable(line)));
  return withExperimentLab(async (running, signal) => {
    const { source, title, changes, question, stored, isReplaced } = await open(
      running.lab,
      file,
      given,
      signal,
    );
    if (output) await rejectUnticked(running.lab, source, 'export the run without it first');
    if (title) print(title);
    for (const omission of question.experiment.omissions) print(`Note: ${describeOmission(omission, 'en')}`);
    if (isReplaced) print('Note: These changes replace the ones with which the run was saved.');
    const simulate = requireNonNull(running.lab.simulate, 'a simulator');
    const { verdict, played, ...own } = conclude(await simulate(question, { signal }));
    const comparison = stored ? conclude(await simulate(stored, { signal })).sentences : [];
    const sentences = [
      ...own.sentences,
      ...(stored ? ['This run was saved from a comparison.'] : []),
      ...comparison,
    ];
    for (const line of [...played.flatMap((step) => formatStep(step, verdict)), '', ...sentences])
      print(line);
    if (args.json)
      printLine(
        JSON.stringify({
          verdict,
          conclusion: sentences.join(' '),
          ...toReport(question, played, verdict),
        }),
      );
    if (output && verdict !== 'incomplete') {
      const unsentRecords = args.includeUnsentRecords ? 'final' : undefined;
      const saved = await save(running, { ...changes, source }, { ...output, unsentRecords }, signal);
      if (!args.json) printLine(`\n${saved}`);
    }
    return EXIT_STATUSES[verdict];
  });
}

function parseChange(text: string): SettingChange {
  const [, process, key, value] = /^([^:=]+):([^=]+)=(.*)$/s.exec(text) ?? [];
  if (process === undefined || key === undefined)
    throw new UsageError(
      `--set ${text}: expected a client's letter and a setting, such as B:transactional.id=other`,
    );
  return { process, key, value: value || null };
}

/**
 * Returns the question about a file's experiment. New changes to a changed run replace its stored ones. Without any, the question is
 * whether that run repeats, and `stored` is the one that it answered.
 */
async function open(lab: Lab, file: string, given: Changes, signal: AbortSignal) {
  const { task, source, opened, found, text } = await openExperiment(lab, file, signal);
  const isGiven = given.settings.length > 0 || given.transactionVersion !== undefined;
  const { base, ...experiment } = found.experiment;
  const changes = (!isGiven && base?.changes) || given;
  try {
    const asked = await readQuestion(lab, opened, { ...changes, unticked: [] }, task);
    const own = base && !isGiven ? await readScript(experiment, found.readList) : undefined;
    return {
      ...{ source, changes, title: text.title },
      question: own ? { ...own, unticked: [], changes: undefined } : asked,
      stored: own && asked,
      isReplaced: base !== undefined && isGiven,
    };
  } catch (error) {
    throw isGiven && error instanceof LabError && error.failure.code === 'BAD_INPUT'
      ? new UsageError(`--set: ${error.message}`)
      : error;
  }
}

function conclude(answer: Awaited<ReturnType<Simulator>>) {
  if ('failure' in answer)
    return {
      verdict: 'incomplete',
      sentences: ['The run could not be completed.', answer.failure.text],
      played: [],
    } as const;
  const { verdict, played, slide } = answer;
  const { headline, body } = slide.text.en;
  return { verdict, played, sentences: [headline, body, slide.footnote?.en ?? ''].filter(Boolean) };
}

function toStatus({ status }: PlayedStep, verdict: Verdict): PlayedStep['status'] | 'timing' {
  return status === 'differs' && verdict === 'timing' ? verdict : status;
}

function formatStep(played: PlayedStep, verdict: Verdict): readonly string[] {
  const { number, outcome, status } = played;
  const line = [`${String(number).padStart(3)}  ${nameStep(played)}`, describeOutcome(outcome, 'en')]
    .filter(Boolean)
    .join(': ');
  return status === 'same'
    ? [line]
    : [line, `     [${toStatus(played, verdict)}] ${describePlayed(played, 'en')}`];
}

/** Names the records that the step sent in this run. */
function nameStep({ step, outcome }: PlayedStep): string {
  return describeStep({ ...step, outcome }, 'en');
}

/** Returns the fields of `--json`, on whose names scripts depend. */
function toReport({ changes, experiment }: Question, played: readonly PlayedStep[], verdict: Verdict) {
  return {
    firstDifference: played.find(({ status }) => status === 'differs')?.number ?? null,
    changes: changes ?? { settings: [], transactionVersion: null },
    notRepeated: experiment.omissions,
    steps: played.map((each) => ({
      number: each.number,
      call: each.step.call,
      description: nameStep(each),
      status: toStatus(each, verdict),
      original: each.step.outcome,
      outcome: each.outcome,
      reason: each.reason?.text ?? null,
    })),
  };
}

/** Plays the run with real processes, as the window does, and exports it. Returns the lines that describe the file. */
async function save(
  running: RunningLab,
  options: Changes & { readonly source: string },
  { out, ...file }: RunOutput & Pick<SnapshotSelection, 'unsentRecords'>,
  signal: AbortSignal,
): Promise<string> {
  const start = { ...options, unticked: [], firstStop: EXPERIMENT_LIMITS.steps + 1, discardsRun: true };
  await createLabHandlers(running.lab)['experiments.start'](start, { signal });
  const { lab } = running;
  const { rerun } = lab;
  if (!rerun)
    throw new CommandError(`the temporary lab did not start. ${lab.brokerFallback?.reason.text ?? ''}`);
  onAbort(signal, () => rerun.stop());
  await rerun.next(start.firstStop);
  const story = { ...readRunText(lab, 'sandbox', lab.demo), subject: 'sandbox' } as const;
  const input = { ...FULL_SELECTION, ...file, story, scenario: null };
  const saved = formatExportedFile(out, await createLabHandlers(lab)['snapshots.export'](input, { signal }));
  return rerun.describe().end?.isAsExpected
    ? saved
    : `${saved}\n  With real processes, the run went differently. Its last slide shows how.`;
}
