/** Runs every lesson with every option of its control, on simulated time. */

import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { assert } from '#core/base/assert.ts';
import { formatMessage } from '#core/base/format-message.ts';
import { LESSONS } from '#core/course/lessons/all-lessons.ts';
import { transactionProtocol } from '#core/course/lessons/lesson-exports.ts';
import type { Entry } from '#core/history/entry.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { LessonId } from '#core/lab-api/course-outline.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { isNarrated, listPages } from '#core/lab-api/texts/lesson-pages.ts';
import type { LessonRunView, LessonView } from '#core/lab-api/views/lesson-views.ts';
import type { SystemView } from '#core/lab-api/views/system-views.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';

const OUTCOMES: Record<LessonId, Record<string, string | RegExp>> = {
  'partitions-and-offsets': {
    '1': 'm5 is in partition 0, at offset 4.',
    '2': 'm5 is in partition 0, at offset 2.',
    '3': 'm5 is in partition 1, at offset 1.',
  },
  'record-keys': {
    customer: "alice's three orders are in one partition, so their order is kept.",
    order: "alice's three orders are in 2 partitions, so consumers can receive them out of order.",
  },
  'keyless-records': {
    roundRobin: 'The five records are in 3 batches (2 + 2 + 1).',
    sticky: 'The five records are in one batch.',
  },
  'batch-size': {
    '1024': 'The broker stored the five records in 5 batches (1 + 1 + 1 + 1 + 1).',
    '16384': 'The broker stored the five records in 3 batches (3 + 1 + 1).',
    '65536': 'The broker stored the five records in one batch.',
  },
  'linger-time': {
    '0': 'The first record waited 0 ms, and the three records needed 3 batches.',
    '5': 'The first record waited 5 ms, and the three records needed 3 batches.',
    '500': 'The first record waited 500 ms, and the three records needed one batch.',
    '2000': 'The first record waited 2,000 ms, and the three records needed one batch.',
  },
  'full-buffer': {
    '49152': '3 records are in the buffer, and the next send() is blocked.',
    '65536': 'All four records are in the buffer, and send() did not block.',
    '33554432': 'All four records are in the buffer, and send() did not block.',
  },
  'lost-records': {
    'acks=0': 'The log holds m1, m3. For m2, send() reported success.',
    'retries=0': 'The log holds m1, m3. For m2, send() reported an error.',
    'retries=3': 'The log holds m1, m2, m3. For m2, send() reported success.',
  },
  duplicates: {
    ack: 'The producer sent 2 requests, and the order is stored twice.',
    request: 'The producer sent 2 requests, and the order is stored once.',
  },
  idempotence: {
    true: 'The order is stored once, and send() returned offset 2.',
    false: 'The order is stored twice, and send() returned offset 3.',
  },
  ordering: {
    true: 'The batches are stored in the order B0, B1, B2.',
    false: 'The batches are stored in the order B0, B2, B1.',
  },
  'idempotence-settings': {
    default: 'The producer started, and the order is stored once.',
    implicit: 'The producer started, and the order is stored twice.',
    explicit:
      'nothing was sent. ConfigException: Must set acks to all in order to use the idempotent producer.',
  },
  'producer-restart': {
    process: 'The order is stored 2 times, under PIDs 0 and 1.',
    connection: 'The order is stored once, under PID 0.',
  },
  'atomic-writes': {
    abort: '2 records are stored, and the read_committed consumer received neither.',
    commit: '2 records are stored, and the read_committed consumer received both.',
  },
  'transaction-protocol': {
    TV1: 'The producer sent one AddPartitionsToTxn request, and the epoch after the commit is 0.',
    TV2: 'The producer sent no AddPartitionsToTxn request, and the epoch after the commit is 1.',
  },
  'read-committed': {
    commit: 'The read_committed consumer received a-1, b-1.',
    abort: 'The read_committed consumer received b-1.',
    open: 'The read_committed consumer received nothing.',
  },
  'exactly-once': {
    on: 'The read_committed consumer received invoices for o-1, o-2.',
    off: 'The read_committed consumer received invoices for o-1, o-2, o-2.',
  },
  'crashed-producer': {
    shop: "A's transaction was aborted, and the read_committed consumer received o-2.",
    'shop-2': "A's transaction is still open, and the read_committed consumer received nothing.",
  },
  'zombie-producer': {
    shop: 'A failed with PRODUCER_FENCED. The read_committed consumer received o-1, o-2.',
    'shop-2': 'A committed its transaction. The read_committed consumer received o-1, o-1, o-2, o-2.',
  },
  'consumer-groups': {
    long: "Both A and B received o-3, and A's commit was rejected with CommitFailedException.",
    short: "Only A received o-3, and A's commit was accepted.",
  },
  'slow-listener': {
    none: 'o-2 has 2 invoices, and the committed offset is 1.',
    limit: 'o-2 has one invoice, and the committed offset is 2.',
    thread: 'o-2 has no invoice, and the committed offset is 2.',
  },
  'failing-record': {
    skip: 'The invoices are for o-1, o-3. The committed offset is 3.',
    block: 'The invoices are for o-1. The committed offset is 1.',
    deadLetter: 'The invoices are for o-1, o-3. The committed offset is 3, and orders-dlt holds o-2.',
  },
  'transaction-timeout': {
    offsets: 'The call failed with ProducerFencedException. The abort failed too',
    commit: 'The call failed with InvalidTxnStateException. The abort failed too',
    send: 'The call failed with InvalidProducerEpochException. The abort succeeded',
  },
  'kafka-and-database': {
    none: 'The topic holds 2 records, and the saved order has one invoice.',
    outbox: 'The topic holds no record, and the saved order has no invoice.',
    unique: 'The topic holds 2 records, and the saved order has 2 invoices.',
  },
  'complete-program': {
    none: 'are for o-1, o-2, o-3, o-4, o-5.',
    isolation: 'are for o-0, o-1, o-2, o-3, o-4, o-5.',
    rewind: 'are for o-1, o-3, o-4, o-5.',
    metadata: 'are for o-1, o-2, o-3, o-4, o-5, o-5.',
  },
  'segments-and-indexes': {
    2048: 'has 3 entries, so the broker skips one batch',
    4096: 'has 2 entries, so the broker skips 2 batches',
    16384: 'has no entries, so the broker skips 5 batches',
  },
  'batch-bytes': {
    crash: 'one batch was in no snapshot. o-4 is stored once.',
    clean: 'a snapshot covered every batch. o-4 is stored once.',
    deleted: '5 batches were in no snapshot. o-4 is stored once.',
  },
  'transaction-index': {
    abort: 'has a .txnindex, and a read_committed consumer returns o-1, o-5.',
    commit: 'has no .txnindex, and a read_committed consumer returns o-1, o-2, o-3, o-4, o-5.',
  },
  'log-cleanup': {
    idle: 'alice has 2 balances.',
    rolled: 'alice has only her latest balance.',
  },
  'leader-failure': {
    '1': 'For m2, send() reported success. The log holds m1, m3.',
    all: 'For m2, send() reported success. The log holds m1, m2, m3.',
  },
  'min-insync-replicas': {
    '1': 'The leader holds m1, m2, m3. Record m3 was acknowledged with a single copy.',
    '2': 'The leader holds m1, m2. Record m3 was rejected.',
    '3': 'The leader holds m1. m2 and m3 were rejected: one failure stopped all writes.',
  },
  'adding-partitions': {
    4: /759 change/,
    5: /moves from .* 794 change/,
    6: /(4[5-9]|5[0-4])\d change/,
    12: /7\d\d change/,
  },
  compression: {
    none: /of 11,892 bytes/,
    gzip: /of 1,\d+ bytes/,
    snappy: /of 3,\d+ bytes/,
    lz4: /of 3,\d+ bytes/,
    zstd: /of 1,\d+ bytes/,
  },
};

