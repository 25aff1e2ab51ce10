import { sleep } from '#core/base/clock.ts';
import { settle } from '#core/client/admin/admin-result.ts';
import type { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import { Deadline } from '#core/client/deadline.ts';
import { LabError, labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import type { Cluster, ClusterAdmin, ClusterTopic } from '../../cluster/cluster.ts';
import { describeFailure } from '../../cluster/describe-failure.ts';

const PROPAGATION_TIMEOUT_MS = 30_000;
const PROPAGATION_POLL_MS = 200;

type PolledCluster = Pick<Cluster, 'metadata' | 'clientPlatform'> & { refresh(): Promise<void> };

/** Creates the admin operations of a remote cluster. */
export function createRemoteAdmin(getAdmin: () => KafkaAdmin, cluster: PolledCluster): ClusterAdmin {
  const { metadata } = cluster;
  return {
    async validateTopic(name) {
      const result = await settle(getAdmin().createTopics([{ name }], { validateOnly: true }));
      return result instanceof KafkaError ? result.message : undefined;
    },
    async createTopic({ name, partitions, replicationFactor, overrides }) {
      await getAdmin().createTopics([{ name, partitions, replicationFactor, configs: overrides }]);
      await awaitPropagation(cluster, name, () => metadata.partitions(name).length >= partitions);
      return metadata.topic(name) as ClusterTopic;
    },
    async deleteTopics(names) {
      await Promise.all(
        names.map((name) => tolerate(getAdmin().deleteTopics([name]), 'UNKNOWN_TOPIC_OR_PARTITION')),
      );
      for (const name of names)
        await awaitPropagation(cluster, name, () => metadata.topic(name) === undefined);
    },
    async getMinInSyncReplicas(topic) {
      return Number(
        (await getAdmin().describeTopicConfig(topic, 'min.insync.replicas').catch(throwLabError)) ?? 1,
      );
    },
    getBrokerConfig: (key) => getAdmin().describeBrokerConfig(key).catch(throwLabError),
    async releaseTransactionalId(id) {
      // Kafka has no API that expires an ID, and InitProducerId would create a missing one.
      if (metadata.transaction(id)?.state !== 'Ongoing') return;
      await getAdmin().fenceProducer(id);
      await cluster.refresh();
    },
    async listGroups() {
      await cluster.refresh();
      return metadata.groups().map(({ groupId }) => groupId);
    },
    async deleteGroups(ids) {
      if (ids.length === 0) return;
      await Promise.all(
        ids.map((id) => tolerate(getAdmin().deleteGroup(id), 'NON_EMPTY_GROUP', 'GROUP_ID_NOT_FOUND')),
      );
      await cluster.refresh();
    },
  };
}

function throwLabError(error: unknown): never {
  throw new LabError(describeFailure(error));
}

/** Polls until the brokers have applied a change that the controller acknowledged. */
async function awaitPropagation(
  cluster: PolledCluster,
  topic: string,
  isApplied: () => boolean,
): Promise<void> {
  const { clock } = cluster.clientPlatform;
  const deadline = new Deadline(clock, PROPAGATION_TIMEOUT_MS);
  for (let polls = 0; !isApplied(); polls++) {
    if (deadline.isExpired)
      throw labError('FAILED', labMessage('lab.topicNotPropagated', { topic }), 'hint.checkBrokers');
    if (polls > 0) await sleep(clock, PROPAGATION_POLL_MS);
    await cluster.refresh();
  }
}

async function tolerate(operation: Promise<void>, ...errors: readonly ErrorName[]): Promise<void> {
  const result = await settle(operation);
  if (result instanceof KafkaError && !errors.includes(result.error)) throw result;
}
