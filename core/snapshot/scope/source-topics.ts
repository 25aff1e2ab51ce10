/** Lists the topics of a source, including the deleted ones of which it still has data. */
import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { CONSUMER_OFFSETS, isInternalTopic, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { findClusterState } from '../source/directory-files.ts';
import { listRecordNames, listUsedTopics, type ScannedLogs, visitTopic } from './coordinator-records.ts';
import { type SourceTopic, toDeletedKey } from './topic-choice.ts';

/** A topic that a cluster or a log directory has now. */
export type PresentTopic = Pick<SourceTopic, 'name' | 'createdAtMs'> & { readonly id?: string };

/** For each mentioned topic, the earliest time at which it is known to have existed. Infinity if it was only subscribed to. */
export type TopicMentions = ReadonlyMap<string, number>;

/** The evidence of a source's topics. */
interface TopicEvidence {
  readonly present: readonly PresentTopic[];
  /** Oldest first. */
  readonly recorded?: readonly (Omit<SourceTopic, 'key'> & { readonly id: string })[];
  readonly mentions?: TopicMentions;
  /** Returns true if a topic that is not present is known to be deleted. A file can also name one whose log was not selected. */
  readonly isDeleted?: (name: string) => boolean;
}

/** Returns the topics of a source. Those of one name are listed oldest first. */
export function listSourceTopics(evidence: TopicEvidence): readonly SourceTopic[] {
  const { present, recorded = [], mentions = new Map<string, number>(), isDeleted } = evidence;
  const byName = new Map(Map.groupBy(recorded, ({ name }) => name));
  for (const { name, id, createdAtMs } of present) {
    const earlier = byName.get(name) ?? [];
    const last = earlier.at(-1);
    if (last && last.deletedSeq === undefined && (id ?? last.id) === last.id) continue;
    // The timeline of a file can end before its logs were captured.
    const firstSeq = last ? Number.MAX_SAFE_INTEGER : 0;
    const ended = earlier.map((each) => ({ ...each, deletedSeq: each.deletedSeq ?? firstSeq - 1 }));
    byName.set(name, [...ended, { name, id: id ?? '', createdAtMs, firstSeq }]);
  }
  for (const [name, usedAtMs] of mentions) {
    const later = byName.get(name) ?? [];
    const isEarlier = later[0] ? usedAtMs < (later[0].createdAtMs ?? -Infinity) : isDeleted?.(name);
    // Nothing tells several such topics apart, so one stands for all of them.
    if (isEarlier) byName.set(name, [{ name, id: 'earlier', firstSeq: 0, deletedSeq: 0 }, ...later]);
    else if (later.length === 0) byName.set(name, [{ name, id: '', firstSeq: 0 }]);
  }
  return [...byName.values()].flat().map(({ id, ...topic }) => ({
    ...topic,
    key: topic.deletedSeq === undefined ? topic.name : toDeletedKey({ name: topic.name, id }),
  }));
}

/** Reads the names of the topics in the coordinators' records. Throws the errors of the source. */
export async function readTopicMentions(logs: ScannedLogs, task: Task): Promise<TopicMentions> {
  const mentions = new Map<string, number>();
  for (const topic of [TRANSACTION_STATE, CONSUMER_OFFSETS])
    await visitTopic(logs, topic, task, (record) => {
      for (const [kind, name] of listRecordNames(topic, record)) {
        const knownMs = mentions.get(name) ?? Infinity;
        if (kind !== 'topic' || isInternalTopic(name) || knownMs <= record.timestamp) continue;
        mentions.set(name, listUsedTopics(topic, record).includes(name) ? record.timestamp : knownMs);
      }
    });
  return mentions;
}

/**
 * Returns the topics of a log directory. Only Fencepost's own directory shows which topics were deleted: that of another broker has no
 * creation times, and lacks the topics that are hosted elsewhere.
 */
export async function describeDirectory(disk: Disk, directory: string, names: readonly string[], task: Task) {
  const state = await findClusterState(disk, directory, task);
  const stored = new Map(state?.topics.map((topic) => [topic.name, topic]));
  // A copy of a log snapshot has unknown defaults, but its internal topics were created by Fencepost.
  const isComplete =
    state?.hasUnknownDefaults === false ||
    state?.topics.some(({ name, createdAtMs }) => isInternalTopic(name) && createdAtMs !== undefined) ===
      true;
  // The folder of one broker lacks the logs of the topics that only others have.
  const all = new Set([...names, ...[...stored.keys()].filter((name) => !isInternalTopic(name))]);
  return {
    present: [...all].map((name): PresentTopic => stored.get(name) ?? { name }),
    isOwn: state !== undefined && state.importedMetadataOffset === undefined,
    isDeleted: (name: string) => isComplete && !stored.has(name),
  };
}
