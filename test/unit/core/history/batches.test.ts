import { beforeEach, describe, expect, it } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { getFate } from '#core/history/batch.ts';
import { getBrokerOutcome, getCallerOutcome } from '#core/history/request.ts';
import { PRESENT } from '#core/history/timeline.ts';
import { buildSequenceView } from '#core/lab/views/diagrams/sequence/sequence-view.ts';
import { listDuplicates } from '#core/lab/views/write-views.ts';
import { EventScript, ORDERS } from '../../../support/history/events.ts';

let script: EventScript;

beforeEach(() => {
  script = new EventScript();
});

const findAttempt = (offset: number, at = PRESENT) =>
  requireNonNull(script.history.partitions.find(ORDERS)?.findCopy(offset, at)?.attempt, 'an attempt');

/** Returns the duplicates by offset, after checking that the lane and the sequence diagram agree on them. */
function findDuplicates() {
  const marks = listDuplicates(script.history.partitions.find(ORDERS), 0, PRESENT);
  const inLane = Object.fromEntries(
    Object.entries(marks).map(([offset, { confidence }]) => [offset, confidence]),
  );
  const { logs } = buildSequenceView(script.history, { clientIds: [], topics: [] }, { startedAtMs: 0 });
  const cells = logs[0]?.cells.filter(({ duplicate }) => duplicate !== null) ?? [];
  expect(Object.fromEntries(cells.map(({ offset, duplicate }) => [offset, duplicate]))).toEqual(inLane);
  return inLane;
}

/** Appends a batch at offset 0 and loses its response. */
function loseAck(): void {
  const frame = script.produce('a', 100);
  script.append(0, { frame });
  script.respond(frame, { responseSize: -1 });
  script.add('connection.closed', { connection: 1 });
}

function write(value: string, crc: number, connection: number, offset: number): void {
  const frame = script.produce(value, crc, { connection });
  script.append(offset, { frame });
  script.respond(frame);
}

describe('a batch without a PID', () => {
  it('is stored for the broker and indeterminate for its producer after a lost ACK', () => {
    loseAck();
    const { request, batch } = findAttempt(0);
    expect([getBrokerOutcome(request, PRESENT), getCallerOutcome(request, PRESENT)]).toEqual([
      'dropped',
      'indeterminate',
    ]);
    expect(getFate(batch, PRESENT)).toMatchObject({ outcome: 'plain', isAcknowledged: false });
  });

  it('is duplicated by its retry, but only from that position on', () => {
    loseAck();
    const beforeRetry = script.history.last;
    write('a', 100, 2, 1);
    expect(findDuplicates()).toEqual({ 1: 'certain' });
    expect([beforeRetry, PRESENT].map((at) => getFate(findAttempt(1).batch, at).outcome)).toEqual([
      'plain',
      'duplicated',
    ]);
  });

  it('is duplicated by a retry that another record has joined', () => {
    const send = (connection: number, values: readonly string[]) => {
      const records = values.map((value) => ({ key: null, value }));
      const recordCrcs = values.map((value) => value.charCodeAt(0));
      const recordCount = values.length;
      const batch = { ...ORDERS, crc: connection, baseSequence: -1, lastSequence: -1, recordCount };
      const frame = script.produce('', 0, { connection, batches: [{ ...batch, records, recordCrcs }] });
      script.append(connection - 1, { frame, recordCount, lastOffset: connection + recordCount - 2 });
      return frame;
    };
    script.respond(send(1, ['a']), { responseSize: -1 });
    script.add('connection.closed', { connection: 1 });
    script.respond(send(2, ['a', 'b']));
    expect(getFate(findAttempt(0).batch, PRESENT)).toMatchObject({
      outcome: 'duplicated',
      copies: { length: 2 },
    });
  });

  it('is not duplicated if log recovery removed the first copy', () => {
    loseAck();
    script.add('broker.stopped', { clean: false });
    script.add('log.recovered', { ...ORDERS, logEndOffset: 0 });
    write('a', 100, 2, 0);
    expect(findDuplicates()).toEqual({});
    expect(getFate(findAttempt(0).batch, PRESENT)).toMatchObject({ outcome: 'plain', isAcknowledged: true });
  });

  it('is duplicated even if its first attempt was trimmed', () => {
    loseAck();
    script.history.trim(script.history.last);
    write('a', 100, 2, 1);
    expect(findDuplicates()).toEqual({ 1: 'certain' });
  });

  it('is probably duplicated by a second retry after an ACK that was sent but did not arrive', () => {
    write('a', 100, 1, 0);
    script.respond(script.produce('a', 100, { connection: 2 }), { errorCode: 6 });
    write('a', 100, 2, 1);
    expect(findDuplicates()).toEqual({ 1: 'likely' });
  });

  it('is not duplicated by equal bytes from a client.id whose programs cannot be told apart', () => {
    const frames = [1, 2].map((connection) => script.produce('a', 100, { clientId: '@app', connection }));
    for (const [offset, frame] of frames.entries()) script.append(offset, { frame });
    expect(listDuplicates(script.history.partitions.find(ORDERS), 0, PRESENT)).toEqual({});
  });

  it('is lost if log recovery removed it after its ACK', () => {
    write('a', 100, 1, 0);
    const { batch } = findAttempt(0);
    script.add('log.recovered', { ...ORDERS, logEndOffset: 0 });
    expect(getFate(batch, PRESENT)).toEqual({ outcome: 'lost', isAcknowledged: true, copies: [] });
  });

  it('has an unknown fate if log recovery finds records whose write had failed', () => {
    write('a', 100, 1, 0);
    const frame = script.produce('b', 200);
    const { batch } = requireNonNull(script.history.requests.findOpen(frame)?.attempts[0], 'an attempt');
    script.respond(frame, { errorCode: 56 });
    const positions = [1, 2].map((logEndOffset) => script.add('log.recovered', { ...ORDERS, logEndOffset }));
    expect(positions.map((at) => getFate(batch, at).outcome)).toEqual(['absent', 'unknown']);
  });

  it('keeps its sender when another broker stops', () => {
    const frame = script.produce('a', 100, { nodeId: 1 });
    script.add('broker.stopped', { clean: true }, 3);
    script.append(0, { frame });
    expect(findAttempt(0).request.processId).toBe('A');
  });

  // Only a real socket retains queued requests after its client has closed it.
  it.each([
    ['REQUEST_TIMED_OUT', { 2: 'certain' }],
    [undefined, { 2: 'likely' }],
  ])('is classified when it repeats behind a held request, after the error %s', (error, expected) => {
    script.add('process.started', { process: 'A', clientId: 'A' });
    const held = script.produce('a', 100);
    script.append(0, { frame: held });
    script.add('fault.applied', {
      rule: { match: {}, action: { kind: 'hold' } },
      frame: held,
      action: 'hold',
      phase: 'response',
    });
    if (error)
      script.add('producer.requestFailed', { clientId: 'A', api: 'Produce', correlationId: held, error });
    write('b', 200, 2, 1);
    script.respond(held);
    write('b', 200, 1, 2);
    // A new batch with the same records is not a retry.
    write('b', 300, 2, 3);
    expect(findDuplicates()).toEqual(expected);
  });
});

