import type { TopicState } from '#core/events/cluster-fields.ts';
import type { TopicSpan } from '#core/lab-api/views/story-views.ts';
import type { SourceTopic } from '#core/snapshot/scope/topic-choice.ts';
import { findHistory, listHistories, listRecordedEvents, type Recording } from '../sources/recording.ts';

type Identity = Pick<TopicState, 'name' | 'id' | 'workspace' | 'createdAtMs'>;

/** A recorded topic in its last state. */
export type RecordedTopic = Identity & TopicSpan & Pick<SourceTopic, 'firstSeq' | 'deletedSeq'>;

/**
 * Returns each recorded topic, including the deleted ones. Topics of the same name are listed oldest first. A topic of the demo that an
 * external client wrote to moves to the sandbox when that demo ends.
 */
export function listTopicLifetimes(recording: Recording): readonly RecordedTopic[] {
  const events = listRecordedEvents(recording);
  const { cluster, last } = recording.history;
  const deletions = events.flatMap(({ type, data, seq }) =>
    type === 'topic.deleted' ? { ...data, seq } : [],
  );
  // The deletion itself may have left the recording.
  const findDeletion = ({ name, firstSeq }: RecordedTopic, bySeq: number) =>
    deletions.find(({ topic, seq }) => topic === name && seq > firstSeq && seq <= bySeq)?.seq ?? bySeq;
  const states = [
    ...listHistories(recording).flatMap(({ cluster, first }) =>
      cluster.listTopics(first).map((state) => ({ state, seq: first })),
    ),
    ...events.flatMap(({ type, data, seq, atMs }): { state: Identity; seq: number }[] => {
      if (type === 'topic.described') return data.state ? [{ state: data.state, seq }] : [];
      if (type !== 'topic.created') return [];
      // A topic is described only some time after its creation, and never if it is deleted by then.
      const { topic: name, topicId: id } = data;
      const isUsed =
        cluster.findTopic(name) || deletions.some((each) => each.topic === name && each.seq > seq);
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
      const sinceSeq = findDeletion(topic, seq);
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
      cluster.findTopic(topic.name) ? topic : { ...topic, deletedSeq: findDeletion(topic, last) },
    ),
  ];
}
