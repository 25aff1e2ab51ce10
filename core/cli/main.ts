/**
 * Entry point of the `fencepost` CLI. Output and exit statuses are a stable interface for scripts: 0 for success, 1 for
 * an error or a failed check, 2 for a usage error. Errors are a single line on stderr.
 *
 * Commands are imported lazily so that `broker` starts quickly.
 */

import { Command, CommanderError, InvalidArgumentError, Option } from 'commander';
import { describeDiskError } from '#core/base/disk-error.ts';
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { EXPERIMENTS, type ExperimentName } from '#core/lab-api/views/experiment-views.ts';
import { SNAPSHOT_ARCHIVE_PARTS } from '#core/lab-api/views/snapshot-views.ts';
import packageJson from '../../package.json' with { type: 'json' };
import type { DumpArguments } from './dump-command.ts';
import type { ExportArguments } from './export-command.ts';
import { addExamples } from './help-examples.ts';
import type { OpenArguments } from './open-command.ts';
import { stripHelpForUnknownCommand } from './unknown-command-help.ts';

const EXIT_FAILED = 1;
const EXIT_USAGE = 2;

/** Collects the values of a repeatable option. */
function collectValues(value: string, previous: readonly string[]): readonly string[] {
  return [...previous, value];
}

function createTransactionVersionOption(choices: readonly string[]): Option {
  return new Option('--transaction-version <version>', 'level of the feature transaction.version').choices(
    choices,
  );
}

/** Receives the exit status of a command. */
type ExitCallback = (status: number) => void;

function createProgram(exit: ExitCallback): Command {
  const fencepost = new Command('fencepost')
    .description("A lab for Kafka's delivery guarantees: a real broker, real producer processes.")
    .version(packageJson.version)
    .exitOverride()
    .configureOutput({
      // Collapse Commander's multi-line errors into one line.
      outputError: (text, write) =>
        write(
          `fencepost: ${text
            .replace(/^error: /, '')
            .trim()
            .replaceAll('\n', ' ')}\n`,
        ),
    });
  for (const add of [
    addBroker,
    addLab,
    addDemo,
    addInspect,
    addDump,
    addExport,
    addOpen,
    addScenario,
    addBench,
  ])
    add(fencepost, exit);
  addExamples(fencepost);
  return fencepost;
}

function addBroker(fencepost: Command, exit: ExitCallback): void {
  fencepost
    .command('broker')
    .description('a headless broker; prints "ready 127.0.0.1:PORT" when it accepts connections')
    .option('--port <port>', 'port on 127.0.0.1, 0 for any', '9092')
    .requiredOption('--data <dir>', "data directory, in Kafka's layout")
    .addOption(createTransactionVersionOption(['0', '1', '2']))
    .addOption(
      new Option('--profile <release>', 'show API versions and defaults of this release').choices([
        '2.x',
        '3.x',
        '4.x',
      ]),
    )
    .option('--set <key=value>', 'a broker setting; can be repeated', collectValues, [])
    .action(
      async (options: {
        port: string;
        data: string;
        transactionVersion?: string;
        profile?: string;
        set: readonly string[];
      }) => {
        const { runBroker } = await import('./broker-command.ts');
        exit(await runBroker(options));
      },
    );
}

function addLab(fencepost: Command, exit: ExitCallback): void {
  fencepost
    .command('lab')
    .description('the whole lab, its window served to a browser; opens what PATHs name in it, read only')
    .argument('[path...]', 'packs, files and directories of Kafka')
    .option('--port <port>', "the broker's port (default: 9092, or any free port if 9092 is unavailable)")
    .option('--ui-port <port>', 'port of the window, 0 for any', '0')
    .option('--data <dir>', 'data directory (default: FENCEPOST_DATA, or the per-user data folder)')
    .option('--no-open', 'only print the address')
    .option('--json', 'print one JSON object instead of text', false)
    .action(
      async (
        paths: readonly string[],
        options: { port?: string; uiPort: string; data?: string; open: boolean; json: boolean },
      ) => {
        const { runLab } = await import('./lab-command.ts');
        exit(await runLab({ ...options, paths }));
      },
    );
}

function addDemo(fencepost: Command, exit: ExitCallback): void {
  fencepost
    .command('demo')
    .description('run the fencing demo in the terminal, with real producer processes')
    .option('--kill', 'kill the producer mid-transaction and restart it, instead of pausing it', false)
    .addOption(createTransactionVersionOption(['1', '2']).default('2'))
    .option('--json', 'print one JSON object a step instead of text', false)
    .action(
      async ({
        transactionVersion,
        json,
        kill,
      }: {
        transactionVersion: string;
        json: boolean;
        kill: boolean;
      }) => {
        const { runDemo } = await import('./demo-command.ts');
        exit(
          await runDemo({
            transactionVersion: transactionVersion === '1' ? 1 : 2,
            json,
            path: kill ? 'kill' : 'pause',
          }),
        );
      },
    );
}

