import { expect, it } from 'vitest';
import { startUsedLab } from '../../../../../support/lab/used-lab.ts';

it('has a topic only from its first action until the lab is reset', async () => {
  const driver = await startUsedLab();
  await driver.relaunch();
  const { sim } = driver;
  const { lab } = sim;
  const { situation, values } = await sim.settle(lab.demo.describe());
  expect(situation).toBe('ready');
  expect.soft(lab.topicNames()).not.toContain(values.topic);

  const started = await sim.settle(lab.demo.act({ kind: 'start', producer: 'A' }));
  expect(started.values).toMatchObject({ topic: values.topic, transactionalId: values.transactionalId });
  expect(lab.topicNames()).toContain(values.topic);

  await sim.settle(lab.reset({ includeProgress: false }));
  expect(await sim.settle(lab.demo.describe())).toMatchObject({ situation: 'ready' });
  expect(lab.topicNames()).toEqual([]);
  expect(lab.demo.findStory(undefined)).toBeUndefined();
});
