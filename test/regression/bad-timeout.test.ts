/**
 * InitProducerId must reject an invalid transaction.timeout.ms.
 *
 * @see librdkafka's test 0103, `do_test_misuse_txn`; nisshi-io/nisshi compatibility finding 6
 */
import { expect, test } from 'vitest';
import { ERROR_TEXTS } from '#core/protocol/errors.ts';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { CLIENT_VERSIONS, WireProducer } from '../support/protocol/wire-producer.ts';

test.each([
  ['above the broker’s maximum', 900_001],
  ['of zero', 0],
  ['that is negative', -1],
])('rejects a transaction timeout %s without creating the transactional ID', async (_what, ms) => {
  const harness = await ReplayHarness.start();
  for (const versions of [CLIENT_VERSIONS.kafkajs, CLIENT_VERSIONS.platformatic]) {
    const producer = await WireProducer.open(harness, 'x', versions);
    expect(await producer.init(ms)).toBe('INVALID_TRANSACTION_TIMEOUT');
  }
  expect(harness.broker.transactions.describe('x').error).toBe('TRANSACTIONAL_ID_NOT_FOUND');
});

test('accepts timeouts up to and including transaction.max.timeout.ms', async () => {
  const harness = await ReplayHarness.start({ config: { 'transaction.max.timeout.ms': '1000' } });
  const producer = await WireProducer.open(harness, 'x');
  expect(await producer.init(1001)).toBe('INVALID_TRANSACTION_TIMEOUT');
  expect(await producer.init(1000)).toBe('NONE');
});

test('initTransactions() fails fatally with INVALID_TRANSACTION_TIMEOUT', async () => {
  const harness = await ReplayHarness.start();
  const producer = harness.producer({ 'transactional.id': 'x', 'transaction.timeout.ms': '900001' });
  await expect(harness.settle(producer.initTransactions())).rejects.toMatchObject({
    exception: 'KafkaException',
    message: expect.stringContaining(ERROR_TEXTS.INVALID_TRANSACTION_TIMEOUT.description),
  });
  expect(producer.transactionState).toBe('FATAL_ERROR');
});
