import { beforeEach, describe, expect, it } from 'vitest';
import { PRESENT } from '#core/history/timeline.ts';
import { getTransactionStatus } from '#core/history/transaction.ts';
import { findLastMarker } from '#core/lab/views/transaction-views.ts';
import { EventScript, ORDERS } from '../../../support/history/events.ts';

const PRODUCER_ID = 1000;
let script: EventScript;

beforeEach(() => {
  script = new EventScript();
});

function report(processId: string, producerEpoch: number): void {
  script.add('process.belief', {
    process: processId,
    producerId: PRODUCER_ID,
    producerEpoch,
    state: 'READY',
  });
}

function append(
  partition: number,
  offset: number,
  marker: '' | 'COMMIT' | 'ABORT' = '',
  topic = 'orders',
): void {
  script.append(offset, { topic, partition, marker, producerId: PRODUCER_ID, isTransactional: true });
}

/** Runs a transaction from its first state change to its last. `writeMarkers` runs after the decision. */
function transact(
  processId: string,
  epoch: number,
  end: [string, string],
  write: () => void,
  writeMarkers: () => void,
): void {
  report(processId, epoch);
  script.changeState('Ongoing', epoch, 'addPartitions');
  write();
  script.changeState(`Prepare${end[0]}`, epoch + 1, end[1]);
  writeMarkers();
  script.changeState(`Complete${end[0]}`, epoch + 1, 'markersWritten');
}

describe('the epochs of a transactional ID', () => {
  it('have their causes and the processes that bumped them', () => {
    const request = (clientId: string, api: string, ...change: [string, number, string]) => {
      const frame = script.receive(api, { clientId, transactionalId: 'tx' });
      script.changeState(...change, { frame });
      script.respond(frame);
    };
    request('A', 'InitProducerId', 'Empty', 0, 'initProducerId');
    request('A', 'AddPartitionsToTxn', 'Ongoing', 0, 'addPartitions');
    request('A', 'EndTxn', 'PrepareCommit', 1, 'endTxn');
    const beforeFencing = script.changeState('CompleteCommit', 1, 'markersWritten');
    request('B', 'InitProducerId', 'PrepareAbort', 2, 'fence');
    request('B', 'InitProducerId', 'Empty', 3, 'initProducerId');
    script.changeState('PrepareAbort', 4, 'timeout');
    script.respond(script.receive('EndTxn', { clientId: 'C', transactionalId: 'tx' }));
    const { epochs } = script.history;
    expect(epochs.list('tx').map(({ epoch, cause, processId }) => `${epoch} ${cause} ${processId}`)).toEqual([
      '0 initTransactions A',
      '1 endTxnCommit A',
      '2 fence B',
      '3 initTransactions B',
      '4 timeout null',
    ]);
    expect(epochs.findFencing(PRODUCER_ID, 1)).toEqual({ cause: 'newInstance', fenced: 'A', by: 'B' });
    expect([
      epochs.list('tx', beforeFencing).length,
      epochs.findFencing(PRODUCER_ID, 1, beforeFencing),
    ]).toEqual([2, undefined]);
  });

  it.each([
    { sentEpoch: -1, isNewInstance: true },
    { sentEpoch: 4, isNewInstance: false },
  ])('tell a new instance from a renewal without the earlier holder: %o', ({ sentEpoch, isNewInstance }) => {
    script.changeState('Empty', 4, 'loaded');
    const request = { clientId: 'A', transactionalId: 'tx', producerEpoch: sentEpoch };
    script.changeState('Empty', 5, 'initProducerId', { frame: script.receive('InitProducerId', request) });
    expect(script.history.epochs.list('tx').at(-1)).toMatchObject({ processId: 'A', isNewInstance });
  });

  it('record no fencing when a renewal rotates the producer ID', () => {
    const receive = (producerEpoch: number) =>
      script.receive('InitProducerId', { clientId: 'A', transactionalId: 'tx', producerEpoch });
    script.changeState('Empty', 32_766, 'initProducerId', { frame: receive(-1) });
    script.changeState('Empty', 0, 'initProducerId', { frame: receive(32_766), producerId: 1001 });
    expect(script.history.epochs.findFencing(PRODUCER_ID, 32_766)).toBeUndefined();
  });

  it('continue at epoch 0 of a new producer ID after epoch exhaustion', () => {
    script.changeState('Empty', 32_766, 'loaded');
    script.changeState('Empty', 0, 'initProducerId', { producerId: 1001 });
    expect(
      script.history.epochs.list('tx').map(({ producerId, epoch, cause }) => [producerId, epoch, cause]),
    ).toEqual([
      [1000, 32_766, 'unknown'],
      [1001, 0, 'producerIdRotated'],
    ]);
  });

  it('belong to their first user, after any number of transactions', () => {
    for (let epoch = 0; epoch < 5_000; epoch++) report('A', epoch);
    report('A', 5_001);
    report('B', 5_002);
    report('B', 7);
    const owners = [0, 7, 4_999, 5_000, 5_001, 5_002].map((epoch) =>
      script.history.producerIds.findOwner(PRODUCER_ID, epoch),
    );
    expect(owners).toEqual(['A', 'A', 'A', null, 'A', 'B']);
  });
});

