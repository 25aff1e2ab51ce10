/** Checks the settings of a comparison before anything starts. */
import type { Message } from '#core/base/message.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { classifyKey, findNearestKey, hasKey } from '#core/config/analysis/unknown-key.ts';
import { RELEASE_BY_PROFILE } from '#core/config/client/client-profile.ts';
import { IMPLEMENTED_PRODUCER_KEYS } from '#core/config/client/implemented-keys.ts';
import { CLIENT_TABLES } from '#core/config/client/profile-tables.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import { type ComparePlan, type CompareView, DEFAULT_VALUE } from '#core/lab-api/compare/compare-contract.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { RESERVED_KEYS } from '#core/lab-api/reserved-keys.ts';
import { compareMessage } from '#core/lab-api/texts/compare/compare-messages.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { BenchmarkVariantPlan } from '../benchmarks/summary-stats.ts';

/** The settings that a result states even if they have their defaults. */
const STATED_KEYS = ['compression.type', 'batch.size', 'linger.ms', 'acks'] as const;

/** The settings that all rows share. */
export type BaseSettings = Pick<ProducerSettings, 'config' | 'profile' | 'release'>;

interface VariantPlans extends Pick<CompareView, 'config' | 'ignoredKeys'> {
  readonly variants: readonly (BenchmarkVariantPlan & { readonly configNotes: readonly string[] })[];
}

/**
 * Returns the configuration of each value.
 * @throws {LabError} CONFIG if a producer could not start, or the setting could have no effect.
 */
export async function planVariants(
  cluster: Cluster,
  plan: ComparePlan,
  base: BaseSettings,
): Promise<VariantPlans> {
  const { setting, values } = plan;
  const problem = findProblem(plan, base);
  if (problem) throw labError('CONFIG', problem);
  const { [setting]: _varied, ...given } = base.config;
  // Otherwise acks=all alone would be idempotent, and the rows would differ in two settings.
  const shared = setting === 'acks' ? { 'enable.idempotence': 'false', ...given } : given;
  const release = base.release ?? base.profile;
  const started = await Promise.all(
    values.map(async (value, index) => {
      const config = value === DEFAULT_VALUE ? shared : { ...shared, [setting]: value };
      try {
        const producer = new KafkaProducer({
          platform: cluster.clientPlatform,
          config: { ...config, 'bootstrap.servers': cluster.bootstrap },
          clientVersion: release,
        });
        await producer.close(0);
        return {
          variant: { id: String(index), config, release, configNotes: producer.configNotes },
          producer,
        };
      } catch (error) {
        if (!(error instanceof ConfigException)) throw error;
        throw labError(
          'CONFIG',
          compareMessage('compare.invalid', { setting, value, reason: error.message }),
        );
      }
    }),
  );
  const defaults = STATED_KEYS.flatMap((key) => {
    const [value, ...others] = new Set(started.map(({ producer }) => String(producer.config[key])));
    return key === setting || others.length > 0 ? [] : [[key, value === '-1' ? 'all' : value]];
  });
  // An ignored setting can be a password, and the result is meant to be published.
  const ignoredKeys = Object.keys(shared).filter((key) => !IMPLEMENTED_PRODUCER_KEYS.has(key));
  const used = Object.entries(shared).filter(([key]) => IMPLEMENTED_PRODUCER_KEYS.has(key));
  return {
    variants: started.map(({ variant }) => variant),
    config: Object.fromEntries([...defaults, ...used]),
    ignoredKeys,
  };
}

function findProblem(
  { setting, partitions }: ComparePlan,
  { config, profile }: BaseSettings,
): Message | undefined {
  const reserved = RESERVED_KEYS.find((key) => key === setting || key in config);
  if (reserved) return compareMessage('compare.reserved', { setting: reserved });
  const table = CLIENT_TABLES.producer[profile ?? '4.x'];
  if (classifyKey(setting, profile ?? '4.x', 'producer') === 'later')
    return compareMessage('compare.laterSetting', { setting, release: RELEASE_BY_PROFILE[profile ?? '4.x'] });
  if (!hasKey(table, setting)) {
    const nearest = findNearestKey(setting, table);
    return nearest === null
      ? compareMessage('compare.unknownSetting', { setting })
      : compareMessage('compare.misspeltSetting', { setting, nearest });
  }
  if (!IMPLEMENTED_PRODUCER_KEYS.has(setting)) return compareMessage('compare.unimplemented', { setting });
  const codec = /^compression\.(\w+)\.level$/.exec(setting)?.[1];
  if (codec && codec !== config['compression.type'])
    return compareMessage('compare.needsCodec', { setting, codec });
  if (setting.startsWith('partitioner.') && partitions === 1)
    return compareMessage('compare.needsPartitions', { setting });
  return undefined;
}
