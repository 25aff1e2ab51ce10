import { encodeJavaUtf8 } from '#core/base/utf8.ts';
import { BROKER_CONFIG } from '#core/config/broker/broker-config.ts';
import { TOPIC_CONFIG } from '#core/config/broker/topic-config.ts';
import { CONSUMER_CONFIG } from '#core/config/client/consumer-config.ts';
import { PRODUCER_CONFIG } from '#core/config/client/producer-config.ts';
import type { ConfigTable } from '#core/config/definition/config-def.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type {
  KeyInput,
  KeyPartitionsView,
  PartitionKeysInput,
  ReferenceView,
  SettingView,
} from '#core/lab-api/views/config-views.ts';
import { APIS } from '#core/protocol/api-registry.ts';
import { estimateMovedFraction, partitionKeys } from '../views/keys/partition-keys.ts';
import type { NamespaceHandlers } from './handler-support.ts';

/** Returns the handlers of the config doctor, the glossary and the key tester. None depends on the running lab. */
export function createConfigCalls(states: ReferenceView['states']): NamespaceHandlers<'config' | 'keys'> {
  return {
    'config.examine': async ({ text, profile, ...selection }) => {
      // Imported lazily, so that the YAML parser does not slow down start-up.
      const { analyzeConfig } = await import('#core/config/analysis/analyze-config.ts');
      return analyzeConfig(text, profile, selection);
    },
    'config.reference': () => ({
      settings: [
        ...listSettings('producer', PRODUCER_CONFIG),
        ...listSettings('consumer', CONSUMER_CONFIG),
        ...listSettings('topic', TOPIC_CONFIG),
        ...listSettings('broker', BROKER_CONFIG),
      ],
      apis: APIS.map(({ name, key, request, response }) => ({
        name,
        key,
        request: Object.keys(request),
        response: Object.keys(response),
      })),
      states,
    }),
    'keys.partition': computeKeyPartitions,
  };
}

function listSettings(scope: SettingView['scope'], table: ConfigTable): readonly SettingView[] {
  return Object.entries(table).map(([name, key]) => ({
    name,
    scope,
    default: scope === 'broker' ? null : key.default,
    about: key.about,
  }));
}

function computeKeyPartitions({ keys, partitions, partitionsAfter }: PartitionKeysInput): KeyPartitionsView {
  const bytes = keys.map(encodeKey);
  const { partitionChoices, hashSummaries } = partitionKeys(bytes, partitions, partitionsAfter);
  return {
    partitions,
    partitionsAfter,
    hashes: hashSummaries,
    keys: keys.map((key, index) => ({
      key,
      hex: bytes[index]?.toString('hex') ?? null,
      partitionChoices: partitionChoices[index] ?? [],
    })),
    movedShare: partitionsAfter === null ? null : estimateMovedFraction(partitions, partitionsAfter),
  };
}

function encodeKey(key: KeyInput): Buffer | null {
  if (key.kind === 'null') return null;
  if (key.kind === 'text') return encodeJavaUtf8(key.value);
  const digits = key.value.replaceAll(/\s/g, '');
  if (/^([0-9a-f]{2})*$/i.test(digits)) return Buffer.from(digits, 'hex');
  throw labError(
    'BAD_HEX',
    labMessage('lab.invalidHex', { key: JSON.stringify(key.value) }),
    'hint.hexDigits',
  );
}
