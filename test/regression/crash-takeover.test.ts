/**
 * A new producer must be able to take over a transactional.id after a crash during a transaction.
 *
 * @see tulios/kafkajs#296, kafkajs's `concurrentTransaction` spec
 */
import { describe, expect, test } from 'vitest';
import type { TransactionVersion } from '#core/broker/settings/finalized-features.ts';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { CLIENT_VERSIONS, WireProducer } from '../support/protocol/wire-producer.ts';

describe.each<TransactionVersion>([1, 2])('transaction version %i', (transactionVersion) => {
  test('a new instance gets CONCURRENT_TRANSACTIONS once, then an epoch two higher', async () => {
    const harness = await ReplayHarness.start({ transactionVersion, topics: ['t'] });
    const crashed = await WireProducer.openAndInit(harness, 'x');
    await crashed.add('t');
    await crashed.produce('t', ['lost']);

    const successor = await WireProducer.open(harness, 'x');
    expect(await successor.init()).toBe('CONCURRENT_TRANSACTIONS');
    await harness.advance(10);
    expect(await successor.init()).toBe('NONE');
    expect(successor.producerId).toBe(crashed.producerId);
    expect(successor.producerEpoch).toBe(crashed.producerEpoch + 2);
    await successor.add('t');
    await successor.produce('t', ['kept']);
    expect(await successor.end(true)).toBe('NONE');
    await harness.advance(10);

    const { producerEpoch: epoch } = crashed;
    const [fence, next] = [epoch + 1, epoch + 2];
    expect(harness.formatLog('t')).toEqual([
      `0 e${epoch} s0`,
      `1 ABORT e${fence}`,
      `2 e${next} s0`,
      // EndTxn before v5 does not bump the epoch, whatever the cluster's transaction version.
      `3 COMMIT e${next}`,
    ]);
    expect(await harness.readAll('t', 'read_committed')).toEqual(['2 kept']);
    expect(await harness.readAll('t', 'read_uncommitted')).toEqual(['0 lost', '2 kept']);
  });

  test('rejects a zombie producer with INVALID_PRODUCER_EPOCH or PRODUCER_FENCED, depending on API and version', async () => {
    const harness = await ReplayHarness.start({ transactionVersion, topics: ['t'] });
    const zombies = [];
    for (const [name, versions] of [
      ['old', CLIENT_VERSIONS.kafkajs],
      ['newer', CLIENT_VERSIONS.platformatic],
    ] as const) {
      const zombie = await WireProducer.openAndInit(harness, name, versions);
      await zombie.add('t');
      await zombie.produce('t', ['lost']);
      const successor = await WireProducer.open(harness, name, versions);
      await successor.init();
      await harness.advance(10);
      await successor.init();
      zombies.push(zombie);
    }
    const before = harness.formatLog('t');
    const [old, newer] = zombies;
    expect(await old?.produce('t', ['more'])).toBe('INVALID_PRODUCER_EPOCH');
    expect(await old?.add('t')).toBe('INVALID_PRODUCER_EPOCH');
    expect(await old?.end(true)).toBe('INVALID_PRODUCER_EPOCH');
    expect(await newer?.produce('t', ['more'])).toBe('INVALID_PRODUCER_EPOCH');
    expect(await newer?.add('t')).toBe('PRODUCER_FENCED');
    expect(await newer?.end(true)).toBe('PRODUCER_FENCED');
    expect(harness.formatLog('t')).toEqual(before);
  });
});
