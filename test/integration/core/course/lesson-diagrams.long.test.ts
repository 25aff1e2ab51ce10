/** Checks that the diagrams of the lessons show their claims, and only at the step that teaches them. */

import { expect, test } from 'vitest';
import { assert, requireNonNull } from '#core/base/assert.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { LessonId } from '#core/lab-api/course-outline.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';

/** Runs a lesson and returns the position and the figure of one step. */
async function runTo(id: LessonId, choice: string, step: string) {
  const sim = await SimLab.start();
  const { source, steps } = await sim.runLesson(id, choice);
  const { seq, figure } = requireNonNull(
    steps.find((each) => each.id === step),
    'the step',
  );
  return { calls: createLabHandlers(sim.lab), source, at: seq, figure };
}

/** Returns the sequence diagram of one step. */
async function draw(id: LessonId, choice: string, step: string) {
  const { calls, source, at, figure } = await runTo(id, choice, step);
  return calls['diagrams.sequence']({ ...requireNonNull(figure.panels[0], 'a panel'), source, at });
}

/** Matches a system view in which a link has a message. */
function withMessage(message: object) {
  const link = expect.objectContaining({ message: expect.objectContaining(message) });
  return { system: { links: expect.arrayContaining([link]) } };
}

test.each([
  ['exactly-once', 'on', 'crash', { system: { clients: [{ status: 'killed' }] } }],
  ['exactly-once', 'on', 'again', { lanes: [{ members: [{ committedOffset: 2 }] }, {}] }],
  [
    'crashed-producer',
    'shop',
    'crash',
    { system: { clients: [{ status: 'killed' }], transactions: [{ state: 'Ongoing' }] } },
  ],
  ['zombie-producer', 'shop', 'takeover', { system: { protocol: { producerStates: [{ epoch: 1 }] } } }],
  [
    'zombie-producer',
    'shop',
    'fenced',
    { system: { protocol: { comparison: { node: 'transaction:shop', sent: 0, current: 2 } } } },
  ],
  [
    'transaction-protocol',
    'TV1',
    'prepare',
    {
      lanes: [{ logEndOffset: 1 }],
      system: {
        protocol: {
          waiting: [{ marker: 'COMMIT', from: 'transaction:shop' }],
          calls: [{ name: 'commitTransaction', status: 'returned' }],
        },
      },
    },
  ],
  [
    'consumer-groups',
    'long',
    'takeover',
    {
      system: {
        clients: [{ status: 'paused' }, { status: 'running' }],
        groups: [{ members: [{ partitions: ['orders-0', 'orders-1'] }] }],
        skippedMs: expect.toSatisfy((ms) => ms > 44_000 && ms <= 45_000),
      },
    },
  ],
  [
    'consumer-groups',
    'long',
    'resume',
    withMessage({ name: 'OffsetCommit', errorCode: ERRORS.UNKNOWN_MEMBER_ID.code }),
  ],
  ['consumer-groups', 'long', 'resume', { script: { programs: [{ isFault: true }, { isFault: true }] } }],
  ['batch-size', '1024', 'large', { panels: [{ view: { queues: [{ sent: [{}, {}, {}, {}, {}] }] } }] }],
  ['batch-bytes', 'crash', 'restarted', { disk: { retry: { epoch: 1, sequence: 1 } } }],
  ['slow-listener', 'none', 'slow', withMessage({ name: 'Heartbeat', outcome: 'delivered' })],
  ['slow-listener', 'none', 'finish', { system: { skippedMs: 300_000 } }],
  ['slow-listener', 'none', 'leave', withMessage({ name: 'LeaveGroup', outcome: 'delivered' })],
  [
    'kafka-and-database',
    'none',
    'rollback',
    {
      lanes: [{ logEndOffset: 1 }],
      script: {
        databases: [
          { tables: [{ rows: [{ state: 'rolledBack' }] }] },
          { tables: [{ rows: [{ state: 'unexpected' }] }] },
        ],
      },
    },
  ],
  [
    'complete-program',
    'none',
    'zombie',
    withMessage({ name: 'TxnOffsetCommit', errorCode: ERRORS.UNKNOWN_MEMBER_ID.code }),
  ],
  [
    'zombie-producer',
    'shop',
    'resume',
    { system: { protocol: { comparison: { node: 'partition:orders-0', sent: 0, current: 2 } } } },
  ],
  [
    'transaction-protocol',
    'TV2',
    'write',
    {
      system: {
        protocol: { delivered: { api: 'Produce' }, waiting: [{ api: 'Produce', phase: 'response' }] },
      },
    },
  ],
  ['transaction-protocol', 'TV2', 'prediction', { system: { protocol: { waiting: [{ api: 'EndTxn' }] } } }],
  ['transaction-timeout', 'commit', 'next', { system: { protocol: { comparison: null } } }],
  ['linger-time', '500', 'sent', { omits: ['partitioner', 'buffer', 'errorCodes'] }],
] as const)(
  'the scene of %s with %s shows what the step %s describes',
  async (id, choice, step, expected) => {
    const { calls, ...query } = await runTo(id, choice, step);
    expect(await calls['story.scene'](query)).toMatchObject(expected);
  },
);

