/**
 * Decides which dynamic configs may leave the data directory. It lists what is safe rather than what is secret, because a listener's or
 * a plugin's password can have any name.
 */
import { getOwn } from '#core/base/get-own.ts';
import type { ConfigTable } from '../definition/config-def.ts';
import { BROKER_CONFIG } from './broker-config.ts';
import { GROUP_CONFIG } from './group-config.ts';
import { TOPIC_CONFIG } from './topic-config.ts';
import { IGNORED_DYNAMIC_CONFIGS } from './unsupported-broker-configs.ts';

const TABLES: readonly ConfigTable[] = [BROKER_CONFIG, IGNORED_DYNAMIC_CONFIGS, TOPIC_CONFIG, GROUP_CONFIG];

/**
 * Returns true for a known broker, topic or group config that is not a password.
 * @see Kafka's `KafkaConfig.maybeSensitive`, which also treats unknown configs as sensitive
 */
export function isPublicConfig(name: string): boolean {
  return TABLES.some((table) => (getOwn(table, name)?.type ?? 'password') !== 'password');
}

/** Returns the configs for which `isPublicConfig` is true. An opened directory can have null in their place. */
export function selectPublicConfigs(configs: { readonly [key: string]: string } | null): {
  [key: string]: string;
} {
  return Object.fromEntries(Object.entries(configs ?? {}).filter(([name]) => isPublicConfig(name)));
}
