import type { FileKind, PartitionView } from '#core/inspect/views/log-views.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import type { ProducerHistory } from '../history/producer-history.ts';

/** The files that belong to a partition rather than to one segment. */
export const PARTITION_FILES: readonly { readonly name: string; readonly kind: FileKind }[] = [
  { name: 'leader-epoch-checkpoint', kind: 'leader-epoch-checkpoint' },
  { name: 'partition.metadata', kind: 'partition-metadata' },
];

/** Returns a partition's offsets, segments and open transactions. */
export function toPartitionView(
  log: PartitionLog,
  history: ProducerHistory,
  getFileSize: (path: string) => number | undefined,
): PartitionView {
  const { topic, partition } = log.topicPartition;
  const shared = PARTITION_FILES.flatMap(({ name, kind }) => {
    const sizeBytes = getFileSize(`${log.directory}/${name}`);
    return sizeBytes === undefined ? [] : [{ name, kind, sizeBytes }];
  });
  return {
    topic,
    partition,
    isInternal: topic.startsWith('__'),
    leaderEpoch: log.leaderEpoch,
    sizeBytes: log.sizeBytes,
    logStartOffset: log.logStartOffset,
    lastStableOffset: log.lastStableOffset,
    highWatermark: log.highWatermark,
    logEndOffset: log.logEndOffset,
    segments: log.segments().map(({ baseOffset, nextOffset, sizeBytes, isActive, files }) => ({
      baseOffset,
      nextOffset,
      sizeBytes,
      isActive,
      files: [...files, ...shared],
    })),
    openTransactions: log
      .activeProducers()
      .filter((producer) => producer.currentTxnStartOffset >= 0)
      .map(({ producerId, producerEpoch, currentTxnStartOffset }) => ({
        producerId,
        epoch: producerEpoch,
        firstOffset: currentTxnStartOffset,
        process: history.findProcessId(producerId, producerEpoch),
      }))
      .sort((a, b) => a.firstOffset - b.firstOffset),
  };
}
