/** `fencepost verify`: searches for a fault that makes the user's application break its delivery guarantee. */
import { accessSync, constants, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describeError } from '#core/base/message.ts';
import { pluralize } from '#core/base/pluralize.ts';
import { ApplicationHost } from '#core/host/application-host.ts';
import { formatCommandLine } from '#core/host/command-line.ts';
import { resolveChildProgram } from '#core/host/entries.ts';
import { listReplayOptions } from '#core/lab-api/replay-options.ts';
import { describeSchedule } from '#core/lab-api/texts/verify-messages.ts';
import {
  countReplays,
  isJudged,
  isReplayOnly,
  listCountedTrials,
  listDecisiveTrials,
} from '#core/lab-api/trial-attempts.ts';
import type { VerifyReport } from '#core/lab-api/views/verify-views.ts';
import { assertSafeOutputPath, UnsafeOutputPathError } from '#core/snapshot/save/output-path.ts';
import { REPLAYS_MAX } from '#core/verify/fault-search.ts';
import { needs } from '#core/verify/faults/fault-table.ts';
import { formatCoverage, formatJUnit, formatSummary, formatViolation } from '#core/verify/format-report.ts';
import { describeRestarts } from '#core/verify/report.ts';
import { REPORT_PAGE } from '#core/verify/result-files.ts';
import { readTrial } from '#core/verify/trial-snapshot.ts';
import { isStateShared, type VerifyOptions, verifyApplication } from '#core/verify/verify-application.ts';
import { SetupError, type VerifyHost } from '#core/verify/verify-host.ts';
import {
  CommandError,
  EXIT_FAILED,
  EXIT_INTERRUPTED,
  EXIT_OK,
  printError,
  printLine,
  resolvePath,
  UsageError,
  writeStderr,
} from './command.ts';
import { runStoppably, sendToLab } from './lab-channel.ts';
import { ProgressLine } from './progress-line.ts';
import { accessFile } from './user-file.ts';
import { parseSearchOptions, parseWorkload, type VerifyArguments } from './verify-arguments.ts';

const EXIT_INCONCLUSIVE = 3;
const DEFAULT_OUT = 'fencepost-verify';
/** The interval between progress lines in a log, such as that of a CI job. */
const LOG_INTERVAL_MS = 30_000;
const SHARED_STATE_HINT =
  'Trials run one at a time, because they share a database or service. To run several, give each its own with {trial} in every command.\n';

/** Runs the search and returns the exit status. Status 1 always means a violation, never a failure of the search itself. */
export function runVerify(command: readonly string[], args: VerifyArguments): Promise<number> {
  const search = {
    ...parseSearchOptions(args),
    isExample: command.includes(resolveChildProgram('example')),
  };
  if (args.database === undefined && command.some((word) => /\{database(-port)?\}/.test(word)))
    throw new UsageError('{database} and {database-port} need --database HOST:PORT');
  const out = args.out ?? (args.replay === undefined ? DEFAULT_OUT : join(DEFAULT_OUT, 'replay'));
  return runStoppably(async (signal) => {
    const host = new ApplicationHost(command);
    const line = new ProgressLine(process.stderr);
    try {
      const subject =
        args.replay === undefined
          ? { workload: parseWorkload(args) }
          : await loadReplay(host, args.replay, args);
      prepareOutput(host, out, args);
      if (!args.json && search.jobs > 1 && search.port === 0 && isStateShared(search))
        writeStderr(SHARED_STATE_HINT);
      const print = args.json ? undefined : createProgressPrinter(line);
      const onProgress = process.connected ? (report: VerifyReport) => void sendToLab({ report }) : print;
      const report = await verifyApplication(host, {
        ...search,
        ...subject,
        outDirectory: resolvePath(out),
        signal,
        onProgress,
      }).finally(() => line.clear());
      await sendToLab({ report });
      if (args.json) printLine(JSON.stringify(report));
      else printReport(report, out, command, args);
      if (args.junit !== undefined) writeFileSync(args.junit, formatJUnit(report));
      if (report.result === 'inconclusive') printError('verify', report.summary.text);
      if (signal.aborted) return EXIT_INTERRUPTED;
      if (report.result === 'failed') return EXIT_FAILED;
      return report.result === 'passed' ? EXIT_OK : EXIT_INCONCLUSIVE;
    } catch (error) {
      await sendToLab({ failure: describeError(error) });
      if (error instanceof CommandError) throw error;
      if (error instanceof UnsafeOutputPathError) throw new UsageError(`--out ${out}: ${error.message}`);
      throw error instanceof SetupError
        ? new UsageError(error.message)
        : new CommandError(describeError(error).text, EXIT_INCONCLUSIVE);
    } finally {
      host.close();
    }
  });
}

