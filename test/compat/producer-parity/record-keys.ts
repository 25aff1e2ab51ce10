/** Records the partitions that the Java producer and other clients choose for generated keys. */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { generateParityKeys } from '../../support/client/parity-keys.ts';
import { runJava } from '../support/java.ts';

const SEED = 20261130;
const COUNT = 10_000;
const PARTITIONS = [1, 2, 3, 7, 50, 128];
/** Fewer keys suffice for the other clients, because a hashing bug affects almost every key. */
const OTHERS_COUNT = 300;
const OTHERS_PARTITIONS = ['3', '15', '128'];
const PROGRAMS_DIRECTORY = fileURLToPath(new URL('../key-hashes/', import.meta.url));
const CACHE = process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache');

/** Returns the Java fixture: for each partition count, one byte per key, gzipped. */
export function recordKeys(release: string): string {
  const args = [SEED, COUNT, ...PARTITIONS].map(String);
  const rows = runJava(release, 'KeyPartitions.java', args)
    .trimEnd()
    .split('\n')
    .map((line) => line.split('\t'));
  const digest = createHash('sha256');
  generateParityKeys(SEED, COUNT).forEach((key, index) => {
    const text = Buffer.from(key).toString('base64');
    if (rows[index]?.[0] !== text)
      throw new Error(`key ${index} is ${rows[index]?.[0]} in Java and ${text} here`);
    digest.update(`${text}\n`);
  });
  const partitions = Object.fromEntries(
    PARTITIONS.map((count, at) => {
      const bytes = Uint8Array.from(rows, (row) => Number(row[at + 1]));
      return [count, gzipSync(bytes, { level: 9 }).toString('base64')];
    }),
  );
  const fixture = { release, seed: SEED, count: COUNT, keys: digest.digest('hex'), partitions };
  return `${JSON.stringify(fixture, null, 1)}\n`;
}

/**
 * Returns the fixture for the other clients. `PYTHON` must name an interpreter with confluent-kafka, and `KAFKAJS` the
 * KafkaJS directory. Go downloads its own modules.
 */
export function recordOtherKeys(): string {
  const keys = generateParityKeys(SEED, OTHERS_COUNT);
  const input = keys.map((key) => `${Buffer.from(key).toString('base64')}\n`).join('');
  const runPartitioner = (command: string, args: readonly string[]): unknown => {
    const { status, stdout, stderr } = spawnSync(command, args, {
      input,
      encoding: 'utf8',
      maxBuffer: 2 ** 26,
    });
    if (status !== 0) throw new Error(`${command}: ${stderr.slice(-2000)}`);
    return JSON.parse(stdout);
  };
  const { PYTHON = 'python3', KAFKAJS = '' } = process.env;
  const fixture = {
    seed: SEED,
    count: OTHERS_COUNT,
    librdkafka: runPartitioner(PYTHON, [join(PROGRAMS_DIRECTORY, 'librdkafka.py'), ...OTHERS_PARTITIONS]),
    kafkajs: runPartitioner(process.execPath, [
      join(PROGRAMS_DIRECTORY, 'kafkajs.cjs'),
      KAFKAJS,
      ...OTHERS_PARTITIONS,
    ]),
    go: runPartitioner(buildGoProgram(), OTHERS_PARTITIONS),
  };
  return `${JSON.stringify(fixture)}\n`;
}

/** Compiles the Go program in the user's cache. */
function buildGoProgram(): string {
  const directory = join(CACHE, 'fencepost-compat', 'key-hashes');
  mkdirSync(directory, { recursive: true });
  cpSync(join(PROGRAMS_DIRECTORY, 'go'), directory, { recursive: true });
  for (const args of [
    ['mod', 'tidy'],
    ['build', '-o', 'key-hashes', '.'],
  ]) {
    execFileSync('go', args, { cwd: directory, stdio: ['ignore', 'ignore', 'inherit'] });
  }
  return join(directory, 'key-hashes');
}
