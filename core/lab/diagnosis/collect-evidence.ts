import type { Clock } from '#core/base/clock.ts';
import type { Message } from '#core/base/message.ts';
import { onAbort, type Task, type TaskControl } from '#core/base/task.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { Coverage } from '#core/doctor/coverage.ts';
import type {
  CorruptFileEvidence,
  DeletedOffset,
  Evidence,
  OpenTransactionEvidence,
} from '#core/doctor/evidence.ts';
import { SAMPLE_SIZE_MIN } from '#core/doctor/rules/traffic-rules.ts';
import { findSkipReason, isRebuildable } from '#core/format/corruption-messages.ts';
import type { History } from '#core/history/history.ts';
import { listCopyNotes } from '#core/inspect/cluster-copies.ts';
import { readDeletedEndOffset } from '#core/inspect/pages/partition-state.ts';
import { describeSkippedFolders } from '#core/inspect/read/skipped-folders.ts';
import type { ScanWorker } from '#core/inspect/scan/scan-worker.ts';
import { isTransactionStateLog } from '#core/inspect/transactions/transaction-log.ts';
import type { PartitionView, SourcePartitionView } from '#core/inspect/views/log-views.ts';
import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import {
  COPY_CODES,
  FINDING_CODES,
  type FindingCode,
  REPLICA_CODES,
} from '#core/lab-api/views/diagnosis-views.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { type Cluster, isBrokerRunning } from '../cluster/cluster.ts';
import type { LoadedDirectory, LogSource } from '../cluster/logs/log-source.ts';
import { countLag } from '../views/count-lag.ts';
import { findUncreatableTopic } from './find-uncreatable-topic.ts';
import { readRequestHistory } from './read-request-history.ts';
import {
  SCAN_BYTES_MAX,
  sampleOpenTransaction,
  sampleRecords,
  sampleStateLog,
  TAIL_OFFSETS,
} from './sample-logs.ts';
import { groupStateRecords } from './state-records.ts';

const OPEN_TRANSACTION_CHECKS = ['hanging-transaction', 'lso-blocked', 'pending-offsets'] as const;
const COORDINATOR_CHECKS = ['hanging-transaction', 'stuck-in-prepare'] as const;
const HISTORY_CHECKS = ['fencing-loop', 'producer-fenced', 'transactional-id-expired'] as const;
const LAG_CHECKS = ['lag-without-records'] as const;
const GROUP_CHECKS = ['offset-below-log-start', ...LAG_CHECKS] as const;
const TRAFFIC_CHECKS = ['key-skew'] as const;
const FILE_CHECKS = ['corrupt-file', 'missing-indexes'] as const;
/** The checks that read records. */
const RECORD_CHECKS = [
  ...new Set([
    ...OPEN_TRANSACTION_CHECKS,
    ...COORDINATOR_CHECKS,
    ...HISTORY_CHECKS,
    ...GROUP_CHECKS,
    ...TRAFFIC_CHECKS,
  ]),
];
/** The checks that depend on a cluster's polled metadata, offsets or coordinator state. */
const CLUSTER_STATE_CHECKS = FINDING_CODES.filter(
  (code) => ![...FILE_CHECKS, ...COPY_CODES].some((check) => check === code),
);

/** A directory without a clean shutdown marker is treated as no longer in use after this time without a write. */
const DIRECTORY_INACTIVE_AFTER_MS = 30_000;
/**
 * The largest consumer lag, in offsets, that the `lag-without-records` check scans. A larger lag is assumed to include
 * records that the group has yet to consume.
 */
const LAG_MAX = 10_000;

/** The source to diagnose, and optional ways to examine it further. */
export interface DiagnosisOptions extends TaskControl {
  readonly source: LogSource;
  readonly clock: Clock;
  /** The cluster that the source reads. Omitted for files. */
  readonly cluster?:
    | Pick<
        Cluster,
        | 'bootstrap'
        | 'clientPlatform'
        | 'admin'
        | 'metadata'
        | 'brokerAddresses'
        | 'refresh'
        | 'failure'
        | 'control'
        | 'brokerEvents'
      >
    | undefined;
  /** Set if the cluster has stopped for good. Ages are then measured from this time. */
  readonly stoppedAtMs?: number | undefined;
  /** The requests and epoch bumps that the lab recorded for this source. */
  readonly history?: History | undefined;
  /** An exception, log excerpt or error name to explain. */
  readonly errorText?: string | undefined;
  /** If given, verifies every batch. Otherwise only the corruption that the source has already found is reported. */
  readonly scanWorker?: ScanWorker | undefined;
  /** Maps a file's path to the path that suggested commands use. */
  readonly toCommandPath?: (path: string) => string;
}

