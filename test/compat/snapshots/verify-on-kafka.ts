import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { basename } from 'node:path';
import { partitionName } from '#core/base/topic-partition.ts';
import type { PartitionReport } from '#core/inspect/transactions/partition-report.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { SnapshotManifest } from '#core/snapshot/archive/manifest.ts';
import { startKafka } from '../support/clusters.ts';
import { runWithKafka } from '../support/java.ts';

/** Keeps Kafka from aborting open transactions or deleting records during the check. */
const SETTINGS = [
  'transaction.abort.timed.out.transaction.cleanup.interval.ms=86400000',
  'log.retention.ms=-1',
  'log.cleaner.enable=false',
];
const CLEAN_SHUTDOWN_FILES = ['.kafka_cleanshutdown', 'recovery-point-offset-checkpoint'];
const ISOLATION_LEVELS = ['read_committed', 'read_uncommitted'] as const;

/**
 * Logged when Kafka loads a prepared transaction before its partitions' leaders are known. It then treats the
 * partitions as deleted and completes the transaction without markers.
 *
 * @see Kafka's `TransactionMarkerChannelManager.addTxnMarkersToBrokerQueue`
 */
const MARKERS_SKIPPED_MESSAGE = 'these partitions are likely deleted already and hence can be skipped';
/** Maximum number of Kafka starts. More consecutive failures are not attributed to the race. */
const STARTS_MAX = 4;

/** An extracted log directory, the inspector's reports on it, and the transactions that Kafka must complete. */
export interface ExportedLogs {
  readonly directory: string;
  readonly reports: readonly PartitionReport[];
  readonly decided: SnapshotManifest['decided'];
}

/** Starts Kafka on a copy of the logs, and throws unless Java consumers receive what the inspector reports. */
export async function verifyOnKafka(logs: ExportedLogs, port: number, isClean: boolean): Promise<void> {
  const omitted = ['meta.properties', ...(isClean ? [] : CLEAN_SHUTDOWN_FILES)];
  for (let start = 1; ; start++) {
    let output = '';
    const kafka = await startKafka(port, SETTINGS, {
      onOutput: (text) => {
        output += text;
      },
      prepare: async (logDirectory) => {
        cpSync(logs.directory, logDirectory, {
          recursive: true,
          filter: (path) => !omitted.includes(basename(path)),
        });
        await runWithKafka('RegisterTopics.java', [logDirectory]);
      },
    });
    try {
      return await compareConsumers(kafka.bootstrap, logs);
    } catch (error) {
      if (!output.includes(MARKERS_SKIPPED_MESSAGE) || start === STARTS_MAX) throw error;
    } finally {
      await kafka.stop();
    }
  }
}

async function compareConsumers(bootstrap: string, { reports, decided }: ExportedLogs): Promise<void> {
  // Completing a transaction appends to the internal topics.
  const expected =
    decided.length === 0
      ? reports
      : reports.filter(({ topic }) => !isInternalTopic(topic)).map((report) => applyMarkers(report, decided));
  for (const level of ISOLATION_LEVELS) {
    const input = expected.map((report) => `${report.topic} ${report.partition} ${report[level].endOffset}`);
    const lines = (await runWithKafka('DeliveredOffsets.java', [bootstrap, level], input.join('\n'))).split(
      '\n',
    );
    for (const [index, report] of expected.entries()) {
      const name = `${partitionName(report)} ${level}`;
      const { endOffset, offsets } = report[level];
      assert.deepEqual({ name, ...JSON.parse(lines[index] ?? '') }, { name, endOffset, offsets });
    }
  }
}

/** Returns what consumers receive once Kafka has written the markers of the prepared transactions. */
function applyMarkers(report: PartitionReport, decided: ExportedLogs['decided']) {
  const markers = decided.filter(({ partitions }) => partitions.includes(partitionName(report)));
  const records = report.records
    .filter(({ kind }) => kind === 'data')
    .map(({ offset, verdict, producerId }) => {
      const marker = verdict === 'open' ? markers.find((each) => each.producerId === producerId) : undefined;
      return { offset, status: marker?.outcome ?? verdict };
    });
  const endOffset = report.logEndOffset + markers.length;
  const stableOffset = records.find(({ status }) => status === 'open')?.offset ?? endOffset;
  const delivered = records.filter(({ offset, status }) => offset < stableOffset && status !== 'aborted');
  return {
    ...report,
    read_uncommitted: { ...report.read_uncommitted, endOffset },
    read_committed: { endOffset: stableOffset, offsets: delivered.map(({ offset }) => offset) },
  };
}
