#!/usr/bin/env node

/**
 * Entry point of the `fencepost` CLI. Output and exit statuses are a stable interface for scripts: 0 for success, 1 for
 * an error or a failed check, 2 for a usage error. Errors are a single line on stderr.
 *
 * Commands are imported lazily so that `broker` starts quickly.
 */

import { Command, CommanderError, InvalidArgumentError, Option } from 'commander';
import { describeDiskError } from '#core/base/disk-error.ts';
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { CLIENT_PROFILES } from '#core/config/client/client-profile.ts';
import { addLabOptions, createProfileOption, readLabArguments } from '#core/host/lab-options.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import { parseIsoTime } from '#core/lab-api/parse-iso-time.ts';
import { LIST_FORMS } from '#core/lab-api/records/record-list.ts';
import { SNAPSHOT_ARCHIVE_PARTS } from '#core/lab-api/views/snapshot-views.ts';
import packageJson from '../../package.json' with { type: 'json' };
import type { BrokerArguments } from './broker-command.ts';
import {
  CommandError,
  EXIT_FAILED,
  EXIT_INCOMPLETE,
  EXIT_OK,
  EXIT_USAGE,
  printError,
  writeStderr,
} from './command.ts';
import type { CompareArguments } from './compare-command.ts';
import type { DemoArguments } from './demo-command.ts';
import type { DoctorArguments } from './doctor-command.ts';
import type { ConfigDoctorArguments } from './doctor-config-command.ts';
import type { DumpArguments } from './dump-command.ts';
import type { ExportArguments } from './export-command.ts';
import { addExamples, normalizeHelpArguments } from './help.ts';
import type { InspectOptions } from './inspect-command.ts';
import type { OpenArguments } from './open-command.ts';
import type { RerunArguments } from './rerun-command.ts';
import type { ScenarioRunArguments } from './scenario-command.ts';
import { addClusterOptions, selectsCluster } from './source-options.ts';
import { addTransactions } from './transactions-options.ts';
import { addVerify } from './verify-options.ts';
import type { WhatIfArguments } from './what-if-command.ts';

const LOG_DIRECTORIES = "log directory, or a folder, .zip or .tar.gz with one cluster's log directories";

/** Collects the values of a repeatable option. */
function collectValues(value: string, previous: readonly string[]): readonly string[] {
  return [...previous, value];
}

function createTransactionVersionOption(choices: readonly string[]): Option {
  return new Option('--transaction-version <version>', 'transaction.version feature level').choices(choices);
}

function createProgram(): Command {
  const fencepost = new Command('fencepost')
    .description(
      "A lab for Kafka's delivery guarantees, with its own Kafka-compatible broker and real producer processes.",
    )
    .version(packageJson.version)
    .helpCommand('help [command]', 'Display help for a command')
    .exitOverride()
    .configureOutput({
      writeErr: writeStderr,
      // Collapse Commander's multi-line errors into one line.
      outputError: (text, write) =>
        write(
          `fencepost: ${text
            .replace(/^error: /, '')
            .trim()
            .replaceAll('\n', ' ')}\n`,
        ),
    });
  addBroker(fencepost);
  addLab(fencepost);
  addDemo(fencepost);
  addVerify(fencepost, flushAndExit);
  addCompare(fencepost);
  addRerun(fencepost);
  addWhatIf(fencepost);
  addInspect(fencepost);
  addDump(fencepost);
  addDoctor(fencepost);
  addExport(fencepost);
  addOpen(fencepost);
  addScenario(fencepost);
  addTransactions(fencepost, () => flushAndExit(EXIT_OK));
  addExamples(fencepost);
  return fencepost;
}