interface Context extends DiagnosisOptions {
  readonly task: Task;
  readonly coverage: Coverage;
}

type Partitions = readonly SourcePartitionView[];

/**
 * Reads the evidence for all rules. Reads that fail or exceed a limit are recorded in `coverage`.
 * @throws {TaskCancelledError}
 */
export async function collectEvidence(context: Context): Promise<Evidence> {
  const { source, clock, task, cluster, history, coverage } = context;
  const directory = source.loadDirectory && (await task.race(source.loadDirectory()));
  await refreshCluster(context);
  const partitions = await listPartitions(context);
  // Taken before the state is read, so that a slow diagnosis does not make transactions appear older.
  const nowMs = context.stoppedAtMs ?? clock.nowMs();
  const state = await readTransactions(context, partitions);
  const { tls, sasl } = cluster?.clientPlatform.security ?? {};
  const bootstrap = context.stoppedAtMs === undefined ? cluster?.bootstrap : undefined;
  const evidence = {
    ...state,
    target: { bootstrap: bootstrap ?? 'localhost:9092', isSecured: Boolean(tls ?? sasl) },
    degradedPartitions: await readDegradedPartitions(context, partitions),
    uncreatableTopics: await readUncreatableTopics(context),
    // Read before the state records, so that these include the cause of every rejection.
    requests: history && readRequestHistory(history, cluster),
    ...(await readTransactionStateHistories(context, partitions, state.transactions?.length !== 0)),
    topics: new Set(partitions.map(({ topic }) => topic)),
    ...(await readGroupOffsets(context, partitions, directory)),
    samples: await readSamples(context, partitions),
    ...(await checkFiles(context, partitions, directory)),
    copyNotes: [...listCopyNotes(partitions), ...describeSkippedFolders(directory?.skippedFolders ?? [])],
    skipped: coverage.skipped,
  };
  if (directory === undefined) return { ...evidence, origin: 'cluster', observedAtMs: nowMs };
  const observedAtMs = directory.timeMs ?? -1;
  const isFinal =
    directory.isCleanlyStopped === true || Math.abs(nowMs - observedAtMs) >= DIRECTORY_INACTIVE_AFTER_MS;
  return { ...evidence, origin: isFinal ? 'final-files' : 'changing-files', observedAtMs };
}

/**
 * Polls a remote cluster, whose cached state can be a minute old. Skips a failing one, because its poll waits for request
 * timeouts and its state is reported as out of date.
 */
async function refreshCluster({ cluster, task }: Context): Promise<void> {
  if (cluster?.refresh && !cluster.failure) await task.race(cluster.refresh());
}

async function listPartitions({ source, task, coverage }: Context): Promise<Partitions> {
  const partitions = await task.race(source.listPartitions(task));
  const unknown = partitions.find(({ isEndKnown, isLsoKnown }) => !isEndKnown || !isLsoKnown);
  if (unknown !== undefined) {
    const reason = diagnosisMessage('diagnosis.skip.offsets', { partition: partitionName(unknown) });
    coverage.skip([...OPEN_TRANSACTION_CHECKS, 'offset-below-log-start', ...TRAFFIC_CHECKS], reason);
  }
  // The coordinator records only a topic's name, so its state cannot be matched with either of two topics of one name.
  const isAmbiguous = ({ copy }: SourcePartitionView) => copy?.storedTopic !== undefined;
  const [conflict] = listCopyNotes(partitions.filter(isAmbiguous));
  if (conflict !== undefined) coverage.skip(OPEN_TRANSACTION_CHECKS, conflict);
  // A transaction that appears open may end in a segment that was not read.
  return partitions.map((log) =>
    isAmbiguous(log) || log.corruptions.some(({ kind }) => kind === 'unreadable')
      ? { ...log, isLsoKnown: false }
      : log,
  );
}

async function readUncreatableTopics({ cluster, coverage }: Context): Promise<Evidence['uncreatableTopics']> {
  if (cluster === undefined || cluster.failure) return [];
  const found = await coverage.readEach(
    ['too-few-brokers'],
    [TRANSACTION_STATE, CONSUMER_OFFSETS] as const,
    (topic) => findUncreatableTopic(cluster, topic),
  );
  return found.filter((each) => each !== undefined);
}

