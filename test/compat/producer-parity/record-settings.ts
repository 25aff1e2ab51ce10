/** Records how Java producers and consumers handle generated configurations. */

import { runJava } from '../support/java.ts';
import { createConsumerJaasCases, createProducerJaasCases } from './jaas-cases.ts';
import type { ConfigCase } from './setting-cases.ts';
import { generateConsumerCases, generateProducerCases, generateProtocolCases } from './setting-cases.ts';

const SEED = 20261130;
const COUNT = 300;

/** The result of constructing a client, with values as Java prints them. */
export type JavaClientResult =
  | {
      readonly refused: { readonly exception: string; readonly sentence: string };
      readonly cause: { readonly exception: string; readonly sentence: string } | null;
      /** The exception that `cause` wraps. */
      readonly root?: { readonly exception: string; readonly sentence: string };
    }
  | { readonly started: true }
  | {
      readonly idempotence: string;
      readonly acks: string;
      readonly retries: string;
      readonly inFlight: string;
      readonly clientId: string;
      readonly deliveryTimeoutMs: string;
    };

const encode = (text: string): string => Buffer.from(text, 'utf8').toString('base64');
const decode = (text: string | undefined): string => Buffer.from(text ?? '', 'base64').toString('utf8');

function encodeConfig(config: ConfigCase): string {
  return Object.entries(config)
    .map(([key, value]) => `${encode(key)}:${value === null ? '-' : encode(value)}`)
    .join('\t');
}

function parseResult(line: string): JavaClientResult {
  const [kind, ...fields] = line.split('\t').map(decode);
  const [first = '', second = '', third = '', fourth = '', fifth = '', sixth = ''] = fields;
  if (kind === 'refused') {
    const cause = third === '' ? null : { exception: third, sentence: fourth };
    const root = fifth === '' ? {} : { root: { exception: fifth, sentence: sixth } };
    return { refused: { exception: first, sentence: second }, cause, ...root };
  }
  if (fields.length === 0) return { started: true };
  return {
    idempotence: first,
    acks: second,
    retries: third,
    inFlight: fourth,
    // The default client ID contains a per-process counter.
    clientId: fifth.replace(/^producer-\d+$/, 'producer-#'),
    deliveryTimeoutMs: sixth,
  };
}

/** Runs a Java program on the cases and returns the fixture text, one case per line. */
function record(release: string, program: string, cases: readonly ConfigCase[]): string {
  const stdout = runJava(release, program, [], `${cases.map(encodeConfig).join('\n')}\n`);
  const lines = stdout.trim().split('\n');
  if (lines.length !== cases.length)
    throw new Error(`${lines.length} results for ${cases.length} configurations`);
  const rows = cases.map((config, index) =>
    JSON.stringify({ given: config, outcome: parseResult(lines[index] as string) }),
  );
  return `[\n${rows.join(',\n')}\n]\n`;
}

/** Returns the producer configuration fixture for a release. */
export function recordProducers(release: string): string {
  return record(release, 'ProducerSettings.java', generateProducerCases(SEED, COUNT));
}

/** Returns the consumer configuration fixture for a release. */
export function recordConsumers(release: string): string {
  return record(release, 'ConsumerSettings.java', generateConsumerCases(SEED, COUNT));
}

/** Returns the producer JAAS fixture for a release. */
export function recordJaas(release: string): string {
  return record(release, 'ProducerSettings.java', createProducerJaasCases());
}

/** Returns the consumer JAAS fixture for a release. */
export function recordConsumerJaas(release: string): string {
  return record(release, 'ConsumerSettings.java', createConsumerJaasCases());
}

/** Returns the `group.protocol` fixture for a release. */
export function recordProtocols(release: string): string {
  return record(release, 'ConsumerSettings.java', generateProtocolCases(SEED, COUNT));
}
