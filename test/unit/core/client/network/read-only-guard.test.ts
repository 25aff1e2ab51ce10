import { expect, it } from 'vitest';
import { ReadOnlyGuard } from '#core/client/network/read-only-guard.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { ListTransactions } from '#core/protocol/messages/66-list-transactions.ts';
import { ClientHarness } from '../../../../support/client/client-harness.ts';

const RECORD = { topic: 't', partition: 0, value: 'v' };

it.each<[string, (harness: ClientHarness) => Promise<unknown>]>([
  ['a plain send', (harness) => harness.producer({ acks: '0' }).send(RECORD)],
  ['an idempotent send', (harness) => harness.producer().send(RECORD)],
  ['initTransactions', (harness) => harness.producer({ 'transactional.id': 'id' }).initTransactions()],
  [
    'an offset commit',
    (harness) => harness.consumer({ 'group.id': 'g' }).commitSync([{ ...RECORD, offset: 1 }]),
  ],
])('rejects %s before it reaches the broker', async (_, call) => {
  const harness = new ClientHarness(undefined, { isReadOnly: () => true });
  await expect(harness.settle(call(harness))).rejects.toSatisfy((error) =>
    (error.cause ?? error).message.includes('read-only'),
  );
  expect(harness.broker.calls).toEqual([]);
  expect(harness.broker.requests.filter(({ body }) => body.allowAutoTopicCreation)).toEqual([]);
});

it('allows Metadata only if it cannot create a topic', () => {
  const guard = new ReadOnlyGuard();
  const topics = [{ name: 't' }];
  expect(guard.allows(Metadata, 12, { topics, allowAutoTopicCreation: false })).toBe(true);
  expect(guard.allows(Metadata, 12, { topics })).toBe(false);
  expect(guard.allows(Metadata, 3, { topics, allowAutoTopicCreation: false })).toBe(false);
});

it('allows FindCoordinator only once the internal topic is known to exist', () => {
  const guard = new ReadOnlyGuard();
  guard.observe(ListTransactions, { transactionStates: [] });
  expect(guard.allows(FindCoordinator, 4, { keyType: 1 })).toBe(false);
  guard.observe(ListTransactions, { transactionStates: [{}] });
  expect(guard.allows(FindCoordinator, 4, { keyType: 1 })).toBe(true);
  expect(guard.allows(FindCoordinator, 4, { keyType: 0 })).toBe(false);
});
