import { DEFAULT_PARTITIONS } from '#core/lab-api/client-schemas.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { SandboxTopicView } from '#core/lab-api/views/lab-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { createTopic } from '../clients/lab-clients.ts';
import type { Lab } from '../lab.ts';
import type { LabState } from '../recording/lab-state.ts';
import { rememberCreatedTopic } from '../sandbox/created-topics.ts';
import { TOPIC_DISK_LIMITS } from '../sandbox/disk-limits.ts';

/** @throws {LabError} BAD_INPUT if the topic belongs to a coordinator. */
export function rejectInternalTopic(topic: string): void {
  if (isInternalTopic(topic)) {
    throw labError('BAD_INPUT', labMessage('lab.internalTopic', { topic }), 'hint.differentName');
  }
}

/**
 * Checks that the sandbox may create, change or delete a topic.
 * @throws {LabError} READ_ONLY, NOT_OWNED, BAD_INPUT for an internal topic, or OTHER_WORKSPACE for a temporary workspace's.
 */
export async function checkSandboxTopic(lab: Lab, topic: string): Promise<void> {
  lab.requireWritable();
  rejectInternalTopic(topic);
  await lab.cluster.refresh?.();
  lab.workspaces.checkProcess('sandbox', { topic, transactionalId: null });
}

/**
 * Creates a topic with size-based retention. `replication` and `configs` apply only to the embedded brokers.
 * @throws {ConfigException} If a config is invalid.
 */
export async function createSandboxTopic(
  lab: Lab,
  topic: string,
  partitions: number,
  { replication, configs }: Pick<InputOf<'topics.create'>, 'replication' | 'configs'> = {},
): Promise<void> {
  await checkSandboxTopic(lab, topic);
  if (lab.workspaces.isShared)
    await lab.workspaces.createClaimedTopic('sandbox', {
      name: topic,
      partitions,
      overrides: TOPIC_DISK_LIMITS,
    });
  else {
    const overrides = {
      ...TOPIC_DISK_LIMITS,
      ...configs,
      ...(replication && { 'min.insync.replicas': String(replication.minIsr) }),
    };
    // Reports an invalid config in the same way as editing the topic does.
    lab.cluster.control?.resolveTopicConfigs(overrides);
    await createTopic(
      lab,
      topic,
      partitions,
      overrides,
      replication?.replicationFactor,
      lab.placements.get(topic),
    );
    lab.placements.delete(topic);
    rememberCreatedTopic(lab, topic);
  }
}

/** Creates a sandbox topic for a new client, unless the topic exists. */
export async function ensureTopic(lab: Lab, topic: string): Promise<void> {
  if (lab.cluster.metadata.topic(topic) === undefined)
    await createSandboxTopic(lab, topic, lab.placements.get(topic)?.length ?? DEFAULT_PARTITIONS);
}

/** Returns the sandbox's topics, sorted by name. */
export function listSandboxTopics({ listTopics, metadata }: LabState): readonly SandboxTopicView[] {
  return listTopics()
    .filter(({ workspace }) => workspace === 'sandbox')
    .map(({ name, partitionCount, isForeign, minIsr }) => {
      const topic = { name, partitionCount, isForeign: isForeign || undefined };
      if (minIsr === null) return topic;
      const partitions = metadata
        .partitions(name)
        .map(({ leader, replicas, isr }) => ({ leader, replicas, isr }));
      return { ...topic, replication: { partitions, minIsr } };
    })
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}
