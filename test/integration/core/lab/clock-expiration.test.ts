import { afterEach, beforeEach, expect, test } from 'vitest';
import { NodeClock } from '#core/platform/node/node-clock.ts';
import { OffsetCommit } from '#core/protocol/messages/08-offset-commit.ts';
import { OffsetFetch } from '#core/protocol/messages/09-offset-fetch.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { AddPartitionsToTxn } from '#core/protocol/messages/24-add-partitions-to-txn.ts';
import { AdvanceableClock } from '../../../support/advanceable-clock.ts';
import type { TestClient } from '../../../support/broker/broker-harness.ts';
import {
  BrokerHarness,
  buildValueBatch,
  createTopic,
  produceTo,
} from '../../../support/broker/broker-harness.ts';

const DAY_MS = 86_400_000;
/** The default of `producer.id.expiration.check.interval.ms`. */
const EXPIRATION_CHECK_INTERVAL_MS = 600_000;
/** Covers the real time that passes during a test. */
const MARGIN_MS = 60_000;

let clock: AdvanceableClock;
let harness: BrokerHarness;
let client: TestClient;
beforeEach(async () => {
  clock = new AdvanceableClock(new NodeClock());
  const config = { 'connections.max.idle.ms': '-1', 'offsets.topic.num.partitions': '2' };
  harness = await BrokerHarness.start({
    clock,
    config: { ...config, 'transaction.state.log.num.partitions': '2' },
  });
  client = await harness.connect();
  await createTopic(client, 't');
});
afterEach(() => harness.end());

async function waitForCoordinator(key: string, keyType: number): Promise<void> {
  for (;;) {
    const { coordinators } = await client.request(FindCoordinator, 4, { keyType, coordinatorKeys: [key] });
    if (coordinators[0]?.errorCode === 0) return;
  }
}

async function initTransactionalProducer(transactionalId: string) {
  await waitForCoordinator(transactionalId, 1);
  return client.request(InitProducerId, 4, {
    transactionalId,
    transactionTimeoutMs: 60_000,
    producerId: -1,
    producerEpoch: -1,
  });
}

function getLog() {
  const found = harness.broker.partitions.log({ topic: 't', partition: 0 });
  if (found === undefined) throw new Error('t-0 is not there');
  return found;
}

test('expires the state of an idle producer after one day', async () => {
  const { producerId, producerEpoch } = await client.request(InitProducerId, 4, {
    transactionalId: null,
    transactionTimeoutMs: 60_000,
    producerId: -1,
    producerEpoch: -1,
  });
  await produceTo(client, 't', buildValueBatch(['x'], { producerId, producerEpoch, baseSequence: 0 }));
  await clock.advance(DAY_MS - MARGIN_MS);
  expect(getLog().activeProducers()).toHaveLength(1);
  await clock.advance(MARGIN_MS + EXPIRATION_CHECK_INTERVAL_MS + MARGIN_MS);
  expect(getLog().activeProducers()).toHaveLength(0);
});

test('aborts an open transaction after its timeout plus one cleanup interval', async () => {
  const { producerId, producerEpoch } = await initTransactionalProducer('tx');
  await client.request(AddPartitionsToTxn, 3, {
    v3AndBelowTransactionalId: 'tx',
    v3AndBelowProducerId: producerId,
    v3AndBelowProducerEpoch: producerEpoch,
    v3AndBelowTopics: [{ name: 't', partitions: [0] }],
  });
  expect(harness.broker.transactions.describe('tx').transaction?.state).toBe('Ongoing');
  await clock.advance(71_000);
  expect(harness.broker.transactions.describe('tx').transaction?.state).toBe('CompleteAbort');
});

test('expires records, committed offsets and the transactional ID within 8 days', async () => {
  await initTransactionalProducer('tx');
  await produceTo(client, 't', buildValueBatch(['x', 'y']));
  await waitForCoordinator('g', 0);
  await client.request(OffsetCommit, 8, {
    groupId: 'g',
    generationIdOrMemberEpoch: -1,
    memberId: '',
    topics: [{ name: 't', partitions: [{ partitionIndex: 0, committedOffset: 1, committedMetadata: null }] }],
  });
  const fetchCommittedOffset = async () => {
    const { groups } = await client.request(OffsetFetch, 8, {
      groups: [{ groupId: 'g', topics: [{ name: 't', partitionIndexes: [0] }] }],
      requireStable: false,
    });
    return groups[0]?.topics[0]?.partitions[0]?.committedOffset;
  };
  expect(await fetchCommittedOffset()).toBe(1);
  expect(getLog().logStartOffset).toBe(0);
  await clock.advance(8 * DAY_MS);
  expect(getLog().logStartOffset).toBe(2);
  expect(await fetchCommittedOffset()).toBe(-1);
  expect(harness.broker.transactions.describe('tx').transaction).toBeUndefined();
});
