import { describe, expect, it } from 'vitest';
import { narrate } from '#core/lab/runs/demo/narrate.ts';
import type {
  DemoObservation,
  ObservedProducer,
  ObservedTransaction,
} from '#core/lab/runs/demo/observation.ts';

const OPEN: ObservedTransaction = { writer: 'A', epoch: 0, status: 'open', firstOffset: 5, lastOffset: 6 };
const FENCED: ObservedTransaction = {
  ...OPEN,
  status: 'aborted',
  endCause: 'fence',
  marker: { offset: 7, epoch: 1 },
};
const TIMED_OUT: ObservedTransaction = { ...FENCED, endCause: 'timeout' };
const COMMITTED: ObservedTransaction = {
  writer: 'B',
  epoch: 2,
  status: 'committed',
  marker: { offset: 10, epoch: 2 },
  endTxnVersion: 4,
};

function producerA(state: ObservedProducer['state'], rest: Partial<ObservedProducer> = {}): ObservedProducer {
  return {
    role: 'A',
    state,
    epoch: 0,
    isRestarted: false,
    isBusy: false,
    wasRejected: false,
    initRetries: 0,
    ...rest,
  };
}

function producerB(state: ObservedProducer['state'], rest: Partial<ObservedProducer> = {}): ObservedProducer {
  return producerA(state, { role: 'B', epoch: 2, ...rest });
}

function observe(
  producers: readonly ObservedProducer[],
  ...transactions: readonly ObservedTransaction[]
): DemoObservation {
  const epochs = [...producers, ...transactions.map(({ marker }) => marker)].map(
    (entry) => entry?.epoch ?? 0,
  );
  const findCause = ({ epoch = Infinity }: ObservedProducer) => {
    if (producers.some((other) => (other.epoch ?? -1) > epoch)) return 'newInstance' as const;
    return Math.max(...epochs) > epoch ? ('timeout' as const) : undefined;
  };
  return {
    topic: 'orders',
    transactionalId: 'order-service-1',
    log: { lastStableOffset: 5, highWatermark: 7 },
    consumerPosition: 5,
    coordinator: producers.length === 0 ? undefined : { producerId: 9, producerEpoch: Math.max(...epochs) },
    isIdTaken: false,
    producers: producers.map((producer) => ({ fencedBy: findCause(producer), ...producer })),
    transactions,
    rejection: undefined,
  };
}

