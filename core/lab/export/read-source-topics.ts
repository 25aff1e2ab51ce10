import type { Task } from '#core/base/task.ts';
import type { History } from '#core/history/history.ts';
import type { DatedTopic } from '#core/lab-api/views/lab-views.ts';
import {
  describeDirectory,
  listSourceTopics,
  readTopicMentions,
  type TopicMentions,
} from '#core/snapshot/scope/source-topics.ts';
import { type SourceTopic, toDeletedKey } from '#core/snapshot/scope/topic-choice.ts';
import { listHistories, listRecordedEvents, type Recording } from '../recording/recording.ts';
import { listTopicLifetimes, type RecordedTopic } from '../recording/topic-lifetimes.ts';
import { createLogScanner } from '../sources/capture/export-source.ts';
import type { Source } from '../sources/source.ts';

/** Caches what the internal topics mention. The history records every later topic, so an entry is valid until its first position changes. */
const MENTIONS = new WeakMap<History, { readonly first: number; readonly mentions: TopicMentions }>();

/** Returns the topics that an export can select. They include the deleted ones that the recording, a client or an internal topic still names. */
export async function readSourceTopics(source: Source, task: Task): Promise<readonly SourceTopic[]> {
  const { lab, cluster, logs, deletedTopics = [] } = source;
  lab?.stateReporter.flush();
  const recording = await source.readRecording();
  const recorded = recording ? listTopicLifetimes(recording) : [];
  // The export of a remote cluster has no history.
  if (cluster?.fetcher) {
    const existing = recorded.filter(({ deletedSeq }) => deletedSeq === undefined);
    return listSourceTopics({ present: cluster.metadata.topics(), recorded: existing });
  }
  const names = (await logs.listPartitions(task)).map(({ topic }) => topic);
  // A lesson's script deletes only its own topics, which its steps still draw.
  if (source.isLesson)
    return listSourceTopics({
      present: [...names, ...recorded.map(({ name }) => name)].map((name) => ({ name, createdAtMs: 0 })),
    });
  const directory =
    !cluster && logs.files
      ? await describeDirectory(logs.files.disk, logs.files.directory, names, task)
      : undefined;
  const mentions = new Map(
    recording || directory?.isOwn ? await readMentions(source, recording?.history, task) : [],
  );
  for (const { name, createdAtMs } of recording
    ? [...listClientTopics(recording), ...(await listStepTopics(source, task))]
    : [])
    mentions.set(name, Math.min(mentions.get(name) ?? Infinity, createdAtMs));
  const deletedKeys = new Set(deletedTopics);
  const deletedNames = new Set(deletedTopics.map((key) => key.replace(/@.*/, '')));
  const topics = listSourceTopics({
    present: cluster?.metadata.topics() ?? directory?.present ?? [],
    recorded: mergeDemoRuns(
      recorded.map((topic) =>
        deletedKeys.has(toDeletedKey(topic))
          ? { ...topic, deletedSeq: topic.deletedSeq ?? source.lastSeq }
          : topic,
      ),
    ),
    mentions: new Map([...Array.from(deletedNames, (name) => [name, Infinity] as const), ...mentions]),
    isDeleted: (name) =>
      source.deletedTopics ? deletedNames.has(name) : Boolean(lab || directory?.isDeleted(name)),
  });
  // A stopped client of an earlier visit can have used a topic that the recording lacks.
  const configured = lab?.processes
    .all()
    .flatMap(({ settings }) => [
      settings.topic,
      settings.consumer?.topic,
      ...(settings.recordTopics ?? []).map(({ name }) => name),
    ]);
  return topics.map((topic) =>
    topic.workspace === undefined && configured?.includes(topic.name)
      ? { ...topic, workspace: 'sandbox' }
      : topic,
  );
}

/** Returns the topics of the sandbox's clients. A client's settings can be the only data that is left of a topic. */
function listClientTopics(recording: Recording): readonly DatedTopic[] {
  return [
    ...listHistories(recording).flatMap(({ processes, first }) =>
      processes.list(first).map(({ settings }) => settings),
    ),
    ...listRecordedEvents(recording).flatMap(({ type, data }) => (type === 'process.configured' ? data : [])),
  ].flatMap(({ launchTopics = [], recordTopics = [] }) => launchTopics.concat(recordTopics));
}

/** Returns the topics of the experiment, which can begin before the retained events. */
async function listStepTopics(source: Source, task: Task): Promise<readonly DatedTopic[]> {
  const found = await source.readExperiment?.(task);
  const steps = found && 'experiment' in found ? found.experiment.steps : [];
  return steps.flatMap(({ topics }) => topics.filter(({ createdAtMs }) => createdAtMs > 0));
}

/** Joins the deleted topics of consecutive runs of the demo, of which every rehearsal would otherwise leave a row. */
function mergeDemoRuns(recorded: readonly RecordedTopic[]): readonly RecordedTopic[] {
  const isEndedDemo = ({ workspace, deletedSeq }: RecordedTopic) =>
    workspace === 'demo' && deletedSeq !== undefined;
  const merged: RecordedTopic[] = [];
  for (const topic of recorded) {
    const index = isEndedDemo(topic) ? merged.findLastIndex(({ name }) => name === topic.name) : -1;
    const previous = merged[index];
    if (previous && isEndedDemo(previous)) merged[index] = { ...previous, deletedSeq: topic.deletedSeq };
    else merged.push(topic);
  }
  return merged;
}

async function readMentions(
  { logs }: Source,
  history: History | undefined,
  task: Task,
): Promise<TopicMentions> {
  const { first = 0 } = history ?? {};
  const cached = history && MENTIONS.get(history);
  if (cached?.first === first) return cached.mentions;
  const partitions = await logs.listPartitions(task);
  // The export itself reports a partition that is offline or unreadable.
  const mentions = await readTopicMentions({ partitions, scanLog: createLogScanner(logs) }, task).catch(
    () => undefined,
  );
  if (history && mentions) MENTIONS.set(history, { first, mentions });
  return mentions ?? cached?.mentions ?? new Map();
}