async function readDegradedPartitions(
  { cluster, coverage, stoppedAtMs }: Context,
  partitions: Partitions,
): Promise<Evidence['degradedPartitions']> {
  if (cluster === undefined) return [];
  // Without a running broker, the metadata can still name a partition's last leader.
  if (stoppedAtMs === undefined && !isBrokerRunning(cluster))
    coverage.skip(REPLICA_CODES, labMessage('lab.brokerDown'));
  const degraded = partitions
    .flatMap(({ topic, partition, replication }) => (replication ? { topic, partition, ...replication } : []))
    .filter(({ leader, replicas, isr }) => leader < 0 || isr.length < replicas.length);
  const topics = new Set(degraded.filter(({ leader }) => leader >= 0).map(({ topic }) => topic));
  const minIsrs = new Map(
    await coverage.readEach(
      ['below-min-isr'],
      [...topics],
      async (topic) => [topic, await cluster.admin.getMinInSyncReplicas(topic)] as const,
    ),
  );
  return degraded.map((each) => ({ ...each, minIsr: minIsrs.get(each.topic) }));
}

async function listOpenTransactions(
  { source, coverage }: Context,
  partitions: Partitions,
): Promise<readonly OpenTransactionEvidence[]> {
  const lists = await coverage.readEach(OPEN_TRANSACTION_CHECKS, partitions, async (log) => {
    const { topic, partition, logStartOffset, logEndOffset } = log;
    const open = await (await source.openPartition(log)).listOpenTransactions();
    return open
      .filter(({ firstOffset }) => firstOffset < logEndOffset)
      .sort((a, b) => a.firstOffset - b.firstOffset)
      .map(({ producerId, epoch, firstOffset }, index) => {
        const lso = index === 0 ? Math.max(firstOffset, logStartOffset) : null;
        return { topic, partition, producerId, epoch, firstOffset, lso, logEndOffset };
      });
  });
  return lists.flat();
}

/**
 * Reads the transaction coordinators' state, and then the open transactions of each partition.
 *
 * The order prevents false reports of hanging transactions. A transaction that ends between the two reads is no longer
 * open in its partition. One that begins after `partitions` was listed is ignored, because its first offset is at or
 * above the listed log end offset.
 */
async function readTransactions(context: Context, partitions: Partitions) {
  const { source, task, coverage, cluster } = context;
  const countBlocked = (log: PartitionView) => log.logEndOffset - log.lastStableOffset;
  const blocked = partitions
    .filter((log) => log.isLsoKnown && (countBlocked(log) > 0 || log.openTransactions.length > 0))
    .sort((a, b) => countBlocked(b) - countBlocked(a));
  // A poll reads the coordinators before the partitions, so the first one can miss a transaction that it finds open.
  if (blocked.length > 0) await refreshCluster(context);
  const transactions = await coverage.read(COORDINATOR_CHECKS, () => source.listTransactions(task));
  if (transactions === null)
    coverage.skip(COORDINATOR_CHECKS, diagnosisMessage('diagnosis.skip.noTransactions'));
  const failure = cluster?.failure;
  if (failure) coverage.skip(CLUSTER_STATE_CHECKS, failure.localizable.message);
  const written = (transactions ?? []).flatMap((each) => (each.state === 'Ongoing' ? each.partitions : []));
  skipIfMissing(context, OPEN_TRANSACTION_CHECKS, partitions, written);
  const open = await listOpenTransactions(context, blocked);
  const owned = new Set(transactions?.map(({ producerId }) => producerId));
  if (transactions && open.some(({ producerId }) => !owned.has(producerId)))
    coverage.skip(['hanging-transaction'], diagnosisMessage('diagnosis.skip.noOwner'));
  const samples = new Map(
    await coverage.readEach(
      OPEN_TRANSACTION_CHECKS,
      open,
      async (each) => [each, await sampleOpenTransaction(source, each, task)] as const,
    ),
  );
  return {
    transactions: transactions ?? null,
    isStale: Boolean(failure),
    openTransactions: open.map((each) => ({ ...each, ...samples.get(each) })),
  };
}

/** Reports checks as incomplete if files lack a partition that a coordinator refers to, as a filtered log snapshot can. */
function skipIfMissing(
  { cluster, coverage }: Context,
  checks: readonly FindingCode[],
  partitions: Partitions,
  referenced: readonly TopicPartition[],
): void {
  if (cluster !== undefined) return;
  const names = new Set(partitions.map(partitionName));
  const partition = referenced.map(partitionName).find((name) => !names.has(name));
  if (partition !== undefined)
    coverage.skip(checks, diagnosisMessage('diagnosis.skip.missing', { partition }));
}

