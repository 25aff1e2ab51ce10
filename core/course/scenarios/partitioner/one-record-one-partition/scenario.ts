import { requireNonNull } from '#core/base/assert.ts';
import type { PlannedRecord } from '#core/lab/clients/producers/producer-messages.ts';
import { send } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { createFirstBatchRef } from '../../../steps/log-contents.ts';
import { createBar } from '../../benchmark-helpers.ts';
import { text } from './text.ts';

const PARTITIONS = 3;
const RECORD_COUNT = 30;
const VALUE_SIZE = 1_000;

/** Claim C01: each record is stored in exactly one partition. */
export const oneRecordOnePartition: Scenario = {
  id: 'one-record-one-partition',
  chapter: 'partitioner',
  claims: ['C01'],
  variants: [KAFKA_4_TV2],
  steps: ['send', 'find'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders', { partitions: PARTITIONS });
  await context.step('send', async () => {
    const process = await context.startReadyProducer({ name: 'orders', topic });
    await send(process, createRecords());
  });
  await context.step('find', () => checkStoredOnce(context, topic));
}

/** Creates records with unique values. */
function createRecords(): readonly PlannedRecord[] {
  return Array.from({ length: RECORD_COUNT }, (_, i) => ({
    partition: null,
    key: `k${i}`,
    value: createUniqueValue(i).padEnd(VALUE_SIZE),
  }));
}

function createUniqueValue(number: number): string {
  return `<only-${number}>`;
}

/** Searches every partition's `.log` file for the bytes of each value, and checks that each occurs once. */
async function checkStoredOnce(context: ScenarioContext, topic: string): Promise<void> {
  const { cluster, platform } = context.lab;
  const logFiles = requireNonNull(cluster.logs.files, 'access to the log files');
  const files: Buffer[] = [];
  for (let partition = 0; partition < PARTITIONS; partition++) {
    const { segments } = await logFiles.findPartition({ topic, partition });
    files.push(Buffer.concat(segments.map(({ path }) => platform.disk.readFile(path))));
  }
  const partitionsByRecord = Array.from({ length: RECORD_COUNT }, (_, i) =>
    files.flatMap((file, partition) =>
      new Array<number>(countOccurrences(file, createUniqueValue(i))).fill(partition),
    ),
  );
  const once = partitionsByRecord.filter((found) => found.length === 1).length;
  context.check('once', {
    expected: RECORD_COUNT,
    observed: once,
    refs: files.map((_, partition) => createFirstBatchRef(topic, partition)),
  });
  const used = new Set(partitionsByRecord.flat()).size;
  context.check('used', { expected: PARTITIONS, observed: used });
  const sizes = files.map(
    (_, partition) => partitionsByRecord.filter(([found]) => found === partition).length,
  );
  context.addChart(
    'found',
    sizes.map((size, partition) => createBar(`P${partition}`, size)),
  );
}

function countOccurrences(file: Buffer, text: string): number {
  let count = 0;
  for (let position = file.indexOf(text); position >= 0; position = file.indexOf(text, position + 1)) count++;
  return count;
}
