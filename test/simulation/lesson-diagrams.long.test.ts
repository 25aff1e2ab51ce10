/** Checks that the diagrams of the lessons show their claims, and only at the step that teaches them. */

import { expect, test } from 'vitest';
import { CATALOGUE } from '#core/course/catalogue.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { KAFKA_4_TV2 } from '#core/lab/runs/scenarios/scenario.ts';
import { toRunSourceId } from '#core/lab-api/run-source.ts';
import type { LessonSettings } from '#core/lab-api/views/lesson-views.ts';
import { getEventRange, listPages, listPanels } from '../../renderer/features/course/lesson/lesson-pages.ts';
import { SimLab } from '../support/lab/sim-lab.ts';

/** Runs a lesson and returns a function that builds each panel's sequence diagram on a page. */
async function drawLesson(id: string, edits: LessonSettings = {}) {
  const sim = await SimLab.start();
  const run = await sim.run(id, KAFKA_4_TV2, edits);
  const calls = createLabHandlers(sim.lab);
  return (kind: 'predict' | 'result') =>
    Promise.all(
      listPages(run)
        .filter((page) => page.kind === kind)
        .flatMap((page) =>
          listPanels(run).map((panel) => {
            const scope = { ...panel, at: getEventRange(run, page, panel.id).untilSeq };
            return sim.settle(
              Promise.resolve(calls['diagrams.sequence']({ ...scope, source: toRunSourceId(run.runId) })),
            );
          }),
        ),
    );
}

/** Runs a lesson and returns a function that describes each panel's log on a page, such as `A C: lost`. */
async function runLesson(id: string, edits: LessonSettings = {}) {
  const draw = await drawLesson(id, edits);
  return async (kind: 'predict' | 'result') =>
    (await draw(kind))
      .flatMap(({ logs }) => logs)
      .map(
        ({ cells, outcome }) =>
          `${cells.map(({ record }) => record?.value?.trim()).join(' ')}: ${outcome?.kind ?? 'none'}`,
      );
}

test.each([
  ['at-least-once', ['order-1: none', ': lost'], ['order-1 order-1: duplicated', 'order-1: retried']],
  ['at-most-once', ['m1: none', 'm1: none'], ['m1 m3: lost', 'm1 m3: lost']],
  [
    'known-retry',
    ['order-1: none', 'order-1: none'],
    ['order-1 order-1: duplicated', 'order-1: deduplicated'],
  ],
  ['five-batches', [expect.stringMatching(/6b: deduplicated$/)], [expect.stringMatching(/6b: none$/)]],
  ['order-kept', ['B0: rejected'], ['B0 B1 B2: retried']],
  ['order-lost', ['B0: rejected', 'B0: rejected'], ['B0 B2 B1: reordered', 'B0 B1 B2: none']],
])('%s draws its outcome only after the prediction', async (id, before, after) => {
  const describeLogs = await runLesson(id);
  expect(await describeLogs('predict')).toEqual(before);
  expect(await describeLogs('result')).toEqual(after);
});

test.each([
  ['at-least-once', 'enable.idempotence', 'true', ['order-1: deduplicated', 'order-1: retried']],
  ['at-least-once', 'retries', '0', ['order-1: none', ': lost']],
  ['at-least-once', 'acks', '0', ['order-1: none', ': lost']],
  ['at-most-once', 'retries', '3', ['m1 m2 m3: none', 'm1 m3: lost']],
  ['order-kept', 'enable.idempotence', 'false', ['B0 B2 B1: reordered']],
  ['order-lost', 'enable.idempotence', 'true', ['B0 B1 B2: retried', 'B0 B1 B2: none']],
])('%s draws a different outcome with %s=%s', async (id, name, value, expected) => {
  const describeLogs = await runLesson(id, { [name]: value });
  expect(await describeLogs('result')).toEqual(expected);
});

test('pipelined requests precede their responses', async () => {
  const draw = await drawLesson('order-lost');
  const arrows = (await draw('result')).map(({ items }) =>
    items
      .filter((item) => 'api' in item)
      .map(({ kind }) => (kind === 'request' ? '→' : '←'))
      .join(''),
  );
  expect(arrows).toEqual(['→→→←←←→←', '→←→←→←→←']);
});

test('a FindCoordinator response names the coordinator', async () => {
  const draw = await drawLesson('coordinator-of-an-id');
  expect((await draw('predict'))[0]?.items).toContainEqual(expect.objectContaining({ coordinatorId: 1 }));
});

test('a killed leader sends no response, and is replaced afterwards', async () => {
  const draw = await drawLesson('acks-and-leader-failure');
  const items = (await draw('result'))[1]?.items ?? [];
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
  ['acks-and-leader-failure', { acks: 'all' }, { outcome: 'NONE', consumed: 'A B C D E' }],
  ['acks-and-leader-failure', { acks: '0' }, { outcome: 'NONE', consumed: 'A B C E' }],
  [
    'acks-and-leader-failure',
    { acks: 'all', retries: '0' },
    { outcome: 'NETWORK_EXCEPTION', consumed: 'A B C E' },
  ],
  ['below-min-isr', { acks: '1' }, { outcome: 'NONE', consumed: 'A B' }],
  ['below-min-isr', { minIsr: '1' }, { outcome: 'NONE', consumed: 'A B C' }],
  ['below-min-isr', { minIsr: '3' }, { outcome: 'NOT_ENOUGH_REPLICAS', consumed: 'A' }],
  ['failover-retry', { 'enable.idempotence': 'false' }, { offset: 2, consumed: 'A B B' }],
])('%s with %j observes %j', async (id, edits, textParams) => {
  const sim = await SimLab.start();
  expect(await sim.run(id, KAFKA_4_TV2, edits)).toMatchObject({ state: 'done', textParams });
});

/** These need real time or OS processes, so `lesson.spec.ts` runs them. */
const NOT_SIMULATED = ['idempotence-cost', 'zombie-is-fenced'];
const CHOICES = CATALOGUE.filter(({ id }) => !NOT_SIMULATED.includes(id)).flatMap(
  ({ id, variants, lesson }) =>
    Object.entries(lesson.parameters ?? {}).flatMap(([name, { value, options }]) =>
      options
        .filter((option) => option !== value)
        .map((option) => ({ id, variants, edits: { [name]: option } })),
    ),
);

test.each(CHOICES)('$id runs to its end with $edits', async ({ id, variants, edits }) => {
  const sim = await SimLab.start();
  for (const variant of variants)
    expect(await sim.run(id, variant, edits)).toMatchObject({ state: 'done', failure: null, edits });
});