describe('a transaction', () => {
  const findMarker = (processId: string) => findLastMarker(script.history, 'tx', processId, PRESENT);

  it('has the status that it had at each position', () => {
    const positions = [
      script.changeState('Ongoing', 0, 'addPartitions'),
      script.changeState('PrepareAbort', 1, 'timeout'),
      script.changeState('CompleteAbort', 1, 'markersWritten'),
    ];
    const statuses = positions.map((at) =>
      script.history.transactions.list('tx', at).map((each) => getTransactionStatus(each, at)),
    );
    expect(statuses).toEqual([['open'], ['completing'], ['aborted']]);
  });

  it.each([true, false])(
    'follows the new coordinator, not one that was replaced (decided before the load: %s)',
    (isBefore) => {
      script.changeState('Ongoing', 0, 'addPartitions');
      if (isBefore) script.changeState('PrepareCommit', 0, 'endTxn');
      script.changeState('Ongoing', 0, 'loaded');
      if (!isBefore) script.changeState('PrepareCommit', 0, 'endTxn');
      script.changeState('PrepareAbort', 1, 'fence');
      script.changeState('CompleteAbort', 1, 'markersWritten');
      expect(script.history.transactions.list('tx')).toMatchObject([
        { decision: { isCommit: false, cause: 'fence' } },
      ]);
    },
  );

  it('is represented by the marker in its lowest partition, regardless of write order', () => {
    const write = (marker?: 'COMMIT') => () => {
      for (const partition of [1, 0]) append(partition, marker ? 1 : 0, marker);
    };
    transact('A', 0, ['Commit', 'endTxn'], write(), write('COMMIT'));
    expect(findMarker('A')).toEqual({ ...ORDERS, type: 'COMMIT', cause: 'commit', offset: 1 });
    transact(
      'A',
      1,
      ['Abort', 'endTxn'],
      () => append(1, 2),
      () => append(1, 3, 'ABORT'),
    );
    expect(findMarker('A')).toMatchObject({ type: 'ABORT', cause: 'abort', partition: 1, offset: 3 });
  });

  it('ends with an ABORT marker for a fenced producer and a COMMIT marker for its successor', () => {
    transact(
      'A',
      1,
      ['Abort', 'fence'],
      () => append(0, 0),
      () => append(0, 1, 'ABORT'),
    );
    transact(
      'B',
      3,
      ['Commit', 'endTxn'],
      () => append(0, 2),
      () => append(0, 3, 'COMMIT'),
    );
    expect(['A', 'B'].map(findMarker)).toMatchObject([
      { type: 'ABORT', cause: 'fence', offset: 1 },
      { type: 'COMMIT', offset: 3 },
    ]);
  });

  it('was ended by an administrator if its marker has no decision', () => {
    report('A', 0);
    script.changeState('Ongoing', 0, 'addPartitions');
    append(0, 0);
    append(0, 1, 'ABORT');
    expect(findMarker('A')?.cause).toBe('admin');
  });

  it('has no marker to show once its topic is deleted', () => {
    transact(
      'A',
      0,
      ['Commit', 'endTxn'],
      () => append(0, 0),
      () => append(0, 1, 'COMMIT'),
    );
    script.add('topic.deleted', { topic: 'orders' });
    expect(findMarker('A')).toBeNull();
  });
});