function addBroker(fencepost: Command): void {
  fencepost
    .command('broker')
    .description('Run a headless broker; prints "ready 127.0.0.1:PORT" when it accepts connections')
    .option(
      '--port <port>',
      'port on 127.0.0.1, or 0 for any free port (default: from the listeners config, or 9092)',
    )
    .requiredOption(
      '--data <dir>',
      'Kafka log directory, which the broker writes to; created if it does not exist',
    )
    .option('--adopt', "let one broker modify logs that were not created in <dir>, such as a copy of Kafka's")
    .addOption(
      new Option(
        '--brokers <count>',
        'number of brokers; with 3, broker N uses port + N - 1 and <dir>/broker-N (default: 1)',
      ).choices(['1', '3']),
    )
    .option(
      '--control-stdin',
      'read "kill N", "stop N", "start N", "pause N" and "resume N" from stdin; print "ok" or "error ..." for each',
    )
    .addOption(createTransactionVersionOption(['0', '1', '2']))
    .addOption(createProfileOption())
    .option('--events', 'print each broker event as a line of JSON')
    .option('--faults <file>', 'inject the faults listed in a JSON file')
    .option('--set <key=value>', 'set a broker config; can be repeated', collectValues, [])
    .action(async (options: BrokerArguments) => {
      const { runBroker } = await import('./broker-command.ts');
      flushAndExit(await runBroker(options));
    });
}

function addLab(fencepost: Command): void {
  addLabOptions(fencepost.command('lab'))
    .description('Run the lab and serve its UI to a browser')
    .action(async (paths: readonly string[], _options, command: Command) => {
      const { runLab } = await import('./lab-command.ts');
      flushAndExit(await runLab(paths, readLabArguments(command)));
    });
}

function addDemo(fencepost: Command): void {
  addClusterOptions(fencepost.command('demo'))
    .description('Run the fencing demo in the terminal, with real producer processes')
    .option('--kill', 'kill the producer mid-transaction and restart it, instead of pausing it', false)
    .addOption(
      new Option(
        '--without-fencing',
        'then repeat the run with a transactional.id for each producer',
      ).conflicts('kill'),
    )
    .addOption(createTransactionVersionOption(['1', '2']))
    .option(
      '--out <file>',
      'save the run as a log snapshot (.fence) or as a replay page for a browser (.html)',
    )
    .option('--force', 'replace the output file if it exists', false)
    .option('--json', 'print one JSON object per step instead of text', false)
    .action(async (options: DemoArguments) => {
      const { runDemo } = await import('./demo-command.ts');
      flushAndExit(await runDemo(options));
    });
}

function addCompare(fencepost: Command): void {
  fencepost
    .command('compare')
    .description('Send your records with several values of one producer setting, and compare size and speed')
    .requiredOption('--records <file>', 'JSON Lines, a JSON array, a .csv or .tsv table, or lines of text')
    .addOption(
      new Option('--vary <key=a,b,...>', 'the producer setting and its values; "default" leaves it unset')
        .argParser((value, previous: readonly string[] = []) => collectValues(value, previous))
        .makeOptionMandatory(),
    )
    .option('--set <key=value>', 'set another producer setting; can be repeated', collectValues, [])
    .option('--partitions <count>', 'number of partitions', '1')
    .option('--rate <count>', 'records per second, for at most two seconds (default: as fast as possible)')
    .option('--key-field <name>', 'the JSON field, such as order.id, or the column that is the key')
    .option('--key-separator <text>', 'in lines of text, what separates the key from the value')
    .option(
      '--header',
      'the first row of the table names the columns (default, unless it looks like a record)',
    )
    .option('--no-header', 'the first row of the table is a record')
    .addOption(new Option('--form <form>', 'how to read the file (default: detected)').choices(LIST_FORMS))
    .option('--json', 'print one JSON object instead of text', false)
    .addOption(new Option('--markdown', 'print Markdown instead of text').default(false).conflicts('json'))
    .action(async (options: CompareArguments) => {
      const { runCompare } = await import('./compare-command.ts');
      flushAndExit(await runCompare(options));
    });
}

function addRerun(fencepost: Command): void {
  fencepost
    .command('rerun')
    .description("Simulate a log snapshot's experiment, with or without a change, and compare the results")
    .argument('<file>', '.fence file of a sandbox run')
    .option(
      '--set <client:key=value>',
      "change a client's setting; an empty value unsets it; can be repeated",
      collectValues,
      [],
    )
    .addOption(createTransactionVersionOption(['0', '1', '2']))
    .option('--out <file>', 'save the new run as a log snapshot (.fence) or a replay page (.html)')
    .option('--include-unsent-records', 'with --out, also save unsent records and patterns', false)
    .option('--force', 'replace the output file if it exists', false)
    .option('--json', 'print one JSON object instead of text', false)
    .addHelpText(
      'after',
      '\nExit status: 0 if the outcome is the same, 1 if it differs, 3 if the run could not be completed or the answer depends on timing.',
    )
    .action(async (file: string, options: RerunArguments) => {
      const { runRerun } = await import('./rerun-command.ts');
      flushAndExit(await runRerun(file, options));
    });
}