const VERDICTS: Partial<Record<LessonId, Record<string, string>>> = {
  'record-keys': { customer: 'correct', order: 'split' },
  'adding-partitions': { 4: 'moved', 5: 'moved', 6: 'moved', 12: 'moved' },
  'lost-records': { 'acks=0': 'lost', 'retries=0': 'lost', 'retries=3': 'correct' },
  'producer-restart': { process: 'duplicated', connection: 'correct' },
  'atomic-writes': { abort: 'correct', commit: 'correct' },
  'read-committed': { commit: 'correct', abort: 'correct', open: 'blocked' },
  'consumer-groups': { long: 'repeated', short: 'correct' },
  'slow-listener': { none: 'duplicate', limit: 'correct', thread: 'missing' },
  'exactly-once': { on: 'correct', off: 'duplicate' },
  'transaction-timeout': { offsets: 'fatal', commit: 'fatal', send: 'correct' },
  'kafka-and-database': { none: 'correct', outbox: 'missing', unique: 'duplicate' },
  'failing-record': { skip: 'lost', block: 'blocked', deadLetter: 'correct' },
  'complete-program': { none: 'correct', isolation: 'unexpected', rewind: 'missing', metadata: 'duplicate' },
  'crashed-producer': { shop: 'correct', 'shop-2': 'blocked' },
  'zombie-producer': { shop: 'correct', 'shop-2': 'duplicated' },
  'leader-failure': { 1: 'lost', all: 'correct' },
  'min-insync-replicas': { 1: 'singleCopy', 2: 'correct', 3: 'unavailable' },
};