async function loadReplay(
  host: VerifyHost,
  path: string,
  args: VerifyArguments,
): Promise<Pick<VerifyOptions, 'workload' | 'replay'>> {
  const { workload, schedule, options } = await readTrial(host, resolvePath(path)).catch((error: unknown) => {
    throw new UsageError(describeError(error).text);
  });
  const missing = options.filter((option) => option !== 'reset' && args[option] === undefined);
  if (missing.length > 0)
    throw new UsageError(
      `${path} needs ${missing.map((option) => `--${option}`).join(' and ')} again, because a file never supplies a command.`,
    );
  if (args.send !== undefined && !options.includes('send'))
    throw new UsageError(`${path} takes its input from a topic. Omit --send.`);
  if (args.database === undefined && needs('database', ...schedule))
    throw new UsageError(`${path} needs --database again, because a file never supplies an address.`);
  if (!host.hasSignals && needs('signals', ...schedule))
    throw new CommandError(
      `${path} pauses or terminates the application, which Windows cannot do. Replay it in WSL.`,
      EXIT_INCONCLUSIVE,
    );
  return { workload, replay: schedule };
}

/** Fails before the search if its results cannot be written. */
function prepareOutput({ platform }: VerifyHost, out: string, { junit, replay }: VerifyArguments): void {
  if (replay !== undefined && resolvePath(dirname(replay)) === resolvePath(out))
    throw new UsageError(`--out ${out}: the results would replace ${replay}. Choose another directory.`);
  if (junit !== undefined)
    accessFile(`--junit ${junit}`, () => {
      mkdirSync(dirname(junit), { recursive: true });
      writeFileSync(junit, '');
    });
  accessFile(`--out ${out}`, () => {
    mkdirSync(out, { recursive: true });
    accessSync(out, constants.W_OK);
    assertSafeOutputPath(platform.disk, resolvePath(join(out, REPORT_PAGE)), 'html');
  });
}

function createProgressPrinter(line: ProgressLine): (report: VerifyReport) => void {
  const announced = new Set<string>();
  let loggedMs = -LOG_INTERVAL_MS;
  return (report) => {
    const { violations, trialDetails, summary, elapsedMs } = report;
    const time = `[${Math.round(elapsedMs / 1000)} s]`;
    const announce = (key: string, text: string): void => {
      if (!announced.has(key)) writeStderr(`${time} ${text}\n`);
      announced.add(key);
    };
    line.clear();
    for (const { anomaly, schedule, snapshot } of violations)
      announce(snapshot, `Found: ${anomaly}. Fault: ${describeSchedule(schedule).text}`);
    if (
      violations.length === 0 &&
      trialDetails.some(({ status, anomaly }) => status === 'running' && anomaly)
    )
      announce('suspicion', summary.text);
    const text = `${time} ${formatProgress(report)}`;
    line.show(text);
    if (process.stderr.isTTY || elapsedMs - loggedMs < LOG_INTERVAL_MS) return;
    loggedMs = elapsedMs;
    writeStderr(`${text}\n`);
  };
}

function formatProgress({ trialDetails, violations, remainingMs }: VerifyReport): string {
  const singles = listDecisiveTrials(trialDetails).filter(({ purpose }) => purpose === 'single');
  const pairs = trialDetails.filter(({ purpose, durationMs }) => purpose === 'pair' && durationMs !== null);
  if (pairs.length > 0)
    return `${pluralize(pairs.length, 'pair')} of faults; trying more until the budget ends`;
  if (trialDetails.every(({ schedule }) => schedule.length === 0))
    return 'Running the application without faults';
  if (singles.length === 0) return `${countReplays(trialDetails)} of up to ${REPLAYS_MAX} replays`;
  return [
    `${singles.filter(({ durationMs }) => durationMs !== null).length} of ${singles.length} faults`,
    ...(violations.length > 0 ? [pluralize(violations.length, 'distinct violation')] : []),
    ...(remainingMs === null ? [] : [`about ${Math.ceil(remainingMs / 10_000) * 10} s left`]),
  ].join(', ');
}

function printReport(
  report: VerifyReport,
  out: string,
  command: readonly string[],
  args: VerifyArguments,
): void {
  const { violations, applicationOutput } = report;
  const options = listReplayOptions((name) => args[name === 'allow-restart' ? 'allowRestart' : name]);
  const page = join(out, REPORT_PAGE);
  const sections = [
    args.verbose && formatCoverage(report),
    ...violations.map((violation) => {
      const words = [
        'fencepost',
        'verify',
        '--replay',
        join(out, violation.snapshot),
        ...options,
        '--',
        ...command,
      ];
      return `${formatViolation(violation, report)}\n  Replay: ${formatCommandLine(words)}`;
    }),
    applicationOutput[0] &&
      [
        `The last output of instance-${applicationOutput[0].instance}:`,
        ...applicationOutput.map(({ text }) => text),
      ].join('\n  '),
    existsSync(page) ? `Report: ${page}` : report.notes.find(({ key }) => key === 'verify.note.noPage')?.text,
    formatResult(report),
  ];
  for (const section of sections) if (section) printLine(`\n${section}`);
}

/** The reason for an inconclusive result follows on stderr. */
function formatResult(report: VerifyReport): string {
  const { result, violations, trialDetails } = report;
  if (result === 'passed') return formatSummary(report);
  const runs = isReplayOnly(trialDetails)
    ? pluralize(countReplays(trialDetails), 'replay')
    : pluralize(listCountedTrials(trialDetails).filter(isJudged).length, 'trial');
  if (result !== 'failed') return `No verdict in ${runs}.`;
  const verdict = pluralize(violations.length, 'distinct violation');
  return `${verdict} in ${runs}. ${describeRestarts(trialDetails)?.text ?? ''}`.trimEnd();
}