function addInspect(fencepost: Command, exit: ExitCallback): void {
  fencepost
    .command('inspect')
    .description(
      "what lies in a Kafka log directory, a partition or a single file of one, with each record's verdict",
    )
    .argument('<path>')
    .option('--json', 'print one JSON document instead of text', false)
    .option(
      '--census',
      'count every offset once, and name the cause of every hole, instead of records',
      false,
    )
    .action(async (target: string, options: { json: boolean; census: boolean }) => {
      const { runInspect } = await import('./inspect-command.ts');
      exit(await runInspect(target, options));
    });
}

/** Registers `dump` with the option names of `kafka-dump-log`, so that existing scripts keep working. */
function addDump(fencepost: Command, exit: ExitCallback): void {
  fencepost
    .command('dump')
    .description("what Apache's kafka-dump-log --deep-iteration --print-data-log prints")
    .argument('[file...]')
    .option('--files <list>', 'more files, separated by commas')
    .option('--transaction-log-decoder', 'decode records of __transaction_state')
    .option('--offsets-decoder', 'decode records of __consumer_offsets')
    .option('--deep-iteration', 'always on')
    .option('--print-data-log', 'always on')
    .option('--skip-record-metadata', 'only keys and values')
    .option('--index-sanity-check', 'only check the index')
    .option('--verify-index-only', 'only compare the index with its log')
    .option('--max-message-size <bytes>', 'largest message')
    .option('--max-bytes <bytes>', 'most bytes read of a file')
    .action(async (files: readonly string[], options: DumpArguments) => {
      const { runDump } = await import('./dump-command.ts');
      exit(await runDump(files, options));
    });
}

function createLanguageOption(): Option {
  return new Option('--language <language>', 'of sentences').choices(['en', 'ko']).default('en');
}

function addScenario(fencepost: Command, exit: ExitCallback): void {
  const scenario = fencepost.command('scenario').description("guided scenarios: the course's sentences, run");
  scenario
    .command('list')
    .description('every scenario and its claims')
    .option('--json', 'print one JSON object a scenario', false)
    .addOption(createLanguageOption())
    .action(async (options: { json: boolean; language: 'en' | 'ko' }) => {
      const { runScenarioList } = await import('./scenario-command.ts');
      exit(runScenarioList(options));
    });
  scenario
    .command('run')
    .description('runs scenarios; one line a claim')
    .argument('[id...]')
    .option('--all', 'every scenario under all its rules', false)
    .option('--json', 'print one JSON object a claim', false)
    .option('--evidence <folder>', 'keep each run as an evidence pack in this folder')
    .addOption(createLanguageOption())
    .action(
      async (
        ids: readonly string[],
        options: { all: boolean; json: boolean; evidence?: string; language: 'en' | 'ko' },
      ) => {
        const { runScenarios } = await import('./scenario-command.ts');
        exit(await runScenarios(ids, options));
      },
    );
}

function collectParts(value: string, previous: readonly string[]): readonly string[] {
  if (!(SNAPSHOT_ARCHIVE_PARTS as readonly string[]).includes(value)) {
    throw new InvalidArgumentError(`It is one of ${SNAPSHOT_ARCHIVE_PARTS.join(', ')}.`);
  }
  return [...previous, value];
}

/** Parses a date string or a number of milliseconds into epoch ms. */
function parseTime(text: string): number {
  const ms = /^[0-9]{1,15}$/.test(text) ? Number(text) : Date.parse(text);
  if (Number.isNaN(ms))
    throw new InvalidArgumentError('It is a time like 2026-11-30T20:50:01Z, or milliseconds.');
  return ms;
}

function addExport(fencepost: Command, exit: ExitCallback): void {
  fencepost
    .command('export')
    .description(
      'an evidence pack of a log directory; or the records or a segment of one partition. What cannot be read is refused by name: other topics can be chosen with --topic',
    )
    .argument('[dir]', 'log directory; it is not modified')
    .option('--data <dir>', 'the same as [dir]')
    .requiredOption('--out <file>', 'file to write')
    .option('--force', 'replace the output file if it exists', false)
    .option('--topic <topic>', 'only this topic; can be repeated', collectValues, [])
    .option(
      '--transactional-id <id>',
      'only topics that its transactions wrote to; can be repeated',
      collectValues,
      [],
    )
    .addOption(
      new Option('--part <part>', 'only this part of a pack; can be repeated')
        .choices(SNAPSHOT_ARCHIVE_PARTS)
        .argParser(collectParts)
        .default([]),
    )
    .option(
      '--from <time>',
      'of a pack: whole topics, those with a record from then on, the first of which is not newer than --to; of --partition: records that are not older. 2026-11-30T20:50:01Z, or ms',
      parseTime,
    )
    .option('--to <time>', 'of a pack: see --from; of --partition: records that are not newer', parseTime)
    .option('--partition <name>', 'only this partition, like orders-0: with --format or --segment')
    .addOption(
      new Option('--format <format>', 'csv, json: the records of --partition')
        .choices(['fence', 'csv', 'json'])
        .default('fence'),
    )
    .option('--segment <base-offset>', "this segment's .log of --partition")
    .option('--json', 'print one JSON object instead of text', false)
    .action(async (dir: string | undefined, options: Omit<ExportArguments, 'data'> & { data?: string }) => {
      const data = dir ?? options.data;
      if (data === undefined || (dir !== undefined && options.data !== undefined)) {
        return fencepost.error('export needs exactly one log directory: pass DIR or --data DIR');
      }
      const { runExport } = await import('./export-command.ts');
      exit(await runExport({ ...options, data }));
    });
}