function countOffsets({ logStartOffset, logEndOffset }: PartitionView): number {
  return logEndOffset - logStartOffset;
}

async function readTransactionStateHistories(
  { source, task, coverage, history }: Context,
  partitions: Partitions,
  mayHaveTransactions: boolean,
): Promise<Pick<Evidence, 'histories' | 'expiries'>> {
  const logs = partitions.filter((log) => isTransactionStateLog(log) && countOffsets(log) > 0);
  if (logs.length === 0 && mayHaveTransactions)
    coverage.skip(HISTORY_CHECKS, diagnosisMessage('diagnosis.skip.noTransactions'));
  if (logs.some((log) => countOffsets(log) > TAIL_OFFSETS))
    coverage.skip(HISTORY_CHECKS, diagnosisMessage('diagnosis.skip.history', { count: TAIL_OFFSETS }));
  const records = await coverage.readEach(HISTORY_CHECKS, logs, (log) => sampleStateLog(source, log, task));
  return groupStateRecords(records.flat(), history?.epochs);
}

/** The offsets are read after `partitions`, so a group that has since caught up is not reported as below a log start. */
async function readGroupOffsets(
  context: Context,
  partitions: Partitions,
  directory: LoadedDirectory | undefined,
): Promise<Pick<Evidence, 'lags' | 'deletedOffsets'>> {
  const { source, task, coverage } = context;
  const groups = await coverage.read(GROUP_CHECKS, () => source.listGroups(task));
  if (groups === null)
    coverage.skip(['pending-offsets', ...GROUP_CHECKS], diagnosisMessage('diagnosis.skip.noGroups'));
  skipIfMissing(
    context,
    GROUP_CHECKS,
    partitions,
    (groups ?? []).flatMap((group) => group.partitions),
  );
  const offsets = (groups ?? []).flatMap(({ groupId, partitions }) =>
    partitions.flatMap(({ topic, partition, committedOffset, lag }) =>
      committedOffset === null || lag === null ? [] : { groupId, topic, partition, committedOffset, lag },
    ),
  );
  const logStarts = new Map(partitions.map((log) => [partitionName(log), log.logStartOffset]));
  const belowStart = offsets
    .map(({ lag, ...each }) => ({
      ...each,
      logStartOffset: logStarts.get(partitionName(each)) ?? 0,
      highWatermark: each.committedOffset + lag,
    }))
    .filter(
      ({ committedOffset, logStartOffset }) => committedOffset >= 0 && committedOffset < logStartOffset,
    );
  const lagging = offsets.filter(({ lag }) => lag > 0 && lag <= LAG_MAX).sort((a, b) => a.lag - b.lag);
  const lags = await coverage.readEach(LAG_CHECKS, lagging, async (each) => {
    const { committedOffset: fromOffset, lag } = each;
    const range = { fromOffset, toOffset: fromOffset + lag, offsetsMax: LAG_MAX, bytesMax: SCAN_BYTES_MAX };
    return { ...each, counts: await countLag(await source.openPartition(each), range, task) };
  });
  const mayLackSegments = directory?.hasAllSegments === false;
  return { lags, deletedOffsets: mayLackSegments ? await confirmDeleted(context, belowStart) : belowStart };
}

/** Returns the committed offsets that the files prove to be deleted, and reports the check as incomplete if there are others. */
async function confirmDeleted(
  { source: { files }, coverage }: Context,
  candidates: readonly DeletedOffset[],
): Promise<readonly DeletedOffset[]> {
  const confirmed: DeletedOffset[] = [];
  for (const each of candidates) {
    const deletedEnd = files ? readDeletedEndOffset(files.disk, await files.findPartition(each)) : 0;
    const params = { partition: partitionName(each), offset: each.logStartOffset };
    if (each.committedOffset < deletedEnd)
      confirmed.push({ ...each, logStartOffset: Math.min(each.logStartOffset, deletedEnd) });
    else coverage.skip(['offset-below-log-start'], diagnosisMessage('diagnosis.skip.firstSegments', params));
  }
  return confirmed;
}

