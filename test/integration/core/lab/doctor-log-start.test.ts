/** Distinguishes segments that a broker deleted from segments that were not copied. */
import { rm } from 'node:fs/promises';
import { join } from 'pathe';
import { expect, onTestFinished, test } from 'vitest';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { LEADER_EPOCH_FILE, segmentFileName } from '#core/format/file-names.ts';
import { getPartitionLog } from '../../../support/lab/embedded-broker.ts';
import { ReplayLab } from '../../../support/lab/replay-lab.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';
import {
  copyRecursively,
  createTestDirectory,
  removeRecursively,
  toNativePath,
} from '../../../support/system/files.ts';

const ORDERS = { topic: 'orders', partition: 0 };
const CODE = 'offset-below-log-start';

/** Starts a lab with three segments of two records each, and a group that has committed offset 1. */
async function start() {
  const driver = new ReplayLab(await SimLab.start());
  const { sim } = driver;
  const { lab } = sim;
  await driver.call('topics.create', { topic: ORDERS.topic, partitions: 1 });
  for (const id of [1001, 1003, 1005]) {
    const records = [id, id + 1].map((each) => ({ partition: 0, key: `order-${each}`, value: 'paid' }));
    await sim.settle(lab.writeSeedRecords(ORDERS.topic, records));
    await driver.call('topics.rollSegment', { ...ORDERS, isConfirmed: true });
  }
  const config = { 'bootstrap.servers': lab.cluster.bootstrap, 'group.id': 'shipping' };
  const consumer = new KafkaConsumer({ platform: lab.platform, config });
  await sim.settle(consumer.commitSync([{ ...ORDERS, offset: 1 }]).then(() => consumer.close()));
  const diagnose = async (source: string) => {
    const { findings, skipped } = await driver.calls['doctor.diagnose']({ source, verifiesFiles: false });
    return {
      found: findings.filter(({ code }) => code === CODE).map(({ observation }) => observation.params),
      isSkipped: skipped.some(({ codes }) => codes.includes(CODE)),
    };
  };
  return {
    driver,
    diagnose,
    /** Deletes the segments below an offset as retention does, which leaves no entry in the checkpoint of log start offsets. */
    expire(offset: number) {
      const log = getPartitionLog(lab, ORDERS.topic, 0);
      log.deleteRecordsBefore(offset);
      log.applyRetention();
    },
    async diagnoseCopy(...omitted: string[]) {
      await driver.call('broker.stop', null);
      const copy = createTestDirectory({ prefersMemory: true });
      onTestFinished(() => removeRecursively(copy));
      copyRecursively(lab.directory, copy, (name) => !name.includes('.lock'));
      for (const file of omitted) await rm(join(copy, 'orders-0', file));
      return diagnose((await driver.calls['opened.open']({ path: toNativePath(copy) })).id);
    },
  };
}

test('does not warn if the first segment was not copied', async () => {
  const { diagnoseCopy } = await start();
  const first = segmentFileName(0, 'log');
  expect(await diagnoseCopy(first)).toEqual({ found: [], isSkipped: true });
  expect(await diagnoseCopy(first, LEADER_EPOCH_FILE)).toEqual({ found: [], isSkipped: true });
});

test.each([2, 6])('warns if the broker deleted the segments below offset %i', async (logStartOffset) => {
  const { driver, diagnose, diagnoseCopy, expire } = await start();
  expire(logStartOffset);
  const expected = { found: [{ committedOffset: 1, logStartOffset }], isSkipped: false };
  expect(await diagnose((await driver.open(await driver.export())).source)).toMatchObject(expected);
  expect(await diagnoseCopy()).toMatchObject(expected);
});

test('counts only the offsets that the broker deleted', async () => {
  const { diagnoseCopy, expire } = await start();
  expire(2);
  expect(await diagnoseCopy(segmentFileName(2, 'log'))).toMatchObject({ found: [{ logStartOffset: 2 }] });
});