function addWhatIf(fencepost: Command): void {
  fencepost
    .command('what-if')
    .description("Answer the questions that apply to a log snapshot's experiment")
    .argument('<file>', '.fence file of a sandbox run')
    .option('--kill <client>', 'kill a producer at every moment of its first transaction or Send')
    .option('--json', 'print one JSON object instead of text', false)
    .addHelpText('after', '\nExit status: 0 if every question was answered, 3 if one could not be.')
    .action(async (file: string, options: WhatIfArguments) => {
      const { runWhatIf } = await import('./what-if-command.ts');
      flushAndExit(await runWhatIf(file, options));
    });
}

function addInspect(fencepost: Command): void {
  fencepost
    .command('inspect')
    .description('List the records in Kafka log files with their transaction status')
    .argument('<path>', `log snapshot, partition directory, file or ${LOG_DIRECTORIES}`)
    .option('--json', 'print one JSON document instead of text', false)
    .option(
      '--summary',
      'print offset counts by status and the cause of each offset gap, instead of records',
      false,
    )
    .option('--topic <name>', 'read only this topic')
    .addOption(
      new Option(
        '--search <text>',
        'list the records whose key, value or headers contain the text, ignoring case',
      ).conflicts('summary'),
    )
    .addOption(
      new Option('--strict', 'exit with status 1 if a file is corrupt')
        .default(false)
        .conflicts(['summary', 'search']),
    )
    .action(async (target: string, options: InspectOptions) => {
      const { runInspect } = await import('./inspect-command.ts');
      flushAndExit(await runInspect(target, options));
    });
}

function addDoctor(fencepost: Command): void {
  addClusterOptions(fencepost.command('doctor'))
    .description('Diagnose blocked LSOs, hanging transactions, fencing and other problems, read-only')
    .argument('[path]', 'same as --data')
    .option('--data <dir>', `log snapshot, partition directory or ${LOG_DIRECTORIES}`)
    .option(
      '--error <text>',
      'explain an exception, error name or code (- reads stdin); a source narrows its causes',
    )
    .addOption(
      new Option(
        '--config <file>',
        'check client settings: properties, Spring Boot settings or a start-up log',
      ).conflicts(['data', 'bootstrap', 'commandConfig', 'error']),
    )
    .addOption(
      new Option('--client <type>', 'with --config: the client to check (default: detected)').choices([
        'producer',
        'consumer',
      ]),
    )
    .option(
      '--spring-profile <names>',
      'with --config: comma-separated Spring profiles (default: from the file)',
    )
    .addOption(
      new Option('--profile <release>', 'with --config: the Java client version')
        .choices(CLIENT_PROFILES)
        .default('4.x'),
    )
    .option('--json', 'print one JSON document instead of text', false)
    .action(
      async (
        path: string | undefined,
        options: DoctorArguments & ConfigDoctorArguments & { config?: string },
      ) => {
        if (options.config !== undefined) {
          const { runConfigDoctor } = await import('./doctor-config-command.ts');
          return flushAndExit(runConfigDoctor(options.config, options));
        }
        const { runDoctor } = await import('./doctor-command.ts');
        flushAndExit(await runDoctor(path, options));
      },
    );
}

/** Registers `dump` with the option names of `kafka-dump-log`, so that existing scripts keep working. */
function addDump(fencepost: Command): void {
  fencepost
    .command('dump')
    .description('Print log files as kafka-dump-log --deep-iteration --print-data-log does')
    .argument('[file...]', '.log, .index, .timeindex, .txnindex or .snapshot files')
    .option('--files <list>', 'comma-separated list of additional files')
    .option('--transaction-log-decoder', 'decode records of __transaction_state')
    .option('--offsets-decoder', 'decode records of __consumer_offsets')
    .option('--deep-iteration', 'always enabled; accepted for compatibility')
    .option('--print-data-log', 'always enabled; accepted for compatibility')
    .option('--skip-record-metadata', 'omit record metadata')
    .option('--index-sanity-check', 'check the index structure without printing its entries')
    .option('--verify-index-only', 'verify the index against its segment without printing its entries')
    .option('--max-message-size <bytes>', 'maximum message size in bytes')
    .option('--max-bytes <bytes>', 'maximum number of bytes to read from each .log file')
    .action(async (files: readonly string[], options: DumpArguments) => {
      const { runDump } = await import('./dump-command.ts');
      flushAndExit(await runDump(files, options));
    });
}

