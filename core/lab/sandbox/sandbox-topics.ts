import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { SandboxTopicView } from '#core/lab-api/views/lab-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { requireRunningBroker } from '../cluster/cluster.ts';
import type { Lab } from '../lab.ts';
import { createTopic } from '../lab-clients.ts';
import { TOPIC_DISK_LIMITS } from './disk-limits.ts';

const DEFAULT_PARTITIONS = 2;

/** @throws {LabError} BAD_INPUT for an internal topic, OTHER_WORKSPACE for a topic of a temporary workspace. */
export function checkSandboxTopic(lab: Lab, topic: string): void {
  if (isInternalTopic(topic)) {
    throw labError('BAD_INPUT', labMessage('lab.internalTopic', { topic }), 'hint.differentName');
  }
  lab.workspaces.checkAccess('sandbox', { topic, transactionalId: null });
}

/** Creates a topic with size-based retention. */
export async function createSandboxTopic(lab: Lab, topic: string, partitions: number): Promise<void> {
  checkSandboxTopic(lab, topic);
  await createTopic(lab, topic, partitions, TOPIC_DISK_LIMITS);
}

/** Creates a sandbox topic for a new client, unless the topic exists. */
export async function ensureTopic(lab: Lab, topic: string): Promise<void> {
  if (lab.cluster.metadata.topic(topic) === undefined)
    await createSandboxTopic(lab, topic, DEFAULT_PARTITIONS);
}

/** Deletes a topic after removing the lab processes that write to it, whose next Metadata request would create it again. */
export async function deleteSandboxTopic(lab: Lab, topic: string): Promise<void> {
  checkSandboxTopic(lab, topic);
  requireRunningBroker(lab.cluster);
  const writers = lab.processes
    .all()
    .filter(
      ({ workspace, settings }) =>
        workspace === 'sandbox' && settings.topic === topic && settings.consumer?.role !== 'consumer',
    );
  await Promise.all(writers.map((process) => lab.processes.remove(process)));
  await lab.cluster.admin.deleteTopics([topic]);
}

/** Returns the sandbox's topics, sorted by name. */
export function listSandboxTopics({ cluster, workspaces }: Lab): readonly SandboxTopicView[] {
  return cluster.metadata
    .topics()
    .filter(({ name, isInternal }) => !isInternal && workspaces.findOwner(name) === 'sandbox')
    .map(({ name, partitionCount, overrides }) => {
      const limit = Number(overrides['retention.bytes'] ?? -1);
      return { name, partitionCount, retentionBytes: limit < 0 ? null : limit };
    })
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}
