/** The topics of a step, and the step that creates one which the lab had before the experiment used it. */
import { TOPIC_NAME } from '#core/base/topic-partition.ts';
import { type ExperimentStep, STEP_ITEMS_MAX } from '#core/lab-api/experiment/experiment.ts';
import type { StepAction } from '#core/lab-api/experiment/step-inputs.ts';
import { listNamedTopics } from '#core/lab-api/record-template.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { Cluster, ClusterTopic } from '../cluster/cluster.ts';

/** The limit of `topics.create`. */
const PARTITIONS_MAX = 1000;

/** Returns the topics that a step names, and those of its clients. A set-up's own names can still get a suffix, so they do not count. */
export function listTopicNames(
  { call, input }: StepAction,
  clients: readonly { readonly settings: ProducerSettings }[],
): readonly string[] {
  const named =
    call === 'faults.add' || call === 'faults.remove'
      ? input.rule.match.topic
      : input && 'topic' in input && input.topic;
  return [named || [], ...clients.map(({ settings }) => listClientTopics(settings))].flat();
}

/** Returns the topics that a client reads or writes. */
export function listClientTopics(settings: ProducerSettings): readonly string[] {
  return [settings.topic, settings.consumer?.topic ?? [], listNamedTopics(settings)].flat();
}

/** Returns the topics that have these names now. Those in `created` also get their replicas. */
export function dateTopics(
  { metadata }: Cluster,
  names: readonly string[],
  created: readonly ClusterTopic[] = [],
): ExperimentStep['topics'] {
  return [...new Set([...created.map(({ name }) => name), ...names])]
    .filter((name) => TOPIC_NAME.test(name) && !isInternalTopic(name))
    .slice(0, STEP_ITEMS_MAX)
    .map((name) => {
      const isPlaced = created.some((each) => each.name === name);
      const partitions = isPlaced ? metadata.partitions(name).slice(0, PARTITIONS_MAX) : undefined;
      return {
        name,
        createdAtMs: metadata.topic(name)?.createdAtMs ?? 0,
        replicas: partitions?.map(({ replicas }) => replicas),
      };
    });
}

/** Adds the topics whose names are new. */
export function mergeTopics(
  topics: ExperimentStep['topics'],
  added: ExperimentStep['topics'],
): ExperimentStep['topics'] {
  return [...topics, ...added.filter(({ name }) => !topics.some((each) => each.name === name))];
}

/** Returns the step that creates an empty topic with the same settings. */
export function toCreation(
  { metadata }: Cluster,
  { name, partitionCount, overrides = {} }: ClusterTopic,
): StepAction {
  const { 'min.insync.replicas': minIsr, ...configs } = overrides;
  const replicationFactor = metadata.partitions(name)[0]?.replicas.length ?? 1;
  const replication = minIsr === undefined ? undefined : { replicationFactor, minIsr: Number(minIsr) };
  return {
    call: 'topics.create',
    input: { topic: name, partitions: Math.min(partitionCount, PARTITIONS_MAX), configs, replication },
  };
}

/** Returns the topics that have these names at a position of another run, whose steps are `steps`. */
export function adoptTopics(
  topics: ExperimentStep['topics'],
  steps: readonly ExperimentStep[],
  seq: number,
): ExperimentStep['topics'] {
  return topics.map((topic) => {
    const uses = steps.flatMap((step) =>
      step.topics.flatMap((each) => (each.name === topic.name ? { ...each, ...step } : [])),
    );
    return { ...topic, createdAtMs: (uses.findLast((use) => use.seq <= seq) ?? uses[0])?.createdAtMs ?? 0 };
  });
}