function createLanguageOption(): Option {
  return new Option('--language <language>', 'language of scenario titles and claims')
    .choices(['en', 'ko'])
    .default('en');
}

function addScenario(fencepost: Command): void {
  const scenario = fencepost
    .command('scenario')
    .description('Check the claims of the course against the broker');
  scenario
    .command('list')
    .description('List the scenarios and the claims they test')
    .option('--json', 'print one JSON object per scenario', false)
    .addOption(createLanguageOption())
    .action(async (options: { json: boolean; language: 'en' | 'ko' }) => {
      const { runScenarioList } = await import('./scenario-command.ts');
      flushAndExit(runScenarioList(options));
    });
  scenario
    .command('run')
    .description('Run scenarios and print the result of each claim')
    .argument('[id...]', 'scenario IDs, or claim IDs such as C17')
    .option('--all', 'run every variant of every scenario', false)
    .option('--json', 'print one JSON object per claim', false)
    .option('--snapshots <dir>', 'save a log snapshot of each run in this directory')
    .addOption(createLanguageOption())
    .action(async (ids: readonly string[], options: ScenarioRunArguments) => {
      const { runScenarios } = await import('./scenario-command.ts');
      flushAndExit(await runScenarios(ids, options));
    });
}

function collectParts(value: string, previous: readonly string[]): readonly string[] {
  if (!(SNAPSHOT_ARCHIVE_PARTS as readonly string[]).includes(value)) {
    throw new InvalidArgumentError(`Expected one of ${SNAPSHOT_ARCHIVE_PARTS.join(', ')}.`);
  }
  return [...previous, value];
}

/** Parses an ISO date or a number of milliseconds into epoch ms. */
function parseTime(text: string): number {
  const ms = /^[0-9]{1,15}$/.test(text) ? Number(text) : parseIsoTime(text);
  if (ms === undefined)
    throw new InvalidArgumentError('Expected a valid time like 2026-11-30T20:50:01Z, or epoch milliseconds.');
  return ms;
}

function addExport(fencepost: Command): void {
  addClusterOptions(fencepost.command('export'))
    .description(
      'Export a log directory, a log snapshot or a cluster as a log snapshot or a replay page, or the records or a segment of one partition',
    )
    .argument('[source]', `log snapshot or ${LOG_DIRECTORIES}; it is not modified`)
    .option('--data <dir>', 'alternative to the source argument')
    .requiredOption(
      '--out <file>',
      'file to write; a name that ends in .html gives a self-contained replay page',
    )
    .option('--force', 'replace the output file if it exists', false)
    .option(
      '--redact',
      'replace keys, values and header values with tokens; topics, client IDs, transactional IDs, groups, header keys and notes remain',
      false,
    )
    .option('--topic <topic>', 'include only this topic; can be repeated', collectValues, [])
    .option(
      '--transactional-id <id>',
      'include only the topics that this transactional ID wrote to; can be repeated',
      collectValues,
      [],
    )
    .option('--include-deleted-topics', 'also include what the source still has of deleted topics', false)
    .option('--include-unsent-records', "also include the producers' unsent records and patterns", false)
    .addOption(
      new Option('--part <part>', 'include only this part of the log snapshot; can be repeated')
        .choices(SNAPSHOT_ARCHIVE_PARTS)
        .argParser(collectParts)
        .default([]),
    )
    .option(
      '--from <time>',
      'start of the time range, inclusive (ISO 8601 or epoch ms); selects the steps and events of a .fence source; of other sources, whole topics for a log snapshot and records otherwise',
      parseTime,
    )
    .option('--to <time>', 'end of the time range, inclusive', parseTime)
    .option('--partition <name>', 'export one partition, such as orders-0; requires --format or --segment')
    .addOption(
      new Option(
        '--format <format>',
        'output format; csv and json require --partition; csv puts an apostrophe before text that a spreadsheet would run as a formula',
      )
        .choices(['fence', 'csv', 'json'])
        .default('fence'),
    )
    .option('--segment <base-offset>', 'copy the .log file with this base offset; requires --partition')
    .option('--json', 'print one JSON object instead of text', false)
    .action(async (dir: string | undefined, options: ExportArguments) => {
      const data = dir ?? options.data;
      if (
        selectsCluster(options) === (data !== undefined) ||
        (dir !== undefined && options.data !== undefined)
      ) {
        return fencepost.error(
          'export needs exactly one source: pass DIR, FILE.fence, --data DIR or --bootstrap HOST:PORT',
        );
      }
      const { runExport } = await import('./export-command.ts');
      flushAndExit(await runExport({ ...options, data }));
    });
}

