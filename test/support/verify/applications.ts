/** The commands of the applications that the tests of `verify` run. */
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import { promisify } from 'node:util';
import path from 'pathe';
import type { TestContext } from 'vitest';
import { formatCommandLine } from '#core/host/command-line.ts';
import { repositoryPath } from '../system/files.ts';

const CONFLUENT_KAFKA = 'confluent-kafka==2.16.2';
/** The Python executable. */
export const PYTHON = process.env['PYTHON'] ?? 'python3';
const CACHE = repositoryPath('node_modules/.cache');

/** The client libraries of the test consumers. */
export type Client = 'KafkaJS' | 'librdkafka';

/**
 * Prints the rows of a test application. It fails until the first one is stored. On Windows, `type` would lock the file, and an
 * append at that moment would fail.
 */
export const READ_ROWS =
  process.platform === 'win32'
    ? `${formatCommandLine([process.execPath, '-e', 'process.stdout.write(fs.readFileSync(process.argv[1]))'])} "{tmp}\\rows"`
    : 'cat "{tmp}/rows"';

/** Submits one ID to the test service. */
export const SEND = `${formatCommandLine([process.execPath, locate('send.cjs')])} {port} {id}`;

let installation: Promise<string> | undefined;

/** Returns the command of a consumer. Skips the test if it needs Python, and that cannot install confluent-kafka. */
export async function findConsumer({ skip }: TestContext, client: Client, mode: string): Promise<string[]> {
  if (client === 'KafkaJS') return [process.execPath, locate('application.cjs'), mode, '{tmp}'];
  const packages = await findConfluentKafka().catch(() =>
    skip(`${PYTHON} cannot install ${CONFLUENT_KAFKA}`),
  );
  return [PYTHON, locate('application.py'), packages, mode, '{tmp}'];
}

/** Returns the folder with confluent-kafka, which is installed on first use. */
export function findConfluentKafka(): Promise<string> {
  installation ??= installConfluentKafka();
  return installation;
}

/** Returns the command of the service. */
export function findService(mode: string): string[] {
  return [process.execPath, locate('service.cjs'), mode, '{tmp}', '{port}'];
}

function locate(name: string): string {
  return repositoryPath(`test/support/verify/${name}`);
}

/** Returns the folder with the package. Several test processes may install it at once, so it gets its name when it is complete. */
async function installConfluentKafka(): Promise<string> {
  const run = (...args: string[]) => promisify(execFile)(PYTHON, args, { timeout: 90_000 });
  const { stdout: version } = await run('--version');
  const directory = path.join(CACHE, `${version} ${CONFLUENT_KAFKA}`.replaceAll(/[\s=]+/g, '-'));
  if (fs.existsSync(directory)) return directory;
  const partial = `${directory}.${process.pid}`;
  await run('-m', 'pip', 'install', '--only-binary=:all:', '--no-deps', '--target', partial, CONFLUENT_KAFKA);
  await fs.promises.rename(partial, directory).catch(() => fs.promises.rm(partial, { recursive: true }));
  return directory;
}