function readSamples(
  { source, task, coverage }: Context,
  partitions: Partitions,
): Promise<Evidence['samples']> {
  const logs = partitions
    .filter(({ isInternal, isEndKnown }) => !isInternal && isEndKnown)
    .sort((a, b) => countOffsets(b) - countOffsets(a));
  const topics = [...Map.groupBy(logs, ({ topic }) => topic).values()].flatMap((all) => {
    const [largest] = all;
    return largest && countOffsets(largest) >= SAMPLE_SIZE_MIN ? { largest, all } : [];
  });
  return coverage.readEach(TRAFFIC_CHECKS, topics, async ({ largest, all }) => ({
    ...(await sampleRecords(source, largest, task)),
    offsetCounts: all.map(countOffsets),
  }));
}

async function checkFiles(
  {
    source,
    coverage,
    scanWorker,
    signal,
    onProgress = () => undefined,
    toCommandPath = (path) => path,
  }: Context,
  partitions: Partitions,
  directory: LoadedDirectory | undefined,
): Promise<Pick<Evidence, 'corruptFiles' | 'unindexedPartitions'>> {
  const { files } = source;
  if (files === undefined) {
    coverage.skip(FILE_CHECKS, diagnosisMessage('diagnosis.skip.noFiles'));
    return { corruptFiles: [], unindexedPartitions: [] };
  }
  const isVerified = partitions.every(({ isChecked, segments }) => isChecked || segments.length === 0);
  if (!isVerified && !scanWorker) coverage.skip(FILE_CHECKS, diagnosisMessage('diagnosis.skip.unverified'));
  const summary =
    isVerified || !scanWorker
      ? undefined
      : await coverage.read(FILE_CHECKS, () =>
          files.summarize((options) => {
            const { result, cancel } = scanWorker.startSummary(
              { ...options, topic: null, partition: 0 },
              onProgress,
            );
            return { result: result.finally(onAbort(signal, cancel)), cancel };
          }),
        );
  const scanned = new Map(summary?.partitions.map((each) => [partitionName(each), each.corruptions]));
  const checked = partitions.map(({ topic, partition, corruptions }) => ({
    location: { topic, partition },
    problems: [...(scanned.get(partitionName({ topic, partition })) ?? []), ...corruptions],
  }));
  const corrupt = checked.flatMap(({ location, problems }) => {
    const all = problems.filter(
      (problem) =>
        problem.kind !== 'too-large' && !isRebuildable(problem) && !findSkipReason(problem.messages.found),
    );
    // A corrupt segment also invalidates its indexes, so it is the cause to report.
    const inLog = all.filter(({ kind }) => kind !== 'side-file');
    const reported = inLog.length > 0 ? inLog : all;
    const [first] = reported;
    const otherCount = new Set(reported.map(({ file }) => file)).size - 1;
    return first ? { ...first, ...first.messages, location, otherCount } : [];
  });
  const inPartitions = await coverage.readEach(FILE_CHECKS, corrupt, async (each) => ({
    ...each,
    path: `${(await files.findPartition(each.location)).directory}/${each.file}`,
  }));
  const outside = (directory?.files ?? []).flatMap(
    ({ name: file, corruption: found }): CorruptFileEvidence[] => {
      const path = `${files.directory}/${file}`;
      return found && !findSkipReason(found)
        ? [{ location: undefined, file, path, kind: 'side-file', position: 0, expected: null, found }]
        : [];
    },
  );
  for (const { location, problems } of checked)
    for (const { file, kind, messages } of problems) {
      const name = partitionName(location);
      const checks = kind === 'unreadable' ? [...FILE_CHECKS, ...RECORD_CHECKS] : FILE_CHECKS;
      skipIfUnread(coverage, checks, file === name ? name : `${name}/${file}`, messages.found);
    }
  for (const { name, corruption } of directory?.files ?? [])
    if (corruption) skipIfUnread(coverage, FILE_CHECKS, name, corruption);
  return {
    corruptFiles: [...inPartitions, ...outside].map((each) => ({ ...each, path: toCommandPath(each.path) })),
    unindexedPartitions: checked
      .filter(({ problems }) => problems.some(isRebuildable))
      .map(({ location }) => location),
  };
}

/** Reports checks as incomplete if a file was skipped. It is no finding: the file may be intact, and a command would follow its link. */
function skipIfUnread(
  coverage: Coverage,
  checks: readonly FindingCode[],
  file: string,
  found: Message,
): void {
  const reason = findSkipReason(found);
  if (reason !== undefined)
    coverage.skip(checks, diagnosisMessage('diagnosis.skip.unread', { file, reason }));
}
