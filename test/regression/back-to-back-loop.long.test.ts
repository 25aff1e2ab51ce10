/**
 * Back-to-back transactions may fail only with the retriable CONCURRENT_TRANSACTIONS.
 *
 * @see tulios/kafkajs#430, tulios/kafkajs#1068, IBM/sarama#2859
 */
import { describe, expect, test } from 'vitest';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import type { ClientApiVersions } from '../support/protocol/wire-producer.ts';
import { CLIENT_VERSIONS, WireProducer } from '../support/protocol/wire-producer.ts';

const ROUNDS = 200;

/** Retries a request until it succeeds, and appends each error to `errors`. */
async function retryUntilSuccess(
  harness: ReplayHarness,
  send: () => Promise<number | string>,
  errors: string[],
): Promise<number | string> {
  for (;;) {
    const response = await send();
    if (typeof response === 'number' || response === 'NONE') return response;
    errors.push(response);
    if (errors.length > 10 * ROUNDS) throw new Error(`it never stops: ${response}`);
    await harness.advance(1);
  }
}

/** Runs consume-transform-produce transactions without pausing and returns all errors received. */
async function runTransactions(harness: ReplayHarness, versions: ClientApiVersions): Promise<string[]> {
  const producer = await WireProducer.openAndInit(harness, 'x', versions);
  await producer.findGroupCoordinator('g');
  const errors: string[] = [];
  const isImplicit = versions.end >= 5;
  for (let round = 0; round < ROUNDS; round++) {
    if (!isImplicit) await retryUntilSuccess(harness, () => producer.add('out'), errors);
    await retryUntilSuccess(harness, () => producer.produce('out', [`r${round}`]), errors);
    if (!isImplicit) await retryUntilSuccess(harness, () => producer.addOffsets('g'), errors);
    await retryUntilSuccess(harness, () => producer.commitOffset('g', 'in', round + 1), errors);
    await retryUntilSuccess(harness, () => producer.end(true), errors);
  }
  await harness.advance(20);
  return errors;
}

describe.each([
  ['kafkajs', CLIENT_VERSIONS.kafkajs],
  ['the newest protocol', CLIENT_VERSIONS.tv2],
] as const)('back-to-back transactions with %s', (_name, versions) => {
  test('commit every round exactly once, with no error other than CONCURRENT_TRANSACTIONS', async () => {
    const harness = await ReplayHarness.start({ topics: ['in', 'out'] });
    const errors = await runTransactions(harness, versions);
    expect(errors.filter((error) => error !== 'CONCURRENT_TRANSACTIONS')).toEqual([]);
    const expected = Array.from({ length: ROUNDS }, (_, round) => `${2 * round} r${round}`);
    expect(await harness.readAll('out', 'read_committed')).toEqual(expected);
    const consumer = harness.consumer({ 'group.id': 'g' });
    const [committed] = await harness.settle(consumer.committed([{ topic: 'in', partition: 0 }]));
    expect(committed?.offset).toBe(ROUNDS);
  });
});

test('needs no retries when the markers are written before the next transaction begins', async () => {
  const harness = await ReplayHarness.start({ topics: ['out'] });
  const producer = await WireProducer.openAndInit(harness, 'x');
  for (let round = 0; round < ROUNDS; round++) {
    expect(await producer.add('out')).toBe('NONE');
    expect(await producer.produce('out', [`r${round}`])).toBe(2 * round);
    expect(await producer.end(true)).toBe('NONE');
    await harness.advance(1);
  }
});
