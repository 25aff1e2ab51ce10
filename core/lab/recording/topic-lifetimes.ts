import type { TopicState } from '#core/events/cluster-fields.ts';
import { countBy, type Seq } from '#core/history/timeline.ts';
import type { TopicSpan } from '#core/lab-api/views/story-views.ts';
import type { SourceTopic } from '#core/snapshot/scope/topic-choice.ts';
import { findHistory, listHistories, listRecordedEvents, type Recording } from './recording.ts';

type Identity = Pick<TopicState, 'name' | 'id' | 'workspace' | 'createdAtMs'>;

/** A recorded topic in its last state. */
export type RecordedTopic = Identity & TopicSpan & Pick<SourceTopic, 'firstSeq' | 'deletedSeq'>;

/**
 * Returns each recorded topic, including the deleted ones. Topics of the same name are listed oldest first. A topic of the demo that an
 * external client wrote to moves to the sandbox when that demo ends.
 */
export function listTopicLifetimes(recording: Recording): readonly RecordedTopic[] {
  const events = listRecordedEvents(recording).filter(({ type }) => type.startsWith('topic.'));
  const { cluster, last } = recording.history;
  const deletions = Map.groupBy(
    events.filter((event) => event.type === 'topic.deleted'),
    ({ data }) => data.topic,
  );
  const findDeletion = (name: string, afterSeq: Seq) => {
    const ofName = deletions.get(name) ?? [];
    return ofName[countBy(ofName, afterSeq)]?.seq ?? Infinity;
  };
  const states = [
    ...listHistories(recording).flatMap(({ cluster, first }) =>
      cluster.listTopics(first).map((state) => ({ state, seq: first })),
    ),
    ...events.flatMap(({ type, data, seq, atMs }): { state: Identity; seq: number }[] => {
      if (type === 'topic.described') return data.state ? [{ state: data.state, seq }] : [];
      if (type !== 'topic.created') return [];
      // A topic is described only some time after its creation, and never if it is deleted by then.
      const { topic: name, topicId: id } = data;
      const isUsed = cluster.findTopic(name) || findDeletion(name, seq) < Infinity;
      return isUsed
        ? [{ state: { name, id, workspace: 'sandbox', createdAtMs: Math.floor(atMs) }, seq }]
        : [];
    }),
    ...cluster.listTopics().map((state) => ({ state, seq: last })),
  ].sort((a, b) => a.seq - b.seq);
  const replaced: RecordedTopic[] = [];
  const latest = new Map<string, RecordedTopic>();
  for (const { state, seq } of states) {
    const { name, id, workspace, createdAtMs } = state;
    let topic = latest.get(name) ?? { name, id, workspace, firstSeq: seq };
    if (topic.id !== id) {
      // The deletion itself may have left the recording.
      const sinceSeq = Math.min(findDeletion(name, topic.firstSeq), seq);
      replaced.push({ ...topic, endSeq: sinceSeq, deletedSeq: sinceSeq });
      // Versions before 0.10.0 did not record the time.
      const seenAtMs = findHistory(recording, seq)?.timeAt(seq);
      topic = { name, id, workspace, sinceSeq, firstSeq: seq, createdAtMs: seenAtMs };
    }
    latest.set(name, { ...topic, workspace, createdAtMs: createdAtMs ?? topic.createdAtMs });
  }
  return [
    ...replaced,
    ...Array.from(latest.values(), (topic) =>
      cluster.findTopic(topic.name)
        ? topic
        : { ...topic, deletedSeq: Math.min(findDeletion(topic.name, topic.firstSeq), last) },
    ),
  ];
}
