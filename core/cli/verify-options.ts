import { type Command, Option } from 'commander';
import { GUARANTEES } from '#core/lab-api/views/verify-views.ts';
import type { VerifyArguments } from './verify-arguments.ts';

const WORKLOAD_OPTIONS = [
  'input',
  'output',
  'guarantee',
  'key',
  'value',
  'count',
  'records',
  'brokers',
  'transactionVersion',
];

/** Adds `fencepost verify`, which calls `exit` with its status. */
export function addVerify(fencepost: Command, exit: (status: number) => void): void {
  fencepost
    .command('verify')
    .description('Search for a fault that makes your application lose or duplicate a record')
    .usage('[options] -- <command...>')
    .argument(
      '<command...>',
      "starts the application; the broker's address is in KAFKA_BOOTSTRAP_SERVERS and replaces {bootstrap}",
    )
    .option('--input <topic[:partitions]>', 'the topic that the application reads')
    .option(
      '--output <topic[:partitions]>',
      'a topic that it writes; can be repeated',
      (value, previous: readonly string[] = []) => [...previous, value],
    )
    .addOption(
      new Option('--guarantee <name>', 'the guarantee to check').choices(GUARANTEES).default('exactly-once'),
    )
    .option(
      '--key <template>',
      'key of each input record; {id} is a unique word, {n} a unique number',
      '{id}',
    )
    .option('--value <template>', 'value of each input record', '{id}')
    .option('--count <records>', 'number of input records (default: 4 per partition, at least 6)')
    .addOption(
      new Option('--records <file>', 'input records as JSON lines with key, value and headers').conflicts([
        'key',
        'value',
      ]),
    )
    .option(
      '--check <command>',
      'your own check; receives the input and output files, and exits with 1 to reject them',
    )
    .option('--budget <seconds>', 'time after which no more faults are tried', '300')
    .option('--jobs <count>', 'trials to run at once (default: depends on the cores and memory)')
    .option('--shard <i/n>', 'run only the i-th of n parts of the trials', '1/1')
    .option('--seed <number>', 'selects the pairs of faults', '1')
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
        'repeat the trial in a .fence file, with its topics and records',
      ).conflicts(WORKLOAD_OPTIONS),
    )
    .option(
      '--out <dir>',
      'directory for report.html and the .fence files (default: fencepost-verify, or fencepost-verify/replay)',
    )
    .option('--keep-trials', 'save a .fence file for every trial', false)
    .option('--junit <file>', 'write the trials as JUnit XML')
    .option('--json', 'print one JSON object instead of text', false)
    .addHelpText('after', '\nExit status: 0 no violation found, 1 violation, 2 usage, 3 inconclusive.')
    .action(async (command: readonly string[], options: VerifyArguments) => {
      const { runVerify } = await import('./verify-command.ts');
      exit(await runVerify(command, options));
    });
}