function addOpen(fencepost: Command): void {
  fencepost
    .command('open')
    .description('Check a log snapshot for corruption and summarise its contents')
    .argument('<file>', '.fence file')
    .option('--extract <dir>', 'extract the files into a new directory')
    .option('--max-size <bytes>', 'maximum extracted size (default: based on the archive size)')
    .option('--json', 'print one JSON object instead of text', false)
    .addOption(createLanguageOption())
    .action(async (file: string, options: OpenArguments) => {
      const { runOpen } = await import('./open-command.ts');
      flushAndExit(await runOpen(file, options));
    });
}

/** Exits after stdout has been flushed. Any command fails if its output cannot be written. */
function flushAndExit(status: number): void {
  process.stdout.write('', (error) => {
    if (error) handleStdoutError(error);
    else process.exit(status);
  });
}

/** Returns the exit status of a command that ends early. For `rerun`, 0 and 1 are verdicts, which such an end must not claim. */
function toErrorStatus(status: number): number {
  if (commandName === 'what-if' && status === EXIT_FAILED) return EXIT_INCOMPLETE;
  return commandName === 'rerun' && status <= EXIT_FAILED ? EXIT_INCOMPLETE : status;
}

let hasStdoutFailed = false;

function handleStdoutError(error: NodeJS.ErrnoException): void {
  // A closed pipe is not an error, as in `fencepost inspect DIR | head`.
  if (error.code === 'EPIPE') process.exit(toErrorStatus(EXIT_OK));
  if (hasStdoutFailed) return;
  hasStdoutFailed = true;
  const reason = escapeUnprintable(describeDiskError(error).text);
  writeStderr(`fencepost: standard output cannot be written: ${reason}\n`, () =>
    process.exit(toErrorStatus(EXIT_FAILED)),
  );
}

// Ignore write errors on stderr, because they cannot be reported anywhere.
process.stderr.on('error', () => undefined);
process.stdout.on('error', handleStdoutError);

/** Prints the error that ended a command and returns the exit status. */
async function reportError(error: unknown): Promise<number> {
  // Commander prints its own errors. It also throws after printing `--help`, which is not an error.
  if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT_OK : EXIT_USAGE;
  if (error instanceof CommandError) {
    printError(commandName, error.message);
    return toErrorStatus(error.status);
  }
  const { KafkaError } = await import('#core/protocol/kafka-error.ts');
  if (error instanceof LabError || error instanceof KafkaError) {
    const { describeFailure } = await import('#core/lab/cluster/describe-failure.ts');
    const { message, hint } = describeFailure(error);
    printError(commandName, hint === null ? message : `${message.replace(/\.?$/, '.')} ${hint}`);
    return toErrorStatus(EXIT_FAILED);
  }
  const { message, stack } = error instanceof Error ? error : new Error(String(error));
  printError('fencepost', message.replaceAll('\n', ' '));
  if (process.env['FENCEPOST_DEBUG'] !== undefined) writeStderr(`${stack}\n`);
  return toErrorStatus(EXIT_FAILED);
}

const fencepost = createProgram();
/** The running command, such as `scenario run`. */
let commandName = fencepost.name();
fencepost.hook('preAction', (_, command) => {
  commandName = command.parent === fencepost ? command.name() : `${command.parent?.name()} ${command.name()}`;
});
fencepost
  .parseAsync(normalizeHelpArguments(fencepost, process.argv.slice(2)), { from: 'user' })
  .catch(async (error: unknown) => flushAndExit(await reportError(error)));
