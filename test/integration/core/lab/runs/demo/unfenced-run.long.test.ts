import * as v from 'valibot';
import { expect, test, vi } from 'vitest';
import { STORY_STEP } from '#core/lab-api/story-schema.ts';
import type { Scene } from '#core/lab-api/views/story-views.ts';
import { ReplayLab } from '../../../../../support/lab/replay-lab.ts';
import { startUsedLab } from '../../../../../support/lab/used-lab.ts';
import { readReplayPage } from '../../../../../support/snapshot/replay-page.ts';

const COMPARE = { kind: 'compare', producer: 'A' } as const;

function listRows({ steps }: { readonly steps: readonly { readonly scene: Scene }[] }) {
  const scene = steps.at(-1)?.scene;
  return (scene?.diagram === 'delivery' ? scene.panels : []).map(({ view }) => ({
    outcomes: view?.producers.map(({ outcome }) => outcome),
    log: view?.lane.batches
      .map(
        ({ marker, records, producerEpoch }) =>
          `${marker?.type ?? records.map(({ key }) => key)} e${producerEpoch}`,
      )
      .join(' '),
    omitted: view?.omitted,
    repeats: view?.received?.map(({ isRepeat }) => isRepeat),
  }));
}

const NOTHING = { producers: 0, partitions: 0, received: 0 };
const ROWS = [
  {
    outcomes: ['writeRejected', 'committed'],
    omitted: NOTHING,
    repeats: [false, false, false, false, false],
  },
  {
    outcomes: ['committed', 'committed'],
    omitted: NOTHING,
    repeats: [false, false, false, false, true, true, false, true],
  },
];

// The order of the batches and their epochs are those of the Java client on Apache Kafka 4.3.1.
test.each([
  [1, 'o-1,o-2 e0 COMMIT e0 o-3,o-4 e0 o-3,o-4,o-5 e0 COMMIT e0 o-5 e0 COMMIT e0'],
  [2, 'o-1,o-2 e0 COMMIT e1 o-3,o-4 e1 o-3,o-4,o-5 e0 COMMIT e1 o-5 e1 COMMIT e2'],
] as const)('the zombie commits duplicates under TV%i, live and in both exports', async (version, log) => {
  const driver = await ReplayLab.playDemo('pause', version);
  await driver.sim.settle(driver.sim.lab.demo.act(COMPARE));
  expect(listRows(await driver.expectSameWhenReopened())).toMatchObject([ROWS[0], { ...ROWS[1], log }]);
});

test('both paths and the run without fencing commit the orders o-1 to o-5', async () => {
  const readCommitted = async ({ calls }: ReplayLab, topic: string) =>
    (await calls['lanes.list']({ topics: [topic], recordsMax: 100 })).value
      .flatMap(({ batches }) => batches)
      .flatMap(({ verdict, records }) => (verdict === 'committed' ? records.map(({ key }) => key) : []))
      .sort();
  const paused = await ReplayLab.playDemo('pause', 2);
  await paused.sim.settle(paused.sim.lab.demo.act(COMPARE));
  const unfenced = await readCommitted(paused, 'demo-unfenced');
  const orders = [...new Set(unfenced)];
  expect(orders).toEqual(['o-1', 'o-2', 'o-3', 'o-4', 'o-5']);
  expect(unfenced.length).toBeGreaterThan(orders.length);
  expect(await readCommitted(paused, 'demo-orders')).toEqual(orders);
  expect(await readCommitted(await ReplayLab.playDemo('kill', 2), 'demo-orders')).toEqual(orders);
});

test("a used lab's export of a rehearsed demo has both runs and no other names", async () => {
  const driver = await startUsedLab({ transactions: 2 });
  for (const _ of ['rehearsal', 'talk']) {
    await driver.user.playDemo('pause');
    await driver.sim.settle(driver.sim.lab.demo.act(COMPARE));
  }
  driver.live = { subject: 'demo' };
  const reopened = await driver.open(await driver.export({ run: 'demo' }));
  expect(listRows(await driver.read(reopened))).toMatchObject(ROWS);
  const ids = (await driver.calls['transactions.list'](reopened)).value?.map((each) => each.transactionalId);
  expect(ids?.toSorted()).toEqual(['', '-a', '-b'].map((suffix) => `demo-order-service-3${suffix}`));
  const page = await driver.export({ run: 'demo', format: 'html', redact: true });
  expect(listRows(readReplayPage(page))).toMatchObject(ROWS);
});

test('the comparison counts the received records that precede its lane', async () => {
  const driver = await ReplayLab.playDemo('pause', 2);
  const { sim } = driver;
  await sim.settle(
    sim.lab.writeSeedRecords('demo-orders', Array(300).fill({ partition: 0, key: 'k', value: 'v' })),
  );
  await sim.settle(sim.lab.demo.act(COMPARE));
  const [row] = listRows(await driver.read());
  expect([row?.omitted?.received, row?.repeats?.length]).toEqual([105, 200]);
});

test('a comparison from version 0.5.0 opens without its sentence on groups', () => {
  const sentences = ['sameSteps', 'groupRejectsZombie'];
  const narration = { kind: 'demo', situation: 'compared', sentences, values: {} };
  const step = v.parse(STORY_STEP, { seq: 1, narration, figure: { diagram: 'delivery', panels: [] } });
  expect(step.narration).toEqual({ ...narration, sentences: ['sameSteps'] });
});

test('is not offered after a timeout, which would also have stopped a zombie with its own ID', async () => {
  const { sim } = await ReplayLab.start();
  for (const [kind, producer] of [
    ['start', 'A'],
    ['pause', 'A'],
    ['skipToTimeout', 'A'],
    ['start', 'B'],
    ['commit', 'B'],
    ['resume', 'A'],
    ['send', 'A'],
  ] as const)
    await sim.settle(sim.lab.demo.act({ kind, producer }));
  expect(await sim.lab.demo.describe()).toMatchObject({ situation: 'rejected', actions: [] });
});

test('does not resume the zombie unless its successor’s commit is known to be complete', async () => {
  const { sim } = await ReplayLab.playDemo('pause', 2);
  const { cluster, demo } = sim.lab;
  const { transaction } = cluster.metadata;
  vi.spyOn(cluster.metadata, 'transaction').mockImplementation((id) =>
    id.endsWith('-b') ? undefined : transaction(id),
  );
  await sim.settle(demo.act(COMPARE));
  await sim.waitFor(async () => expect((await demo.describe()).situation).toBe('notCompared'));
});

test.each(['running', 'finished', 'failed'])(
  'starting over removes a second run that is %s',
  async (state) => {
    const { sim } = await ReplayLab.playDemo('pause', 2);
    const { demo, processes, workspaces, bus } = sim.lab;
    const paused = new Promise<void>((resolve) =>
      bus.subscribe(() => {
        if (processes.all()[2]?.state === 'paused') resolve();
      }),
    );
    const acted = demo.act(COMPARE);
    const interrupt = async () => {
      await paused;
      if (state === 'failed') await processes.all()[2]?.kill();
      if (state !== 'running')
        expect((await acted).situation).toBe(state === 'failed' ? 'notCompared' : 'compared');
      await demo.reset();
    };
    await sim.settle(Promise.all([acted, interrupt()]));
    expect(processes.all()).toEqual([]);
    expect(workspaces.describe()).toMatchObject({ topics: [{ name: 'demo-orders' }], transactionalIds: [] });
  },
);