/** Returns the notes on a step's cards, and its scene. */
async function readNotes(id: LessonId, choice: string, step: string) {
  const { calls, ...query } = await runTo(id, choice, step);
  const scene = await calls['story.scene'](query);
  assert(scene.diagram === 'system', 'the step has cards');
  return { ...scene, notes: scene.script?.programs.map(({ note }) => note?.en).join() ?? '' };
}

test.each([
  ['exactly-once', 'on', 'o-2'],
  ['exactly-once', 'off', undefined],
  ['complete-program', 'none', 'o-4'],
] as const)('%s with %s says that the restart aborted only if the log does', async (id, choice, key) => {
  const { notes, lanes } = await readNotes(id, choice, 'restart');
  const aborted = lanes.flatMap(({ batches }) => batches).findLast(({ verdict }) => verdict === 'aborted');
  expect(aborted?.records.at(-1)?.key).toBe(key);
  expect(notes.includes('restart aborted')).toBe(key !== undefined);
});

test.each([
  ['none', true],
  ['outbox', false],
  ['unique', false],
])(
  'the database lesson without %s credits the unique key only with a repeat that it ignored',
  async (choice, isCredited) => {
    const { notes } = await readNotes('kafka-and-database', choice, 'again');
    expect(notes.includes('unique key')).toBe(isCredited);
  },
);

test('B2 is drawn before the error of B1, but its result is not', async () => {
  const { items } = await draw('ordering', 'true', 'failed');
  expect(items.slice(-5).map(({ kind }) => kind)).toEqual([
    'request',
    'rejected',
    'request',
    'response',
    'response',
  ]);
});

test.each([
  ['lost-records', 'retries=0', 'last', 'm1 m3: lost'],
  ['lost-records', 'acks=0', 'last', 'm1 m3: lost'],
  ['duplicates', 'ack', 'lost', 'order-1: none'],
  ['duplicates', 'ack', 'retry', 'order-1 order-1: duplicated'],
  ['duplicates', 'request', 'lost', ': lost'],
  ['duplicates', 'request', 'retry', 'order-1: retried'],
  ['idempotence', 'true', 'lost', 'x y order-1: none'],
  ['idempotence', 'true', 'retry', 'x y order-1: deduplicated'],
  ['ordering', 'true', 'failed', 'B0: rejected'],
  ['ordering', 'true', 'retried', 'B0 B1 B2: retried'],
  ['ordering', 'false', 'retried', 'B0 B2 B1: reordered'],
] as const)('%s with %s draws the step %s as "%s"', async (id, choice, step, expected) => {
  const { logs } = await draw(id, choice, step);
  expect(
    logs.map(
      ({ cells, outcome }) =>
        `${cells.map(({ record }) => record?.value?.trim()).join(' ')}: ${outcome?.kind ?? 'none'}`,
    ),
  ).toEqual([expected]);
});

test('pipelined requests precede their responses', async () => {
  const { items } = await draw('ordering', 'false', 'retried');
  expect(
    items
      .filter((item) => 'api' in item)
      .map(({ kind }) => (kind === 'request' ? '→' : '←'))
      .join(''),
  ).toBe('→→→←←←→←');
});

test('a FindCoordinator response names the coordinator', async () => {
  const { items } = await draw('transaction-protocol', 'TV1', 'find');
  expect(items).toContainEqual(expect.objectContaining({ coordinatorId: 1 }));
});

test('a killed leader sends no response, and is replaced afterwards', async () => {
  const { items } = await draw('leader-failure', 'all', 'failover');
  const failure = items.slice(
    items.findLastIndex((item) => item.kind === 'request' && item.nodeId === 1) + 1,
  );
  const kinds = failure.map(({ kind }) => kind);
  expect(kinds.filter((kind) => ['broker', 'leaderChanged', 'response'].includes(kind)).slice(0, 2)).toEqual([
    'broker',
    'leaderChanged',
  ]);
});

test.each([
  ['add', ['client:B', 'transaction:shop']],
  ['write', ['client:B', 'transaction:shop']],
  ['prediction', ['transaction:shop']],
])('no message leaves a producer that was killed at the step %s', async (killPoint, expected) => {
  const sim = await SimLab.start();
  const { source, steps } = await sim.runLesson('transaction-protocol', 'TV1', killPoint);
  const { seq: at, figure } = requireNonNull(steps.at(-1), 'the result');
  const { motion } = await createLabHandlers(sim.lab)['story.scene']({
    source,
    at,
    figure,
    previous: steps.at(-2),
  });
  const senders = motion?.keyframes.flatMap(({ messages }) => messages.map(({ from }) => from.split('@')[0]));
  expect(new Set(senders)).toEqual(new Set(expected));
});
