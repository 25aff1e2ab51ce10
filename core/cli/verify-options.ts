import { type Command, InvalidArgumentError, Option } from 'commander';
import { DEFAULT_SETTLE_SECONDS, GUARANTEES, SEARCH_FAULTS } from '#core/lab-api/views/verify-views.ts';
import { UsageError } from './command.ts';
import type { VerifyArguments } from './verify-arguments.ts';

const WORKLOAD_OPTIONS = [
  'input',
  'output',
  'deadLetter',
  'guarantee',
  'key',
  'value',
  'count',
  'records',
  'brokers',
  'transactionVersion',
];

const EXIT_HELP = `
In the application's arguments and in the commands, {tmp} is the trial's folder, {trial} its number, {port} a free port of the
current instance and {bootstrap} the broker's address.

Exit status: 0 no violation under any single fault, 1 violation, 2 usage, 3 inconclusive.`;

/** Adds `fencepost verify`, which calls `exit` with its status. */
export function addVerify(fencepost: Command, exit: (status: number) => void): void {
  const verify = fencepost
    .command('verify')
    .description('Search for a fault that makes your application lose or duplicate a record')
    .usage('[options] -- <command...>')
    .argument('<command...>', "starts the application; the broker's address is in KAFKA_BOOTSTRAP_SERVERS")
    .addHelpText('after', EXIT_HELP)
    .action(async (command: readonly string[], options: VerifyArguments) => {
      rejectStrayArgument(command);
      const { runVerify } = await import('./verify-command.ts');
      exit(await runVerify(command, options));
    });
  addApplicationOptions(verify);
  addSearchOptions(verify);
}

function addApplicationOptions(verify: Command): void {
  verify
    .optionsGroup('Input:')
    .option('--input <topic[:partitions]>', 'a topic that the application reads; can be repeated', collect)
    .addOption(
      new Option(
        '--send <command>',
        'instead of a topic: submits one {id} or {uuid}, and exits with 0 if it was accepted',
      )
        .argParser(rejectRepetition)
        .conflicts(['input', 'key', 'value', 'records']),
    )
    .option(
      '--key <template>',
      'key of each input record; {id} is a unique word, {uuid} the same ID as a UUID, {n} a unique number',
      '{id}',
    )
    .option('--value <template>', 'value of each input record', '{id}')
    .option('--count <records>', 'number of records in each input (default: 4 per partition, at least 6)')
    .addOption(
      new Option(
        '--records <file>',
        'input records as JSON lines with key, value, headers and topic',
      ).conflicts(['key', 'value']),
    )
    .optionsGroup('Output:')
    .option('--output <topic[:partitions]>', 'a topic that it writes; can be repeated', collect)
    .option(
      '--read <command>',
      'prints one line with the {id} or {uuid} for each stored row',
      rejectRepetition,
    )
    .option('--reset <command>', 'runs before each trial, to empty a database', rejectRepetition)
    .option(
      '--database <host:port>',
      'lets this database fail; give the application {database} or {database-port} in its place',
      rejectRepetition,
    )
    .option(
      '--dead-letter <topic[:partitions]>',
      'a topic whose records count as handled; can be repeated',
      collect,
    )
    .addOption(
      new Option('--guarantee <name>', 'the guarantee to check').choices(GUARANTEES).default('exactly-once'),
    )
    .option(
      '--settle <seconds>',
      'the longest that the application may delay an output',
      String(DEFAULT_SETTLE_SECONDS),
    )
    .option('--allow-restart', 'accept trials that finish only after a live application is restarted', false)
    .option(
      '--check <command>',
      'your own check; receives the input and output files, and exits with 1 to reject them',
      rejectRepetition,
    );
}

function addSearchOptions(verify: Command): void {
  verify
    .optionsGroup('Search:')
    .option(
      '--budget <seconds>',
      'stop after this time, and try pairs of faults until then (default: all single faults)',
    )
    .option('--fail-fast', 'stop once the first violation is confirmed and replayed', false)
    .option('--jobs <count>', 'the most trials to run at once (default: as many as the load allows)')
    .option('--shard <i/n>', 'run only the i-th of n parts of the trials', '1/1')
    .option('--skip <fault>', 'leave out a fault, such as aborted-input; can be repeated', collectFault)
    .option('--seed <number>', 'selects the moments in a backlog and the pairs of faults', '1')
    .option('--port <port>', 'a fixed broker port, which runs one trial at a time', '0')
    .addOption(new Option('--brokers <count>', 'number of brokers').choices(['1', '3']).default('1'))
    .addOption(
      new Option('--transaction-version <version>', 'transaction.version feature level')
        .choices(['0', '1', '2'])
        .default('2'),
    )
    .addOption(
      new Option(
        '--replay <file>',
        'repeat the trial in a .fence file until it fails, up to ten times',
      ).conflicts(WORKLOAD_OPTIONS),
    )
    .optionsGroup('Results:')
    .option(
      '--out <dir>',
      'directory for report.html and the .fence files (default: fencepost-verify, or fencepost-verify/replay)',
    )
    .addOption(
      new Option('--language <code>', 'language of report.html and of the titles in the .fence files')
        .choices(['en', 'ko'])
        .default('en'),
    )
    .option('--keep-trials', 'save a .fence file for every trial', false)
    .option('--junit <file>', 'write the trials as JUnit XML')
    .option('--verbose', 'also print every fault that was tried or left out, and how the search ran', false)
    .option('--json', 'print one JSON object instead of text', false);
}

/** Commander would put a word before `--` in front of the command, and so run `yes` for `--allow-restart yes`. */
function rejectStrayArgument(command: readonly string[]): void {
  const start = process.argv.indexOf('--') + 1;
  if (command.length > process.argv.length - start)
    throw new UsageError(`"${command[0]}" is neither an option nor its value. Put the command after --`);
}

function collect(value: string, previous: readonly string[] = []): readonly string[] {
  return [...previous, value];
}

function collectFault(value: string, previous?: readonly string[]): readonly string[] {
  if (SEARCH_FAULTS.some((kind) => kind === value)) return collect(value, previous);
  throw new InvalidArgumentError(
    `Give --skip once for each of these to leave out: ${SEARCH_FAULTS.toSorted().join(', ')}.`,
  );
}

/** A second command would silently replace the first, and leave part of the application unchecked. */
function rejectRepetition(value: string, previous: string | undefined): string {
  if (previous !== undefined)
    throw new InvalidArgumentError('Give this option once, and join commands with &&.');
  return value;
}
