/** The diagrams, stories and exports of a producer that writes to topics other than its own. The transcripts have its headlines. */

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { partitionName } from '#core/base/topic-partition.ts';
import { createBaseline } from '#core/history/baseline.ts';
import { History } from '#core/history/history.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { toHeadline } from '../../../../support/headline.ts';
import { attachPrograms } from '../../../../support/lab/external-programs.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { readReplayPage } from '../../../../support/snapshot/replay-page.ts';
import { TranscriptUser } from '../../../../transcripts/transcript-user.ts';

const TOPICS = ['orders', 'audit'];
const OWN_NAME = 'order-svc-pod-7f9c';

async function start() {
  const driver = new ReplayLab(await SimLab.start());
  driver.live = { subject: 'sandbox' };
  const user = new TranscriptUser(attachPrograms(driver.sim));
  const perform = async (actions: string) => {
    for (const action of actions.split(/,\s+/)) await user.perform(action);
  };
  const addProducer = async (transactionalId: string) => {
    const settings = { ...DEFAULT_SETTINGS, name: OWN_NAME, hasOwnName: true, transactionalId };
    const { id } = await driver.sim.settle(Promise.resolve(driver.calls['producers.start'](settings)));
    await perform(`wait 1, ${id} list ${TOPICS.join('+')}`);
  };
  const findClient = async (id: string) =>
    (await driver.calls['diagrams.system']({}))?.clients.find((client) => client.id === id);
  return { driver, perform, addProducer, findClient };
}

it.each(['TV1', 'wait 0'])('draws both topics at every end of a transaction, after "%s"', async (setup) => {
  const { driver, perform, addProducer, findClient } = await start();
  await perform(setup);
  for (const [a, b, c] of ['ABC', 'DEF']) {
    await addProducer(`shop-${a}`);
    await perform(`${a} sendNext, ${a} commit, ${a} sendNext, ${a} abort, ${a} sendNext, ${a} kill,
      ${a} startSecondInstance`);
    expect((await findClient(b ?? ''))?.topics).toEqual(TOPICS);
    await perform(`${b} sendNext, ${b} startSecondInstance, ${b} sendNext, ${c} sendNext, ${c} commit`);
  }
  const { steps } = readReplayPage(await driver.export({ format: 'html' }));
  const ends = steps.flatMap(({ narration, scene }) =>
    narration?.kind === 'moment' && /committed|aborted|replaced|zombie/.test(narration.name)
      ? { values: narration.values, scene }
      : [],
  );
  expect(ends).toHaveLength(14);
  for (const { values, scene } of ends) {
    expect([values['firstTopic'], values['secondTopic']].sort()).toEqual(TOPICS.toSorted());
    expect(scene).toMatchObject({ system: { topics: [{ name: 'audit' }, { name: 'orders' }] } });
    expect(JSON.stringify(scene)).toContain(`"name":"${OWN_NAME}","hasOwnName":true`);
  }
  await driver.expectSameWhenReopened();
});

it('reports one Send to two topics as several records, unless an export has only one of the topics', async () => {
  const { driver, perform, addProducer } = await start();
  await addProducer('shop');
  await perform('A sendNext');
  const readLast = async (source?: ReplayLab['live']) =>
    (await driver.read(source)).steps.at(-1)?.en.headline;
  const single = toHeadline('stored', { count: 1 });
  expect(await readLast()).not.toBe(single);
  for (const topic of TOPICS)
    expect(await readLast(await driver.open(await driver.export({ topics: [topic] })))).toBe(single);
});

it('gives each topic its own queues of batches', async () => {
  const { driver, perform, addProducer } = await start();
  await addProducer('shop');
  await perform('A sendNext');
  const view = await driver.calls['diagrams.producer']({ clientIds: [], topics: [] });
  expect(
    view?.queues.map((queue) => [
      partitionName(queue),
      ...queue.sent.map(({ records }) => records[0]?.value),
    ]),
  ).toEqual([['audit-0', 'audit1'], ['audit-1'], ['orders-0', 'orders1'], ['orders-1']]);
  expect(view).toMatchObject({ otherPartitions: 0, otherRecords: 0 });
});

it('keeps the topics of a producer in a recording that begins after its writes', async () => {
  const { driver, perform, addProducer } = await start();
  await addProducer('shop');
  await perform('A sendNext');
  const { history } = driver.sim.lab;
  const excerpt = new History(() => null);
  for (const event of createBaseline(history, history.last)) excerpt.add(event);
  expect(excerpt.processes.find('A')?.writtenTopics).toEqual(TOPICS);
});

it.each([TOPICS, TOPICS.toReversed()])('tells the story of %s without naming %s', async (kept, other) => {
  const { driver, perform, addProducer } = await start();
  await addProducer('shop');
  await perform('A sendNext, A commit, A sendNext, A kill, A startSecondInstance');
  const listed = await driver.calls['snapshots.listTopics']({});
  expect(listed.find(({ name }) => name === kept)).toMatchObject({ run: 'sandbox', isExternal: false });
  const opened = await driver.open(await driver.export());
  for (const from of [{}, opened]) {
    const path = await driver.export({ ...from, format: 'html', topics: [kept] });
    expect(readFileSync(path, 'utf8')).not.toContain(other);
    const names = readReplayPage(path).steps.map(
      ({ narration }) => narration?.kind === 'moment' && narration.name,
    );
    expect(names).toEqual(expect.arrayContaining(['stored', 'committed', 'process', 'aborted', 'replaced']));
  }
});

it('does not let a producer bring back a deleted topic that it wrote to', async () => {
  const { driver, perform, addProducer, findClient } = await start();
  await addProducer('shop');
  await perform('A sendNext, A commit, A list orders');
  await driver.sim.settle(Promise.resolve(driver.calls['topics.delete']({ topic: 'audit' })));
  await perform('wait 30');
  expect(driver.sim.lab.cluster.metadata.topic('audit')).toBeUndefined();
  expect((await findClient('A'))?.topics).toEqual(['orders']);
  expect(await driver.sim.startAfresh()).toEqual([]);
});