test.each(LESSONS)('$id states what happened with each option', async (lesson) => {
  const sim = await SimLab.start();
  const calls = createLabHandlers(sim.lab);
  expect(Object.keys(OUTCOMES[lesson.id])).toEqual(lesson.control.options);
  for (const [choice, outcome] of Object.entries(OUTCOMES[lesson.id])) {
    const run = await sim.runLesson(lesson.id, choice);
    const { source, values, verdict } = run;
    const steps = run.steps.filter(({ id }) => id !== 'experiment');
    expect(formatMessage(lesson.text.en.outcome, values)).toMatch(outcome);
    expect(formatMessage(lesson.text.ko.outcome, values)).not.toMatch(/[{}]/);
    expect(verdict).toBe(VERDICTS[lesson.id]?.[choice] ?? null);
    for (const { verdicts } of verdict === null ? [] : [lesson.text.en, lesson.text.ko])
      expect(formatMessage(verdicts?.[verdict ?? ''] ?? '', values)).toMatch(/^[^{}]+$/);
    if (isNarrated(lesson, choice)) {
      expect(steps.map(({ id }) => id).filter((id) => id !== 'prediction')).toEqual([
        'intro',
        ...Object.keys(lesson.text.en.steps),
      ]);
      expect(steps.filter(({ seq }, i) => seq <= (steps[i - 1]?.seq ?? 0))).toEqual([]);
      await expectActionsToMatch(sim, lesson, run);
    }
    const story = await calls['story.read']({ source });
    expect(story).toMatchObject({ subject: 'lesson', isPartial: false });
    for (const { seq, narration, figure } of story?.steps ?? []) {
      expect(JSON.stringify(narration)).not.toMatch(/\{\w+\}|NaN/);
      expect(JSON.stringify(await calls['story.scene']({ source, at: seq, figure }))).not.toMatch(
        /"view":(null|\[\])/,
      );
    }
  }
});

