import { encodeJavaUtf8 } from '#core/base/utf8.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { KeyInput, KeyPartitionsView, PartitionKeysInput } from '#core/lab-api/views/config-views.ts';
import { estimateMovedFraction, partitionKeys } from '../views/keys/partition-keys.ts';
import type { NamespaceHandlers } from './handler-support.ts';

/** Returns the handlers of the config doctor and the key tester. Neither depends on the running lab. */
export function createConfigCalls(): NamespaceHandlers<'config' | 'keys'> {
  return {
    'config.examine': async ({ text, profile, ...selection }) => {
      // Imported lazily, so that the YAML parser does not slow down start-up.
      const { analyzeConfig } = await import('#core/config/analysis/analyze-config.ts');
      return analyzeConfig(text, profile, selection);
    },
    'keys.partition': computeKeyPartitions,
  };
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
