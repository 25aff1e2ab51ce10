/** The commands that read and export logs, beside the programs that do the same job. */
import { join } from 'node:path';
import { fetchKafka, findMissingPrerequisite, isInstalled } from '../../compat/support/java.ts';
import type { Bench } from './bench.ts';
import { exportLab, findBroker } from './lab-calls.ts';
import { TRANSACTION_RECORDS, writeOrders } from './orders.ts';

const PARTITION = 'orders.0-0';
const PARTITIONS_PER_TOPIC = 6;

export async function timeLogs(bench: Bench): Promise<void> {
  for (const count of [300, 3000]) await timeOnePartition(bench, bench.scale(count));
  for (const count of [10, 100]) await timeManyPartitions(bench, bench.scale(count));
  for (const count of [30, 300]) await timeWebPage(bench, bench.scale(count));
}

function createLogs(bench: Bench, load: Parameters<typeof writeOrders>[2]): Promise<string> {
  return bench.withServer('broker', async ({ address, data }) => {
    await writeOrders(bench, address, load);
    return data;
  });
}

async function timeOnePartition(bench: Bench, transactionCount: number): Promise<void> {
  const data = await createLogs(bench, { topicCount: 1, transactionCount });
  const segment = join(data, PARTITION, '00000000000000000000.log');
  const label = (wait: string) => `${transactionCount * TRANSACTION_RECORDS} records: ${wait}`;
  const jars = findMissingPrerequisite() === undefined ? fetchKafka() : undefined;
  await bench.repeat(async () => {
    const snapshot = bench.createPath('logs.fence');
    const commands = {
      dump: ['dump', segment],
      inspect: ['inspect', join(data, PARTITION)],
      'inspect --json': ['inspect', data, '--json'],
      'inspect --search': ['inspect', data, '--search', 'ORD-99'],
      'inspect --summary': ['inspect', data, '--summary'],
      doctor: ['doctor', '--data', data],
      'export as CSV': [
        'export',
        data,
        '--partition',
        PARTITION,
        '--format',
        'csv',
        '--out',
        `${snapshot}.csv`,
      ],
      'export as a log snapshot': ['export', data, '--out', snapshot],
      'export --redact': ['export', data, '--redact', '--out', bench.createPath('redacted.fence')],
      open: ['open', snapshot],
    };
    for (const [wait, args] of Object.entries(commands)) await bench.timeCommand(label(wait), ...args);

    const dumpLog = ['org.apache.kafka.tools.DumpLogSegments', '--print-data-log', '--files', segment];
    if (jars) await bench.timeProgram(label('kafka-dump-log'), 'java', ['-cp', `${jars}/*`, ...dumpLog]);
    else bench.skip(label('kafka-dump-log'), 'it needs a JDK and Maven');
    if (isInstalled('zip', '-v'))
      await bench.timeProgram(label('zip -r'), 'zip', ['-qr', `${snapshot}.zip`, data]);
    else bench.skip(label('zip -r'), 'zip is not on the PATH');
  });
}

async function timeManyPartitions(bench: Bench, topicCount: number): Promise<void> {
  const load = { topicCount, partitionsPerTopic: PARTITIONS_PER_TOPIC, transactionCount: topicCount };
  const data = await createLogs(bench, load);
  const name = `${topicCount * PARTITIONS_PER_TOPIC} partitions: export as a log snapshot`;
  await bench.repeat(() => bench.timeCommand(name, 'export', data, '--out', bench.createPath('logs.fence')));
}

async function timeWebPage(bench: Bench, transactionCount: number): Promise<void> {
  const snapshot = await bench.withServer('lab', async (lab) => {
    await writeOrders(bench, await findBroker(lab), { topicCount: 1, transactionCount });
    return exportLab(bench, lab);
  });
  const name = `${transactionCount} transactions: export as a web page`;
  await bench.repeat(() =>
    bench.timeCommand(name, 'export', snapshot, '--out', bench.createPath('run.html')),
  );
}
