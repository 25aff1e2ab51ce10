import { beforeEach, describe, expect, it } from 'vitest';
import { EventBus } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import { EpochHistory } from '#core/lab/history/epoch-history.ts';
import { SimClock } from '../../../../support/fakes/sim-clock.ts';

let bus: EventBus;
let history: EpochHistory;

beforeEach(() => {
  bus = new EventBus(new SimClock(1_000));
  history = new EpochHistory(bus, (clientId) => clientId?.slice(-1) ?? null);
});

function publishStateChange(data: Partial<EventPayload<'txn.stateChanged'>>): void {
  bus.publish('txn.stateChanged', {
    transactionalId: 'tx',
    producerId: 1000,
    producerEpoch: 0,
    from: 'Empty',
    to: 'Empty',
    cause: 'initProducerId',
    timeoutMs: 60_000,
    startedAtMs: -1,
    partitions: [],
    logPartition: 0,
    logOffset: 0,
    ...data,
  });
}

function publishExchange(clientId: string, api: string): void {
  bus.publish('frame.exchanged', {
    frame: 1,
    connection: 1,
    clientId,
    apiKey: 0,
    api,
    version: 1,
    correlationId: 1,
    requestSize: 1,
    responseSize: 1,
    receivedAtMs: 1,
    tookMs: 1,
    errorCode: 0,
    partitionErrors: [],
    transactionalId: 'tx',
    producerId: 1000,
    producerEpoch: 0,
    partitions: [],
  });
}

describe('the epoch history', () => {
  it('has an entry for each epoch, with its cause and the process whose request bumped it', () => {
    publishStateChange({ producerEpoch: 0 });
    publishExchange('service-A', 'InitProducerId');
    publishStateChange({ producerEpoch: 0, from: 'Empty', to: 'Ongoing', cause: 'addPartitions' });
    publishStateChange({ producerEpoch: 1, from: 'Ongoing', to: 'PrepareCommit', cause: 'endTxn' });
    publishStateChange({
      producerEpoch: 1,
      from: 'PrepareCommit',
      to: 'CompleteCommit',
      cause: 'markersWritten',
    });
    publishExchange('service-A', 'EndTxn');
    publishStateChange({ producerEpoch: 2, from: 'Ongoing', to: 'PrepareAbort', cause: 'fence' });
    publishExchange('service-B', 'InitProducerId');
    publishStateChange({ producerEpoch: 3, cause: 'initProducerId' });
    publishExchange('service-B', 'InitProducerId');
    publishStateChange({ producerEpoch: 4, to: 'PrepareAbort', cause: 'timeout' });
    publishExchange('service-C', 'EndTxn');
    const entries = history.list('tx').map(({ epoch, cause, process }) => `${epoch} ${cause} ${process}`);
    expect(entries).toEqual([
      '0 initTransactions A',
      '1 endTxnCommit A',
      '2 fence B',
      '3 initTransactions B',
      '4 timeout null',
    ]);
  });

  it('continues at epoch 0 of a new producer ID after epoch exhaustion', () => {
    publishStateChange({ producerEpoch: 32_766, cause: 'loaded' });
    publishStateChange({ producerId: 1001, producerEpoch: 0, cause: 'initProducerId' });
    expect(history.list('tx').map(({ producerId, epoch, cause }) => [producerId, epoch, cause])).toEqual([
      [1000, 32_766, 'unknown'],
      [1001, 0, 'producerIdRotated'],
    ]);
  });

  it('is empty for an unknown transactional ID', () => {
    expect(history.list('other')).toEqual([]);
  });
});
