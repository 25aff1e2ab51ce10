/** The command line that `fencepost lab` and the desktop application share. */
import { type Command, InvalidArgumentError, Option } from 'commander';
import { BROKER_COUNTS } from '#core/lab-api/views/lab-views.ts';
import { parsePort } from './parse-port.ts';
import type { StartLabOptions } from './start-lab.ts';

/** The parsed options. `uiPort`, `open` and `json` apply only when the UI is served to a browser. */
export interface LabArguments
  extends Pick<
    StartLabOptions,
    'data' | 'port' | 'brokerCount' | 'profile' | 'listeners' | 'advertisedListeners'
  > {
  readonly uiPort: number;
  readonly open: boolean;
  readonly json: boolean;
}

/** Creates the `--profile` option, with `note` appended to its help text. */
export function createProfileOption(note = ''): Option {
  return new Option(
    '--profile <release>',
    `use the API versions and defaults of this Kafka release (default: that of the data directory, or 4.x)${note}`,
  ).choices(['2.x', '3.x', '4.x']);
}

/** Declares the lab's paths and options on `command`. Read the options with `readLabArguments`. */
export function addLabOptions(command: Command): Command {
  return command
    .argument('[path...]', 'log snapshots, Kafka log directories, archives or files to open read-only')
    .option(
      '--port <port>',
      "the broker's port (default: 9092, or any free port if 9092 is unavailable)",
      requirePort,
    )
    .addOption(
      new Option(
        '--brokers <count>',
        'number of brokers, on consecutive ports (default: the choice in the window)',
      ).choices(BROKER_COUNTS.map(String)),
    )
    .addOption(createProfileOption('; each has its own default data directory'))
    .option(
      '--listeners <list>',
      'additional broker listeners, such as DOCKER://0.0.0.0:29092; no authentication',
    )
    .option(
      '--advertised-listeners <list>',
      'addresses that clients use for --listeners, such as DOCKER://host.docker.internal:29092',
    )
    .option('--ui-port <port>', 'HTTP port of the UI, or 0 for any free port', requirePort, 0)
    .option(
      '--data <dir>',
      "the lab's own data directory (default: FENCEPOST_DATA, or the per-user data folder)",
      requireDirectory,
    )
    .option('--no-open', 'print the URL without opening a browser')
    .option('--json', 'print one JSON object instead of text', false);
}

/**
 * Returns the options that `command` has parsed.
 * @throws {CommanderError} If their combination is invalid.
 */
export function readLabArguments(command: Command): LabArguments {
  const { brokers, ...options } = command.opts<LabArguments & { readonly brokers?: string }>();
  if (options.advertisedListeners && !options.listeners)
    command.error('--advertised-listeners requires --listeners');
  return { ...options, brokerCount: BROKER_COUNTS.find((count) => String(count) === brokers) };
}

function requirePort(text: string): number {
  const port = parsePort(text);
  if (Number.isNaN(port))
    throw new InvalidArgumentError('A port is a number from 0 (any free one) to 65535.');
  return port;
}

/** Commander takes the next option for a missing value, and the lab would create a directory of that name. */
function requireDirectory(text: string): string {
  if (text.startsWith('--')) throw new InvalidArgumentError('Specify a directory, as in --data my-lab.');
  return text;
}
