import type { Cancel } from '#core/base/clock.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { BrokerNode } from '#core/broker/broker-node.ts';
import type { BrokerOptions } from '#core/broker/broker-options.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { captureLiveLogs, type LiveLogs } from '#core/snapshot/source/captured-logs.ts';
import { findPreparedTransactions } from '#core/snapshot/source/prepared-transactions.ts';
import { snapshotLiveLogs } from '#core/snapshot/source/snapshot-live-logs.ts';
import type { ClusterFiles, ClusterMetadata } from '../../cluster/cluster.ts';
import type { BrokerRouter } from './broker-router.ts';

interface EmbeddedFilesOptions extends Pick<BrokerOptions, 'platform' | 'directory'> {
  readonly metadata: ClusterMetadata;
  /** The IDs of the topics that were created since the lab started. */
  readonly createdTopicIds: ReadonlySet<string>;
  /** Returns true once the cluster has shut down for good, so that its files can no longer change. */
  readonly isClosed: () => boolean;
}

/** Creates the `files` capability of the embedded brokers. It reads each partition from its leader. */
export function createEmbeddedFiles(
  router: BrokerRouter,
  { platform: { disk, clock }, directory, metadata, createdTopicIds, isClosed }: EmbeddedFilesOptions,
): ClusterFiles {
  const listPreparedTransactions = () =>
    findPreparedTransactions(
      metadata.transactions().map((entry) => ({ ...entry, partitions: entry.partitions.map(partitionName) })),
    );
  const countRestarts = () => router.nodes.reduce((sum, { restartCount }) => sum + restartCount, 0);
  return {
    capture: () => router.whenReadable().then(() => captureLiveLogs(toLeaderLogs(router, directory))),
    async snapshot(partitionFilter) {
      // The logs of brokers that are down are readable, so that saving a run need not start them.
      await router.whenReadable();
      const restartCount = countRestarts();
      const logs = toLeaderLogs(router, directory);
      const snapshot = await snapshotLiveLogs({
        disk,
        clock,
        logs,
        partitionFilter,
        listPreparedTransactions,
      });
      if (isClosed()) return { ...snapshot, point: 'closed' };
      // Fail the export after a broker restart, because recovery may rebuild or delete the captured files.
      const assertUnchanged = (): void => {
        if (countRestarts() !== restartCount || router.nodes.some(({ state }) => state === 'starting'))
          throw labError('SOURCE_CHANGED', labMessage('lab.brokerRestarted'), 'hint.exportAgain');
      };
      return { ...snapshot, assertUnchanged };
    },
    async removeDeleted() {
      await Promise.all(router.nodes.map(({ broker }) => broker.logs.removeDeletedFiles()));
    },
    hasRecordsFromLaterRun: (topicId, leaderEpochs) =>
      !createdTopicIds.has(topicId) &&
      router
        .listReplicas()
        .some(
          ({ log }) =>
            log.topicId === topicId &&
            hasRecordsAfterEpoch(log, leaderEpochs[log.topicPartition.partition] ?? -1),
        ),
    readBatches(partition, fromOffset) {
      const log = router.findReplica(partition)?.log;
      return log === undefined ? [] : [...log.batchesFrom(Math.max(fromOffset, log.logStartOffset))];
    },
  };
}

/**
 * Presents the leaders' logs as those of a single broker with the node ID and directory ID of the first
 * broker.
 */
function toLeaderLogs(router: BrokerRouter, directory: string): LiveLogs {
  const { clusterId, nodeId, directoryId } = (router.nodes[0] ?? router.anyNode).broker.logs;
  return {
    directory,
    clusterId,
    nodeId,
    directoryId,
    partitions: () => router.listReplicas().map(({ log }) => log),
    get: (partition) => router.findReplica(partition)?.log,
    async hold() {
      const releases = await Promise.all(router.nodes.map(holdLogs));
      return () => {
        for (const release of releases) release();
      };
    },
  };
}

async function holdLogs({ broker, state }: BrokerNode): Promise<Cancel> {
  const held = broker.logs.hold();
  // A paused broker does not finish its cleaning round, for which `hold` waits.
  return state === 'paused' ? () => void held.then((release) => release()) : held;
}

/**
 * Returns true if a log has data batches from a later leader epoch, or any if `leaderEpoch` is −1. Every broker start bumps the
 * leader epochs, so these may have been written after the lab that created the topic had exited.
 */
function hasRecordsAfterEpoch(log: PartitionLog, leaderEpoch: number): boolean {
  const endOffset = leaderEpoch < 0 ? 0 : log.endOffsetForEpoch(leaderEpoch).endOffset;
  const fromOffset = Math.max(endOffset, log.logStartOffset);
  if (fromOffset >= log.logEndOffset) return false;
  for (const batch of log.batchesFrom(fromOffset)) if (!batch.isControl) return true;
  return false;
}