// The results for a held request are those of the Java client on Apache Kafka 4.3.1.
test.each(['TV1', 'TV2'])('a kill under %s commits if EndTxn has been sent', async (choice) => {
  const sim = await SimLab.start();
  const results = [];
  const batchEpochs = [];
  for (const killPoint of transactionProtocol.killPoints?.steps ?? []) {
    const run = await sim.runLesson('transaction-protocol', choice, killPoint);
    const { headline, body } = listPages(transactionProtocol, run)[1]?.text.en ?? {};
    results.push(
      `${transactionProtocol.text.en.kill?.options[Number(run.values['answer'])]}: ${headline}. ${body}`,
    );
    const [lane] = (
      await createLabHandlers(sim.lab)['lanes.list']({
        source: run.source,
        topics: ['orders'],
        recordsMax: 9,
      })
    ).value;
    batchEpochs.push(lane?.batches.map(({ producerEpoch }) => producerEpoch).join(' '));
    await expectActionsToMatch(sim, transactionProtocol, run);
    const [before, killed] = run.steps.slice(-3);
    expect(findNextEntry(sim, run, before?.seq ?? 0, killed?.seq)).toMatchObject({ change: 'killed' });
  }
  expect(batchEpochs).toEqual(['0 1', '0 1', ...Array(2).fill(choice === 'TV1' ? '0 0' : '0 1')]);
  expect(results).toEqual(
    [
      /^It is aborted: o-1 is aborted.*still Ongoing/,
      /^It is aborted: o-1 is aborted.*still Ongoing/,
      /^It is committed: o-1 is committed.*The EndTxn reached/,
      /^It is committed: o-1 is committed.*PrepareCommit was already/,
    ].map((pattern) => expect.stringMatching(pattern)),
  );
});

/** Checks that a page of a system view has a button if, and only if, that action is the next event. */
async function expectActionsToMatch(sim: SimLab, lesson: LessonView, run: LessonRunView): Promise<void> {
  const pages = listPages(lesson, run).filter(({ figure }) => figure.script && figure.panels.length > 0);
  const calls = createLabHandlers(sim.lab);
  for (const [index, { id, seq, figure, action }] of pages.entries()) {
    const next = pages[index + 1];
    const scene = await calls['story.scene']({ source: run.source, at: seq, figure });
    assert(scene.diagram === 'system', 'a figure with a script is a system view');
    const first = findNextEntry(sim, run, seq, next?.seq);
    const recorded = first && toAction(first, scene.system);
    // Tables are not in the history. A dead process writes no row, so a new one precedes the kill.
    const isAfterWrite =
      recorded?.startsWith('kill') &&
      !isDeepStrictEqual(figure.script?.databases, next?.figure.script?.databases);
    expect.soft(action?.join(' '), `${id}, before ${first?.kind}`).toBe(isAfterWrite ? undefined : recorded);
    if (scene.system.protocol?.waiting.length) expect.soft(action, id).toEqual(['deliver']);
  }
}

function findNextEntry(
  sim: SimLab,
  run: LessonRunView,
  afterSeq: number,
  toSeq = afterSeq,
): Entry | undefined {
  const history = sim.lab.lessons.findRecording(run.source)?.temporary.lab.history;
  return history?.listEntries(toSeq).find(({ seq }) => seq > afterSeq);
}

/** Returns the button of a picture that causes an entry, such as `kill A`. */
function toAction(entry: Entry, { clients, transactions }: SystemView): string | undefined {
  if (entry.kind === 'faultReleased' || entry.kind === 'steppingChanged') return 'deliver';
  if (entry.kind === 'timeSkipped') return transactions[0]?.state === 'Ongoing' ? 'skipToTimeout' : undefined;
  if (entry.kind === 'processReplaced') {
    if (clients.some(({ id }) => id === entry.processId)) return `restart ${toProcessLabel(entry.processId)}`;
    return clients[0]?.role === 'consumer' ? 'addConsumer A' : 'startSecondInstance A';
  }
  if (entry.kind !== 'processChanged') return undefined;
  const kind = ['kill', 'pause', 'resume'].find((verb) => entry.change?.startsWith(verb));
  return kind && `${kind} ${toProcessLabel(entry.processId)}`;
}