describe('narrate', () => {
  it.each([
    ['ready', 'start A', observe([])],
    ['starting', '', observe([producerA('starting', { epoch: undefined })], OPEN)],
    ['working', '', observe([producerA('running', { isBusy: true })], OPEN)],
    ['completing', '', observe([producerA('dead')], { ...OPEN, status: 'completing' })],
    ['idle', 'open A', observe([producerA('running')])],
    ['open', 'kill A, pause A', observe([producerA('running')], OPEN)],
    ['killed', 'restart A, skipToTimeout A', observe([producerA('dead')], OPEN)],
    ['paused', 'start B, skipToTimeout A', observe([producerA('paused')], OPEN)],
    [
      'paused',
      'restart B, skipToTimeout A',
      observe([producerA('paused'), producerB('dead', { epoch: undefined })], OPEN),
    ],
    ['suspended', 'resume A, kill A', observe([producerA('paused', { isBusy: true })], OPEN)],
    ['suspended', 'resume B, kill B', observe([producerA('paused'), producerB('paused')], FENCED)],
    ['timedOut', 'restart A', observe([producerA('dead')], TIMED_OUT)],
    ['timedOut', 'start B, resume A', observe([producerA('paused')], TIMED_OUT)],
    ['dead', 'restart B', observe([producerA('paused'), producerB('dead')], FENCED)],
    ['restarted', 'commit A', observe([producerA('running', { epoch: 2, isRestarted: true })], FENCED)],
    ['takenOver', 'commit B', observe([producerA('dead'), producerB('running')], FENCED)],
    ['committed', 'resume A', observe([producerA('paused'), producerB('running')], FENCED, COMMITTED)],
    ['recovered', '', observe([producerA('dead'), producerB('running')], FENCED, COMMITTED)],
    ['timedOut', 'start B, send A', observe([producerA('running')], TIMED_OUT)],
    ['zombie', 'send A', observe([producerA('running'), producerB('running')], TIMED_OUT)],
    ['zombie', 'send B', observe([producerA('running', { epoch: 3 }), producerB('running')], FENCED)],
    ['stuck', 'kill A', observe([producerA('running', { exception: 'TimeoutException' })], OPEN)],
    ['topicDeleted', '', { ...observe([producerA('running', { isBusy: true })]), log: undefined }],
    ['idTaken', '', { ...observe([producerA('running')]), isIdTaken: true }],
    ['idExpired', '', { ...observe([producerA('running')]), coordinator: undefined }],
  ])('reports %s and offers [%s]', (situation, actions, observed) => {
    const narration = narrate(observed);
    expect(narration.situation).toBe(situation);
    expect(narration.actions.map(({ kind, producer }) => `${kind} ${producer}`).join(', ')).toBe(actions);
  });

  it.each([
    [undefined, 'killed', []],
    [{ code: null, signal: 'SIGKILL' }, 'exited', ['endedBySignal']],
    [{ code: 1, signal: null }, 'exited', ['endedWithCode']],
  ])('reports the unexpected exit %j as %s', (unexpectedExit, situation, causes) => {
    const producers = [producerA('dead', { unexpectedExit })];
    const sentences = [...causes, 'killAbortsNothing', 'consumerWaits'];
    expect(narrate(observe(producers, OPEN))).toMatchObject({ situation, sentences });
    expect(narrate(observe(producers)).sentences).toEqual([...causes, 'restartToContinue']);
  });

  it.each([
    [4, 2, 'commitKeptEpoch'],
    [5, 3, 'commitRaisedEpoch'],
  ])('describes the EndTxn v%i request that was sent', (endTxnVersion, epoch, messageKey) => {
    const committed = { ...COMMITTED, endTxnVersion, marker: { offset: 10, epoch } };
    const { sentences, values } = narrate(
      observe([producerA('paused'), producerB('running', { epoch })], FENCED, committed),
    );
    expect(sentences.slice(0, 2)).toEqual([messageKey, 'commitMarker']);
    expect(values).toMatchObject({ endTxnVersion, commitEpoch: epoch });
  });

  const restarted = (epoch: number) => producerA('running', { epoch, isRestarted: true });
  const afterCommit = (epoch: number) =>
    observe(
      [producerA('running', { epoch })],
      { ...COMMITTED, epoch: 0, marker: { offset: 4, epoch } },
      { ...OPEN, epoch },
    );
  it.each([
    ['a commit under TV2', afterCommit(1), ['firstCommitRaisedEpoch']],
    ['a commit under TV1', afterCommit(0), []],
    ['a takeover', observe([producerA('paused'), producerB('running')], FENCED), ['takeoverRaisedEpoch']],
    ['a restart', observe([restarted(2)], FENCED), ['takeoverRaisedEpoch']],
    ['a second restart', observe([restarted(3)], FENCED), ['initRaisedEpoch']],
    ['a timeout', observe([producerA('dead')], TIMED_OUT), ['timeoutRaisedEpoch']],
    ['a restart after a timeout', observe([restarted(2)], TIMED_OUT), ['initRaisedEpoch']],
  ])('gives the reason for a rise of the epoch after %s', (_, observed, expected) => {
    const { situation, sentences } = narrate(observed);
    expect(sentences.filter((sentence) => sentence.endsWith('RaisedEpoch'))).toEqual(expected);
    if (situation !== 'open') expect(sentences.slice(0, expected.length)).toEqual(expected);
  });

  it.each([
    ['paused', true],
    ['running', true],
    ['dead', false],
  ] as const)('reports the next write of a timed-out producer that is %s: %s', (state, isReported) => {
    expect(narrate(observe([producerA(state)], TIMED_OUT)).sentences.includes('staleEpoch')).toBe(isReported);
  });

  it('does not attribute a timeout to a later restart', () => {
    const { sentences } = narrate(
      observe([producerA('running', { epoch: 2, isRestarted: true })], TIMED_OUT),
    );
    expect(sentences).toContain('abortedByTimeout');
    expect(sentences).not.toContain('abortedByInit');
  });

  it.each([undefined, 2])(
    'does not report a consumer at position %s as waiting at the LSO',
    (consumerPosition) => {
      expect(narrate({ ...observe([producerA('dead')], OPEN), consumerPosition }).sentences).toEqual([
        'killAbortsNothing',
      ]);
    },
  );

  it.each([
    [1, ['partitionRejection', 'partitionEpochLags']],
    [2, ['partitionRejection']],
  ])(
    "distinguishes the epoch %i that the partition has seen from the coordinator's epoch 2",
    (requiredEpoch, sentences) => {
      const write = { producer: 'A', api: 'Produce', errorCode: 47, epoch: 0 } as const;
      const rejection = { ...write, requiredEpoch, isPartitionEpoch: true };
      const observed = observe([producerA('running'), producerB('running')], FENCED);
      expect(narrate({ ...observed, rejection }).sentences).toEqual(sentences);
    },
  );

  it('reports only the errors that the broker returned', () => {
    const rejection = {
      producer: 'A',
      api: 'AddPartitionsToTxn',
      errorCode: 90,
      epoch: 0,
      requiredEpoch: 2,
    } as const;
    expect(
      narrate({ ...observe([producerA('dead'), producerB('running')], FENCED), rejection }),
    ).toMatchObject({
      situation: 'rejected',
      sentences: ['rejection'],
      values: { rejectedError: 'PRODUCER_FENCED', endTxnCode: undefined },
    });
  });
});
