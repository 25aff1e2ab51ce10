/** The producer-specific and consumer-specific parts of configuration analysis. */
import type { ClientProfile } from '../client/client-profile.ts';
import { IMPLEMENTED_CONSUMER_KEYS, IMPLEMENTED_PRODUCER_KEYS } from '../client/implemented-keys.ts';
import { CONSUMER_TABLES, PRODUCER_TABLES } from '../client/profile-tables.ts';
import type { ConfigTable } from '../definition/config-def.ts';
import type { ConfigNote, NullableRawConfig } from '../definition/raw-config.ts';
import type { IdempotenceStatus } from '../validation/idempotence.ts';
import type { ResolvedConsumerConfig } from '../validation/resolve-consumer-config.ts';
import { resolveConsumerConfig } from '../validation/resolve-consumer-config.ts';
import { resolveProducerClientId, resolveProducerConfig } from '../validation/resolve-producer-config.ts';
import type { ConfigFinding, PropertyEntryMap } from './config-findings.ts';
import { lintProducerConfig } from './config-findings.ts';
import { lintConsumerConfig } from './consumer-findings.ts';

/** The client types whose configuration can be analysed. */
export type AnalyzedClientType = 'producer' | 'consumer';

/** A validated producer or consumer configuration. */
export interface ResolvedClientConfig {
  readonly values: { readonly [key: string]: unknown };
  readonly notes: readonly ConfigNote[];
  /** Null for a consumer. */
  readonly idempotence: IdempotenceStatus | null;
  /** Returns the effective `client.id` for the configured value, if any. */
  readonly clientId: (configured: string | undefined) => string;
  readonly findings: (profile: ClientProfile, entries: PropertyEntryMap) => readonly ConfigFinding[];
}

export interface ClientAnalyzer {
  readonly name: AnalyzedClientType;
  readonly tables: { readonly [P in ClientProfile]: ConfigTable };
  /** The settings that Fencepost's client implements. */
  readonly implementedKeys: ReadonlySet<string>;
  /** Serializer or deserializer keys, which can be omitted if instances are passed to the constructor. */
  readonly serializers: readonly string[];
  /**
   * Validates a configuration, assuming that third-party classes exist.
   * @throws {ConfigException} If the configuration is invalid.
   */
  readonly resolve: (configured: NullableRawConfig, profile: ClientProfile) => ResolvedClientConfig;
}

export const CLIENT_ANALYZERS: { readonly [N in AnalyzedClientType]: ClientAnalyzer } = {
  producer: {
    name: 'producer',
    tables: PRODUCER_TABLES,
    implementedKeys: IMPLEMENTED_PRODUCER_KEYS,
    serializers: ['key.serializer', 'value.serializer'],
    resolve(configured, profile) {
      const resolved = resolveProducerConfig(configured, {
        profile,
        classPath: 'any',
        callerProvides: ['serializers'],
      });
      const { values, notes, idempotence } = resolved;
      return {
        values,
        notes,
        idempotence,
        clientId: (id) => resolveProducerClientId(id === undefined ? {} : { 'client.id': id }, values, 1),
        findings: (release, entries) => lintProducerConfig(resolved, release, entries),
      };
    },
  },
  consumer: {
    name: 'consumer',
    tables: CONSUMER_TABLES,
    implementedKeys: IMPLEMENTED_CONSUMER_KEYS,
    serializers: ['key.deserializer', 'value.deserializer'],
    resolve(configured, profile) {
      const { values, notes } = resolveConsumerConfig(configured, {
        profile,
        classPath: 'any',
        callerProvides: ['deserializers'],
      });
      return {
        values,
        notes,
        idempotence: null,
        clientId: (id) => id || generateConsumerId(values),
        findings: (release, entries) => lintConsumerConfig(values, release, entries),
      };
    },
  },
};

/**
 * Returns the client ID that Java generates for the first consumer in a process. A static member uses its instance ID.
 */
function generateConsumerId({
  'group.id': group,
  'group.instance.id': instance,
}: ResolvedConsumerConfig['values']): string {
  return `consumer-${group ?? 'null'}-${instance ?? 1}`;
}
