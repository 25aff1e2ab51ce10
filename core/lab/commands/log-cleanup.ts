/** The sandbox's controls for segments, retention and compaction. They need the embedded brokers. */
import { partitionName } from '#core/base/topic-partition.ts';
import { PRESENT } from '#core/history/timeline.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import {
  type ForeignRecords,
  LOG_CONFIGS,
  LOG_LIMITS,
  type LogConfigs,
} from '#core/lab-api/views/cleanup-views.ts';
import { type ClusterPartition, requireCapability } from '../cluster/cluster.ts';
import type { Lab } from '../lab.ts';
import { TOPIC_DISK_LIMITS } from '../sandbox/disk-limits.ts';
import { checkSandboxTopic } from './sandbox-topics.ts';

/** Implements `topics.configs`. */
export function readLogConfigs(lab: Lab, topic: string | null): LogConfigs {
  const control = requireCapability(lab.cluster, 'control');
  const all = control.resolveTopicConfigs(topic === null ? TOPIC_DISK_LIMITS : getOverrides(lab, topic));
  return Object.fromEntries(LOG_CONFIGS.map((name) => [name, all[name] ?? '']));
}

/** Implements `topics.configure`. @throws {ConfigException} If a value is invalid. */
export async function configureSandboxTopic(
  lab: Lab,
  { topic, configs, isConfirmed }: InputOf<'topics.configure'>,
): Promise<ForeignRecords | null> {
  await checkSandboxTopic(lab, topic);
  const control = requireCapability(lab.cluster, 'control');
  const overrides = { ...getOverrides(lab, topic), ...configs };
  const isRisky = removesSooner(readLogConfigs(lab, topic), control.resolveTopicConfigs(overrides));
  const foreign =
    isRisky && !isConfirmed ? findForeignRecords(lab, lab.cluster.metadata.partitions(topic)) : null;
  if (foreign !== null) return foreign;
  control.configureTopic(topic, overrides);
  lab.stateReporter.request();
  return null;
}

/** Implements `topics.rollSegment`. @throws {LabError} BAD_INPUT if the active segment is empty. */
export async function rollSandboxSegment(
  lab: Lab,
  { isConfirmed, ...partition }: InputOf<'topics.rollSegment'>,
): Promise<ForeignRecords | null> {
  await checkSandboxTopic(lab, partition.topic);
  const log = lab.cluster.metadata.partition(partition);
  // The cleaner compacts a closed segment by itself.
  const isRisky = readLogConfigs(lab, partition.topic)['cleanup.policy']?.includes('compact');
  const foreign = isRisky && !isConfirmed && log ? findForeignRecords(lab, [log]) : null;
  if (foreign === null && !requireCapability(lab.cluster, 'control').rollSegment(partition))
    throw labError('BAD_INPUT', labMessage('lab.emptySegment', { partition: partitionName(partition) }));
  return foreign;
}

/** Implements `topics.cleanLog`. */
export async function cleanSandboxLog(
  lab: Lab,
  { isConfirmed, ...partition }: InputOf<'topics.cleanLog'>,
): Promise<ForeignRecords | null> {
  await checkSandboxTopic(lab, partition.topic);
  const control = requireCapability(lab.cluster, 'control');
  const log = lab.cluster.metadata.partition(partition);
  const foreign = isConfirmed || log === undefined ? null : findForeignRecords(lab, [log]);
  if (foreign === null)
    await lab.removals.ignoreDuring(() => control.cleanLog(partition), partitionName(partition));
  return foreign;
}

function getOverrides({ cluster }: Lab, topic: string): LogConfigs {
  const overrides = cluster.metadata.topic(topic)?.overrides;
  if (overrides === undefined) throw labError('BAD_INPUT', labMessage('lab.topicGone', { topic }));
  return overrides;
}

/** Returns true if a change adds a cleanup policy or lowers a limit. */
function removesSooner(before: LogConfigs, after: LogConfigs): boolean {
  const toLimit = (text: string | undefined) => (Number(text) < 0 ? Infinity : Number(text));
  const policies = after['cleanup.policy']?.split(',') ?? [];
  return (
    policies.some((policy) => !before['cleanup.policy']?.includes(policy)) ||
    Object.values(LOG_LIMITS)
      .flat()
      .some((name) => toLimit(after[name]) < toLimit(before[name]))
  );
}

/** Returns null only if the history shows that the lab's own clients wrote every record of these logs. */
function findForeignRecords(
  { history, workspaces }: Lab,
  logs: readonly ClusterPartition[],
): ForeignRecords | null {
  let isRecorded = true;
  for (const { topicPartition, logStartOffset, logEndOffset } of logs) {
    let next = logStartOffset;
    for (const { append, attempt } of history.partitions.find(topicPartition)?.read(PRESENT) ?? []) {
      if (append.lastOffset < logStartOffset) continue;
      if (attempt && !workspaces.isLabClient(attempt.request.clientId ?? '')) return 'external';
      if (append.baseOffset <= next && (attempt || append.marker !== '')) next = append.lastOffset + 1;
    }
    isRecorded &&= next >= logEndOffset;
  }
  return isRecorded ? null : 'unknown';
}
