/** `fencepost rerun`: plays a log snapshot's experiment in an empty, temporary lab, and reports whether the outcome is the same. */
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import type { RunningLab } from '#core/host/running-lab.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { readRunText } from '#core/lab/export/drafts.ts';
import type { Lab } from '#core/lab/lab.ts';
import { describeOutcome } from '#core/lab-api/experiment/describe-outcomes.ts';
import { describeRerun } from '#core/lab-api/experiment/describe-rerun.ts';
import {
  describeMissing,
  describeOmission,
  describePlayed,
  describeStep,
} from '#core/lab-api/experiment/describe-steps.ts';
import type {
  PlayedStep,
  RerunOptions,
  RerunVerdict,
  RerunView,
  SettingChange,
} from '#core/lab-api/experiment/experiment-contract.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import type { TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import { FULL_SELECTION } from '#core/lab-api/views/snapshot-views.ts';
import {
  CommandError,
  EXIT_FAILED,
  EXIT_INCOMPLETE,
  EXIT_INTERRUPTED,
  EXIT_OK,
  printLine,
  resolvePath,
  UsageError,
} from './command.ts';
import { checkRunOutput, formatExportedFile, type RunOutput } from './export-with-lab.ts';
import { withTemporaryLab } from './temporary-lab.ts';

/** Options of `fencepost rerun`. */
export interface RerunArguments {
  readonly set: readonly string[];
  readonly transactionVersion?: string;
  /** The `.fence` or `.html` file in which to save the new run. */
  readonly out?: string;
  /** Replace an existing output file. */
  readonly force: boolean;
  readonly json: boolean;
}

const EXIT_STATUSES: { readonly [Verdict in RerunVerdict]: number } = {
  same: EXIT_OK,
  differs: EXIT_FAILED,
  timing: EXIT_INCOMPLETE,
  incomplete: EXIT_INCOMPLETE,
};

/** Plays the experiment, and returns the exit status of its verdict. */
export function runRerun(file: string, args: RerunArguments): Promise<number> {
  const options: RerunOptions = {
    settings: args.set.map(parseChange),
    transactionVersion:
      args.transactionVersion === undefined
        ? undefined
        : (Number(args.transactionVersion) as TransactionVersion),
    unticked: [],
    firstStop: 1,
  };
  const output = args.out === undefined ? undefined : checkRunOutput(args.out, args.force);
  const print = (line: string) => (args.json ? undefined : printLine(escapeUnprintable(line)));
  return withTemporaryLab(async (running, signal) => {
    try {
      await start(running, file, options, signal);
      const { view, verdict } = await play(running.lab, print, signal);
      const { headline, body } = describeRerun(view, 'en');
      for (const line of ['', headline, body]) print(line);
      if (args.json)
        printLine(JSON.stringify({ verdict, conclusion: `${headline} ${body}`, ...toReport(view) }));
      const saved = output && (await save(running.lab, output, signal));
      if (saved && !args.json) printLine(`\n${saved}`);
      return EXIT_STATUSES[verdict];
    } catch (error) {
      throw signal.aborted ? new CommandError('interrupted', EXIT_INTERRUPTED) : error;
    }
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

/** Replaces `running.lab` by the lab that plays the file's experiment. */
async function start(
  running: RunningLab,
  file: string,
  options: RerunOptions,
  signal: AbortSignal,
): Promise<void> {
  const calls = createLabHandlers(running.lab);
  const { archiveId: source } = await calls['snapshots.open'](
    { path: resolvePath(file), upload: null },
    { signal },
  );
  const found = await calls['experiments.read']({ source }, { signal });
  if ('missing' in found) throw new CommandError(`${file}: ${describeMissing(found.missing, 'en')}`);
  try {
    await calls['experiments.start']({ source, ...options, discardsRun: true }, { signal });
  } catch (error) {
    throw error instanceof LabError && error.failure.code === 'BAD_INPUT'
      ? new UsageError(`--set: ${error.message}`)
      : error;
  }
}

/** Performs every step, and prints each when it has ended. */
async function play(lab: Lab, print: (line: string) => void, signal: AbortSignal) {
  const calls = createLabHandlers(lab);
  signal.throwIfAborted();
  signal.addEventListener('abort', () => void calls['experiments.stop'](null));
  let view = await calls['experiments.describe'](null);
  if (view?.title) print(view.title);
  for (const omission of view?.omissions ?? []) print(`Note: ${describeOmission(omission, 'en')}`);
  const printed: PlayedStep[] = [];
  while (view?.end === null) {
    view = await calls['experiments.next']({ number: view.next?.number ?? view.stepCount });
    const added = view?.played.slice(printed.length) ?? [];
    printed.push(...added);
    for (const line of added.flatMap(formatStep)) print(line);
  }
  if (!view?.end)
    throw new CommandError(`the temporary lab did not start. ${lab.brokerFallback?.reason.text ?? ''}`);
  const revised = view.played.find(({ status }, index) => status !== printed[index]?.status);
  if (revised)
    for (const line of ['Auto-sent records, compared over the whole run:', ...formatStep(revised)])
      print(line);
  return { view, verdict: view.end.verdict };
}

function formatStep(played: PlayedStep): readonly string[] {
  const { number, outcome, status } = played;
  const line = [`${String(number).padStart(3)}  ${nameStep(played)}`, describeOutcome(outcome, 'en')]
    .filter(Boolean)
    .join(': ');
  return status === 'same' ? [line] : [line, `     [${status}] ${describePlayed(played, 'en')}`];
}

/** Names the records that the step sent in this run. */
function nameStep({ step, outcome }: PlayedStep): string {
  return describeStep({ ...step, outcome }, 'en');
}

/** Returns the fields of `--json`, on whose names scripts depend. */
function toReport({ changes, omissions, played }: RerunView) {
  return {
    firstDifference: played.find(({ status }) => status === 'differs' || status === 'timing')?.number ?? null,
    changes: { settings: changes.settings, transactionVersion: changes.transactionVersion },
    notRepeated: omissions,
    steps: played.map((each) => ({
      number: each.number,
      call: each.step.call,
      description: nameStep(each),
      status: each.status,
      original: each.step.outcome,
      outcome: each.outcome,
      reason: each.reason?.text ?? null,
    })),
  };
}

/** Exports the new run, and returns the lines that describe the file. */
async function save(lab: Lab, { out, ...file }: RunOutput, signal: AbortSignal): Promise<string> {
  const story = { ...readRunText(lab, 'sandbox', lab.demo), subject: 'sandbox' } as const;
  const input = { ...FULL_SELECTION, ...file, story, scenario: null };
  return formatExportedFile(out, await createLabHandlers(lab)['snapshots.export'](input, { signal }));
}
