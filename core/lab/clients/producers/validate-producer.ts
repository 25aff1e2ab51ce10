import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { findNearestKey, hasKey } from '#core/config/analysis/unknown-key.ts';
import { CLIENT_TABLES } from '#core/config/client/profile-tables.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import type { ProducerValidationView } from '#core/lab-api/views/config-views.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { LabClientOptions } from '../lab-clients.ts';
import { buildProducerConfig } from './producer-plan.ts';

type Validation = Omit<ProducerValidationView, 'warnings'>;

/** Validates a producer's topic and its config. */
export async function validateProducer(
  lab: LabClientOptions,
  settings: ProducerSettings,
): Promise<Validation> {
  const topicError = await findTopicError(lab.cluster, settings.topic);
  const { errors, ...others } = await validateConfig(lab, settings);
  return { errors: topicError === undefined ? errors : [topicError, ...errors], ...others };
}

/** Validates settings with the constructor that the producer process calls. The producer is closed before it can connect. */
export async function validateConfig(
  { cluster }: LabClientOptions,
  settings: ProducerSettings,
): Promise<Validation> {
  const table = CLIENT_TABLES.producer[settings.profile ?? '4.x'];
  const ignored = Object.keys(settings.config)
    .filter((key) => !hasKey(table, key))
    .map((key) => ({ key, nearest: findNearestKey(key, table) }));
  try {
    const config = buildProducerConfig({ bootstrap: cluster.bootstrap, clientId: settings.name, settings });
    const producer = new KafkaProducer({
      platform: cluster.clientPlatform,
      config,
      clientVersion: settings.release ?? settings.profile,
    });
    await producer.close(0);
    return { errors: [], notes: producer.configNotes, ignored };
  } catch (error) {
    if (!(error instanceof ConfigException)) throw error;
    // Java accepts the security protocols that the lab's connection lacks.
    const prefix = error.key === 'security.protocol' ? '' : `${error.javaClass.split('.').at(-1)}: `;
    return { errors: [prefix + error.message], notes: [], ignored };
  }
}

async function findTopicError({ metadata, admin }: Cluster, topic: string): Promise<string | undefined> {
  if (isInternalTopic(topic)) return `Cannot append to internal topic ${topic}`;
  return metadata.topic(topic) === undefined ? admin.validateTopic(topic) : undefined;
}
