/** The `transactions` subcommands. Every connection is read-only, except that of `abort --yes`. */
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import type { Message } from '#core/base/message.ts';
import { comparePartitions, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import { checkConnection } from '#core/client/check-connection.ts';
import type { PartitionInfo } from '#core/client/network/cluster.ts';
import {
  type AbortTarget,
  abortTransaction,
  previewAbort,
  previewFence,
} from '#core/lab/cluster/transactions/abort-transaction.ts';
import {
  describeTransactionalId,
  findHangingTransactions,
} from '#core/lab/cluster/transactions/find-transactions.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { CommandError, printError, printLine, UsageError } from './command.ts';
import { type ClusterArguments, loadClusterSettings } from './source-options.ts';

const MINUTE_MS = 60_000;
const ADMIN_SETTINGS = {
  'client.id': 'fencepost-transactions',
  'request.timeout.ms': '10000',
  'default.api.timeout.ms': '20000',
};

const platform = createNodePlatform();

type CommonArguments = ClusterArguments & { readonly json: boolean; readonly yes?: boolean };
type PartitionFilter = Partial<TopicPartition> & { readonly brokerId?: number };

/** Runs `transactions list`. */
export function runList(
  args: CommonArguments & { durationFilter?: number; transactionalIdPattern?: string },
): Promise<void> {
  return withAdmin(args, async (admin) => {
    const { durationFilter: durationMs, transactionalIdPattern } = args;
    const transactions = [...(await admin.listTransactions({ durationMs, transactionalIdPattern }))];
    transactions.sort((a, b) => (a.transactionalId < b.transactionalId ? -1 : 1));
    if (args.json) return printLine(JSON.stringify({ transactions }));
    printTable(transactions, {
      transactionalId: 'TransactionalId',
      coordinatorId: 'Coordinator',
      producerId: 'ProducerId',
      state: 'TransactionState',
    });
  });
}

/** Runs `transactions describe`. */
export function runDescribe(args: CommonArguments & { transactionalId: string }): Promise<void> {
  return withAdmin(args, async (admin) => {
    const description = await describeTransactionalId(admin, args.transactionalId).catch(async (error) => {
      const isUnknown = error instanceof LabError && error.failure.code === 'NO_SUCH_TRANSACTION';
      throw (isUnknown && (await explainExpiry(args))) || error;
    });
    // Omit the start time of a completed transaction, although Kafka still reports it.
    const startMs = description.state.startsWith('Complete')
      ? null
      : toNullable(description.transactionStartTimeMs);
    const transaction = {
      ...description,
      transactionStartTimeMs: startMs,
      transactionDurationMs: startMs === null ? null : platform.clock.nowMs() - startMs,
    };
    if (args.json) return printLine(JSON.stringify(transaction));
    printTable([{ ...transaction, partitions: transaction.partitions.map(partitionName).join(',') }], {
      coordinatorId: 'CoordinatorId',
      transactionalId: 'TransactionalId',
      producerId: 'ProducerId',
      producerEpoch: 'ProducerEpoch',
      state: 'TransactionState',
      transactionTimeoutMs: 'TransactionTimeoutMs',
      transactionStartTimeMs: 'CurrentTransactionStartTimeMs',
      transactionDurationMs: 'TransactionDurationMs',
      partitions: 'TopicPartitions',
    });
  });
}

/** Returns an error that reports the expiry of an ID, or undefined if no tombstone of it can be read. */
async function explainExpiry(
  args: CommonArguments & { transactionalId: string },
): Promise<CommandError | undefined> {
  const { readExpiry } = await import('#core/lab/diagnosis/read-expiry.ts');
  const expiry = await readExpiry(
    platform,
    await loadClusterSettings(platform.disk, args),
    args.transactionalId,
  );
  if (expiry === undefined) return undefined;
  const advice = diagnosisMessage('diagnosis.expired.advice');
  const time = new Date(expiry.sinceMs ?? Number.NaN).toJSON();
  return new CommandError(`${expiry.observation.text} It was removed at ${time}. ${advice.text}`);
}

/** Runs `transactions describe-producers`. */
export function runDescribeProducers(
  args: CommonArguments & TopicPartition & PartitionFilter,
): Promise<void> {
  return withAdmin(args, async (admin) => {
    const { topic, partition, brokerId } = args;
    const partitions = await selectPartitions(admin, args);
    if (brokerId !== undefined && partitions[0]?.leader !== brokerId)
      throw new CommandError(
        `broker ${brokerId} is not the leader of ${partitionName(args)}; omit --broker-id`,
      );
    const producers = (await admin.describeProducers(partitions))
      .flat()
      .map((state) => ({
        ...state,
        currentTransactionStartOffset: toNullable(state.currentTransactionStartOffset),
      }))
      .sort((a, b) => a.producerId - b.producerId);
    if (args.json) return printLine(JSON.stringify({ topic, partition, producers }));
    printTable(producers, {
      producerId: 'ProducerId',
      producerEpoch: 'ProducerEpoch',
      coordinatorEpoch: 'LatestCoordinatorEpoch',
      lastSequence: 'LastSequence',
      lastTimestamp: 'LastTimestamp',
      currentTransactionStartOffset: 'CurrentTransactionStartOffset',
    });
  });
}

/** Runs `transactions find-hanging`. Unlike Apache's tool, it searches the whole cluster by default. */
export function runFindHanging(
  args: CommonArguments & PartitionFilter & { maxTransactionTimeout: number },
): Promise<void> {
  if (args.partition !== undefined && args.topic === undefined)
    throw new UsageError('--partition requires --topic');
  return withAdmin(args, async (admin) => {
    const partitions = await selectPartitions(admin, args);
    const nowMs = platform.clock.nowMs();
    const hanging = await findHangingTransactions(
      admin,
      partitions,
      nowMs - args.maxTransactionTimeout * MINUTE_MS,
    );
    if (hanging.length > 0)
      printError(
        'transactions',
        'warning: a live transaction is also listed if you lack Describe permission for its transactional ID',
      );
    const transactions = hanging.map((open) => ({
      ...open,
      idleMinutes: Math.floor((nowMs - open.lastTimestamp) / MINUTE_MS),
    }));
    if (args.json) return printLine(JSON.stringify({ transactions }));
    printTable(transactions, {
      topic: 'Topic',
      partition: 'Partition',
      producerId: 'ProducerId',
      producerEpoch: 'ProducerEpoch',
      coordinatorEpoch: 'CoordinatorEpoch',
      startOffset: 'StartOffset',
      lastTimestamp: 'LastTimestamp',
      idleMinutes: 'Duration(min)',
    });
  });
}

/** Runs `transactions abort`. Without `--yes`, it prints the preview and fails. */
export function runAbort(
  args: CommonArguments & Partial<AbortTarget> & { transactionalId?: string; coordinatorEpoch?: number },
): Promise<void> {
  const { topic, partition, transactionalId } = args;
  if (transactionalId !== undefined) {
    return withAdmin(args, async (admin) => {
      const preview = { transactionalId, effects: await previewFence(admin, transactionalId) };
      await confirmAbort(args, preview, () => admin.fenceProducer(transactionalId));
    });
  }
  if (topic === undefined || partition === undefined || (args.startOffset ?? args.producerId) === undefined)
    throw new UsageError(
      'specify --topic and --partition with --start-offset or --producer-id, or specify --transactional-id',
    );
  return withAdmin(args, async (admin) => {
    const found = await previewAbort(admin, { ...args, topic, partition });
    const preview = {
      ...found,
      coordinatorEpoch: Math.max(0, args.coordinatorEpoch ?? found.coordinatorEpoch),
    };
    await confirmAbort(args, preview, () => abortTransaction(admin, preview));
  });
}

/** Prints the effects of an abort, and performs it only with `--yes`. @throws {CommandError} Without `--yes`. */
async function confirmAbort(
  { json, yes }: CommonArguments,
  preview: { readonly effects: readonly Message[]; readonly warning?: Message },
  abort: () => Promise<void>,
): Promise<void> {
  const effects = preview.effects.map(({ text }) => text);
  const warning = preview.warning?.text ?? null;
  if (!json) {
    printLine('Effects of the abort:');
    for (const effect of effects) printLine(`  ${escapeUnprintable(effect)}`);
    if (warning !== null) printLine(`Warning: ${escapeUnprintable(warning)}`);
  }
  if (yes) await abort();
  if (json) printLine(JSON.stringify({ ...preview, effects, warning, aborted: yes }));
  if (!yes) throw new CommandError('nothing was changed; add --yes to abort the transaction');
  if (!json) printLine('The transaction was aborted.');
}

async function withAdmin(args: CommonArguments, action: (admin: KafkaAdmin) => Promise<void>): Promise<void> {
  const { bootstrap, ...security } = await loadClusterSettings(platform.disk, args);
  const clientPlatform = { ...platform, security, isReadOnly: () => !args.yes };
  await checkConnection(clientPlatform, bootstrap);
  const admin = new KafkaAdmin({
    platform: clientPlatform,
    config: { ...ADMIN_SETTINGS, 'bootstrap.servers': bootstrap },
  });
  await action(admin).finally(() => admin.close());
}

/** Returns the matching partitions. A filter that matches none is an error, so that a typo cannot look like a healthy result. */
async function selectPartitions(
  admin: KafkaAdmin,
  { topic, partition, brokerId }: PartitionFilter,
): Promise<readonly PartitionInfo[]> {
  const topics = await admin.describeTopics(
    topic === undefined ? await admin.listTopics({ listInternal: true }) : [topic],
  );
  const candidates = topics
    .flatMap(({ partitions }) => partitions)
    .filter((info) => partition === undefined || info.partition === partition);
  if (partition !== undefined && candidates.length === 0)
    throw new CommandError(`topic ${topic} has no partition ${partition}`);
  const selected = candidates.filter(({ replicas }) => brokerId === undefined || replicas.includes(brokerId));
  if (selected.length === 0 && candidates.length > 0)
    throw new CommandError(`broker ${brokerId} has no replica of the selected partitions; check --broker-id`);
  return selected.sort(comparePartitions);
}

/** Converts -1, which means "none" in the Kafka protocol, to null. */
function toNullable(value: number): number | null {
  return value < 0 ? null : value;
}

/** Prints the fields that have a header as padded, tab-separated columns, like `kafka-transactions`. */
function printTable<Row>(rows: readonly Row[], headers: { readonly [Field in keyof Row]?: string }): void {
  const columns = (Object.keys(headers) as (keyof Row)[]).map((field) => {
    const cells = [headers[field], ...rows.map((row) => row[field] ?? 'None')].map((cell) =>
      escapeUnprintable(String(cell)),
    );
    const width = cells.reduce((max, cell) => Math.max(max, cell.length), 0);
    return cells.map((cell) => cell.padEnd(width));
  });
  for (let line = 0; line <= rows.length; line++)
    printLine(
      columns
        .map((cells) => cells[line])
        .join('\t')
        .trimEnd(),
    );
}