function addOpen(fencepost: Command, exit: ExitCallback): void {
  fencepost
    .command('open')
    .description('checks an evidence pack and says what it holds')
    .argument('<file>')
    .option('--extract <dir>', 'keep its files in a new folder')
    .option('--max-size <bytes>', 'most bytes that may come out of it (default: by its size)')
    .option('--json', 'print one JSON object instead of text', false)
    .addOption(createLanguageOption())
    .action(async (file: string, options: OpenArguments) => {
      const { runOpen } = await import('./open-command.ts');
      exit(await runOpen(file, options));
    });
}

function parseRounds(text: string): number {
  const rounds = Number(text);
  if (/^[0-9]+$/.test(text) && rounds >= 1 && rounds <= 100) return rounds;
  throw new InvalidArgumentError('It is a number from 1 to 100.');
}

function addBench(fencepost: Command, exit: ExitCallback): void {
  const bench = fencepost.command('bench').description('measures this machine');
  bench
    .command('start')
    .description("a broker's time from process start to ready, and its memory at rest")
    .option('--rounds <count>', 'how many brokers to start, 1 to 100', parseRounds, 5)
    .option('--json', 'print one JSON object instead of text', false)
    .action(async (options: { rounds: number; json: boolean }) => {
      const { runBenchStart } = await import('./bench-start-command.ts');
      exit(await runBenchStart(options));
    });
  bench
    .command('lab')
    .description("the window's experiments; takes some minutes")
    .addOption(new Option('--only <experiment>', 'one of them').choices(EXPERIMENTS))
    .option('--json', 'print one JSON object an experiment, with every run', false)
    .action(async (options: { only?: ExperimentName; json: boolean }) => {
      const { runBenchLab } = await import('./bench-lab-command.ts');
      exit(await runBenchLab(options));
    });
}

/** Exits after stdout has been flushed. Any command fails if its output cannot be written. */
function flushAndExit(status: number): void {
  process.stdout.write('', (error) => {
    if (error) handleStdoutError(error);
    else process.exit(status);
  });
}

let isOutputLost = false;

function handleStdoutError(error: NodeJS.ErrnoException): void {
  // A closed pipe is not an error, as in `fencepost inspect DIR | head`.
  if (error.code === 'EPIPE') process.exit(0);
  if (isOutputLost) return;
  isOutputLost = true;
  const reason = escapeUnprintable(describeDiskError(error).text);
  process.stderr.write(`fencepost: standard output cannot be written: ${reason}\n`, () =>
    process.exit(EXIT_FAILED),
  );
}

// If stderr fails, there is nowhere left to report it.
process.stderr.on('error', () => undefined);
process.stdout.on('error', handleStdoutError);

/**
 * Changes to the directory where `npm run fencepost` was invoked, because npm runs scripts in the package root. Does
 * nothing when called from another package's script.
 */
function restoreWorkingDirectory(): void {
  const { npm_package_name: name, npm_lifecycle_event: script, INIT_CWD: initialDirectory } = process.env;
  if (initialDirectory === undefined || name !== packageJson.name) return;
  if (script === 'fencepost') process.chdir(initialDirectory);
}

restoreWorkingDirectory();
const fencepost = createProgram(flushAndExit);
fencepost
  .parseAsync(stripHelpForUnknownCommand(fencepost, process.argv.slice(2)), { from: 'user' })
  .catch((error: unknown) => {
    if (error instanceof CommanderError) {
      // Commander also throws after printing `--help`, which is not an error.
      flushAndExit(error.exitCode === 0 ? 0 : EXIT_USAGE);
      return;
    }
    const { message, stack } = error instanceof Error ? error : new Error(String(error));
    process.stderr.write(`fencepost: ${escapeUnprintable(message.replaceAll('\n', ' '))}\n`);
    if (process.env['FENCEPOST_DEBUG'] !== undefined) process.stderr.write(`${stack}\n`);
    flushAndExit(EXIT_FAILED);
  });
