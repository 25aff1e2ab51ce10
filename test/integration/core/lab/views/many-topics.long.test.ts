/** An external program that uses more topics than its card shows. */

import { expect, it } from 'vitest';
import { startProgramLab } from '../../../../support/lab/external-programs.ts';

const TOPICS = Array.from({ length: 25 }, (_, index) => `shop-${index + 10}`);

async function start() {
  const started = await startProgramLab();
  const { sim, lab } = started;
  const program = started.launch();
  const producer = program.createProducer({ 'transactional.id': 'till' });
  await sim.settle(producer.initTransactions());
  for (const topic of TOPICS) {
    await sim.settle(lab.createTopic(topic, 1));
    producer.beginTransaction();
    await sim.settle(producer.send({ topic, value: 'v' }));
    await sim.settle(producer.commitTransaction());
  }
  return { ...started, program };
}

it('names the program beside each of its topics in the Export dialog', async () => {
  const { driver } = await start();
  const listed = await driver.call('snapshots.listTopics', {});
  expect(listed.flatMap(({ name, programs }) => (programs.includes('till') ? name : []))).toEqual(TOPICS);
});

it('exports the same steps for its last topic as for its second', async () => {
  const { driver, program, launch, sim, expectCards } = await start();
  program.kill();
  await expectCards('producer A left');
  await sim.settle(launch().createProducer({ 'transactional.id': 'till' }).initTransactions());
  const readSteps = async (topic: string) => {
    const { steps } = await driver.read(await driver.open(await driver.export({ topics: [topic] })));
    return steps.map(({ en }) => en.headline.replaceAll(topic, 'TOPIC').replaceAll(/\d+/g, 'N'));
  };
  expect(await readSteps('shop-34')).toEqual(await readSteps('shop-11'));
});

it('draws the program in a figure of its last topics, with a bounded card', async () => {
  const { calls } = await start();
  const scene = await calls['story.scene']({
    figure: { diagram: 'system', panels: [{ clientIds: [], topics: ['shop-33'] }] },
  });
  expect(scene).toMatchObject({ system: { clients: [{ topics: expect.arrayContaining(['shop-33']) }] } });
  expect((await calls['diagrams.system']({}))?.clients[0]?.topics).toHaveLength(20);
});