describe('a batch with a PID', () => {
  it('is probably duplicated when it is sent under a new epoch after an ACK that did not arrive', () => {
    for (const producerEpoch of [0, 1]) {
      const frame = script.produce('a', producerEpoch, {
        connection: producerEpoch,
        producerId: 4,
        producerEpoch,
      });
      script.append(producerEpoch, { frame });
      script.respond(frame);
    }
    expect(findDuplicates()).toEqual({ 1: 'likely' });
  });
});

describe('a gap', () => {
  it('makes the fate of a lost request unknown, because its retry may not have been recorded', () => {
    const frame = script.produce('a', 100);
    const { batch } = requireNonNull(script.history.requests.findOpen(frame)?.attempts[0], 'an attempt');
    const rule = { match: {}, action: { kind: 'loseRequest' }, when: { kind: 'once' } } as const;
    script.add('fault.applied', { frame, rule, action: 'loseRequest', phase: 'request' });
    const before = script.respond(frame, { responseSize: -1 });
    const summary = { fromMs: 0, produceRequests: 9, fetchRequests: 0, topics: ['orders'] };
    const afterOther = script.add('recording.skipped', { ...summary, clientId: 'B' });
    script.add('recording.skipped', { ...summary, clientId: 'A' });

    const positions = [before, afterOther, PRESENT];
    expect(positions.map((at) => getFate(batch, at).outcome)).toEqual(['absent', 'absent', 'unknown']);
    const draw = (at: number) =>
      buildSequenceView(script.history, { clientIds: ['A'], topics: [], at }, { startedAtMs: 0 });
    expect(positions.map((at) => draw(at).logs[0]?.outcome?.kind)).toEqual(['lost', 'lost', undefined]);
  });
});

it('keeps a transactional batch open at the positions before its marker', () => {
  const producer = { producerId: 1000, producerEpoch: 0, isTransactional: true };
  const beforeMarker = script.append(0, { ...producer, frame: script.produce('a', 100) });
  script.append(1, { ...producer, marker: 'ABORT' });
  expect([beforeMarker, PRESENT].map((at) => getFate(findAttempt(0).batch, at).outcome)).toEqual([
    'open',
    'aborted',
  ]);
});
