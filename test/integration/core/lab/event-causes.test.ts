import { expect, test } from 'vitest';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { SequenceLab } from '../../../support/lab/sequence-lab.ts';

/** Lists the coordinator's events, each with the API of the request that it names as its cause. */
function listCauses(events: readonly AnyEvent[]): readonly string[] {
  const requests = events.filter((event) => event.type === 'frame.received');
  const findApi = (frame: number | undefined): string | undefined =>
    frame === undefined ? 'none' : requests.find(({ data }) => data.frame === frame)?.data.api;
  return events.flatMap(({ type, data }) => {
    if (type === 'txn.stateChanged') return `${data.to} by ${findApi(data.frame)}`;
    return type === 'txn.refused' && data.api === 'EndTxn' ? `rejected ${findApi(data.frame)}` : [];
  });
}

test.each([
  [1, 1],
  [2, 1],
  [1, 3],
  [2, 3],
] as const)(
  'state changes name their request (transaction.version %i, %i brokers)',
  async (version, brokerCount) => {
    const driver = await SequenceLab.start(version, 1, brokerCount);
    const first = await driver.startProducer({ transactionalId: 'pay' });
    await driver.run(first, 'begin');
    await driver.send(first, 'A');
    await driver.run(first, 'commit');
    // Arrives while the markers are being written, so the broker or the client retries adding the partition.
    await driver.run(first, 'begin');
    await driver.send(first, 'B');
    await driver.startProducer({ transactionalId: 'pay' });
    await expect(driver.run(first, 'commit')).rejects.toThrow();

    const adders =
      version === 1 ? 'AddPartitionsToTxn' : brokerCount === 1 ? 'Produce' : '(Produce|AddPartitionsToTxn)';
    const opened = expect.stringMatching(`^Ongoing by ${adders}$`);
    expect(listCauses(driver.sim.lab.journal.since(0))).toEqual([
      'Empty by InitProducerId',
      opened,
      'PrepareCommit by EndTxn',
      'CompleteCommit by none',
      opened,
      'PrepareAbort by InitProducerId',
      'CompleteAbort by none',
      'Empty by InitProducerId',
      'rejected EndTxn',
    ]);
  },
);

test('a failed request has the correlation ID with which it arrived', async () => {
  const driver = await SequenceLab.start();
  const producer = await driver.startProducer({});
  await driver.addFault('Produce', { kind: 'loseResponse' });
  await driver.send(producer, 'A');

  const events = driver.sim.lab.journal.since(0);
  const arrival = events
    .filter((event) => event.type === 'frame.received')
    .find(({ data }) => data.api === 'Produce');
  const failure = events.find((event) => event.type === 'producer.requestFailed');
  expect(arrival?.data.correlationId).toBeGreaterThan(0);
  expect(failure?.data.correlationId).toBe(arrival?.data.correlationId);
});
