/** Records the partitions that real clients choose for the keys used in claims C02 and C03. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runJava } from '../support/java.ts';

const PROGRAMS_DIRECTORY = fileURLToPath(new URL('../key-hashes/', import.meta.url));
const COUNT = 1_000;
/** Number of keys that C02 compares across clients. */
const COMPARED = 500;

/**
 * Generates core/course/partitioner/recorded-partitions.ts. `PYTHON` must name an interpreter with
 * confluent-kafka, and `KAFKAJS` the KafkaJS directory.
 */
export function recordCourseKeys(release: string): string {
  const keys = Array.from({ length: COUNT }, (_, n) => Buffer.from(`customer-${n}`).toString('base64'));
  const [among3 = '', among5 = ''] = runJava(release, 'GivenKeys.java', ['3', '5'], joinLines(keys)).split(
    '\n',
  );
  const moved = [...among3].filter((partition, n) => partition !== among5[n]).length;
  const compared = joinLines(keys.slice(0, COMPARED));
  const { PYTHON = 'python3', KAFKAJS = '' } = process.env;
  const librdkafka = runPartitioner(PYTHON, [join(PROGRAMS_DIRECTORY, 'librdkafka.py'), '3'], compared);
  const kafkajs = runPartitioner(
    process.execPath,
    [join(PROGRAMS_DIRECTORY, 'kafkajs.cjs'), KAFKAJS, '3'],
    compared,
  );
  const recorded: readonly (readonly [name: string, digits: string])[] = [
    ['java', among3.slice(0, COMPARED)],
    ['kafkajs', toDigits(kafkajs['default'])],
    ['librdkafkaMurmur2Random', toDigits(librdkafka['murmur2_random'])],
    ['librdkafkaConsistentRandom', toDigits(librdkafka['consistent_random'])],
  ];
  return [
    '/**',
    ` * Where real clients put the keys \`customer-0\`, \`customer-1\`, … among 3 partitions: a digit a key. Java ${release}; kafkajs and`,
    ' * librdkafka by their own functions. Recorded by test/compat/record-producer-parity.ts (`course-keys`): none of it is computed here.',
    ' */',
    'export const RECORDED_PARTITIONS = {',
    ...recorded.map(([name, digits]) => `  ${name}:\n    '${digits}',`),
    '} as const;',
    '',
    `/** How many of \`customer-0\` to \`customer-${COUNT - 1}\` have another partition among 5 than among 3, in Java's own client. */`,
    `export const MOVED_FROM_3_TO_5 = ${moved};`,
    '',
  ].join('\n');
}

type Partitions = { readonly [partitioner: string]: { readonly [count: string]: readonly number[] } };

function runPartitioner(command: string, args: readonly string[], input: string): Partitions {
  const { status, stdout, stderr } = spawnSync(command, args, { input, encoding: 'utf8' });
  if (status !== 0) throw new Error(`${command}: ${stderr.slice(-2000)}`);
  return JSON.parse(stdout) as Partitions;
}

function toDigits(partitions: Partitions[string] | undefined): string {
  return partitions?.['3']?.join('') ?? '';
}

function joinLines(texts: readonly string[]): string {
  return texts.map((text) => `${text}\n`).join('');
}
