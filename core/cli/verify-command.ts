/** `fencepost verify`: searches for a fault that makes the user's application break its delivery guarantee. */
import { accessSync, constants, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describeError } from '#core/base/message.ts';
import { pluralize } from '#core/base/pluralize.ts';
import { ApplicationHost } from '#core/host/application-host.ts';
import { formatCommandLine } from '#core/host/command-line.ts';
import { describeSchedule } from '#core/lab-api/verify-messages.ts';
import type { VerifyReport } from '#core/lab-api/views/verify-views.ts';
import { assertSafeOutputPath, UnsafeOutputPathError } from '#core/snapshot/save/output-path.ts';
import { formatCoverage, formatJUnit, formatViolation } from '#core/verify/format-report.ts';
import { needsSignals } from '#core/verify/plan.ts';
import { readTrial } from '#core/verify/trial-snapshot.ts';
import { REPORT_PAGE, type VerifyOptions, verifyApplication } from '#core/verify/verify-application.ts';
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
import { accessFile, parseSearchOptions, parseWorkload, type VerifyArguments } from './verify-arguments.ts';

const EXIT_INCONCLUSIVE = 3;
const DEFAULT_OUT = 'fencepost-verify';
/** The interval between progress lines in a log, such as that of a CI job. */
const LOG_INTERVAL_MS = 30_000;

/** Runs the search and returns the exit status. Status 1 always means a violation, never a failure of the search itself. */
export function runVerify(command: readonly string[], args: VerifyArguments): Promise<number> {
  const search = parseSearchOptions(args);
  const out = args.out ?? (args.replay === undefined ? DEFAULT_OUT : join(DEFAULT_OUT, 'replay'));
  return runStoppably(async (signal) => {
    const host = new ApplicationHost(command, signal);
    const line = new ProgressLine(process.stderr);
    try {
      const subject =
        args.replay === undefined
          ? { workload: parseWorkload(args) }
          : await loadReplay(host, args.replay, args);
      prepareOutput(host, out, args);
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
  { check }: VerifyArguments,
): Promise<Pick<VerifyOptions, 'workload' | 'replay'>> {
  const { workload, schedule, hasCheck } = await readTrial(host, resolvePath(path)).catch(
    (error: unknown) => {
      throw new UsageError(describeError(error).text);
    },
  );
  if (hasCheck && check === undefined)
    throw new UsageError(
      `${path} was judged by --check. Give that option again; a file never supplies a command.`,
    );
  if (!host.hasSignals && schedule.some(({ kind }) => needsSignals(kind)))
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
  let announced = 0;
  let loggedMs = -LOG_INTERVAL_MS;
  return (report) => {
    const time = `[${Math.round(report.elapsedMs / 1000)} s]`;
    line.clear();
    for (const { anomaly, schedule } of report.violations.slice(announced))
      writeStderr(`${time} Found: ${anomaly}. ${describeSchedule(schedule).text}\n`);
    announced = report.violations.length;
    const text = `${time} ${formatProgress(report)}`;
    line.show(text);
    if (process.stderr.isTTY || report.elapsedMs - loggedMs < LOG_INTERVAL_MS) return;
    loggedMs = report.elapsedMs;
    writeStderr(`${text}\n`);
  };
}

function formatProgress({ trialDetails }: VerifyReport): string {
  const faulty = trialDetails.filter(({ purpose }) => purpose !== 'clean');
  if (faulty.length === 0) return 'Running the application without faults';
  const done = faulty.filter(({ durationMs }) => durationMs !== null).length;
  if (faulty.some(({ purpose }) => purpose === 'pair'))
    return `${done} trials; trying pairs of faults until the budget ends`;
  return `${done} of ${faulty.length} trials, ${faulty.filter(({ status }) => status === 'failed').length} failed`;
}

function printReport(
  report: VerifyReport,
  out: string,
  command: readonly string[],
  { port, check }: VerifyArguments,
): void {
  const { result, summary, violations, trials, applicationOutput } = report;
  const options = [
    ...(port === '0' ? [] : ['--port', port]),
    ...(check === undefined ? [] : ['--check', check]),
  ];
  const page = join(out, REPORT_PAGE);
  const sections = [
    formatCoverage(report),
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
      return `${formatViolation(violation)}\n  Replay: ${formatCommandLine(words)}`;
    }),
    applicationOutput.length > 0 &&
      ["The application's last output:", ...applicationOutput.map(({ text }) => text)].join('\n  '),
    existsSync(page) && `Report: ${page}`,
    result === 'passed' && summary.text,
    result === 'failed' && `${pluralize(violations.length, 'distinct violation')} in ${trials} trials.`,
  ];
  for (const section of sections) if (section) printLine(`\n${section}`);
}
