/** Reads Kafka's message definitions, which are JSON files with comments. */
import { readdirSync, readFileSync } from 'node:fs';

/** A field in a Kafka message definition. */
export interface KafkaField {
  readonly name: string;
  readonly type: string;
  /** Omitted if equal to `taggedVersions`. */
  readonly versions?: string;
  readonly nullableVersions?: string;
  readonly taggedVersions?: string;
  readonly tag?: number;
  readonly default?: string | number | boolean;
  readonly ignorable?: boolean;
  readonly fields?: readonly KafkaField[];
}

/** A Kafka message definition. */
export interface KafkaMessage {
  readonly name: string;
  readonly apiKey?: number;
  readonly type: string;
  readonly validVersions: string;
  readonly flexibleVersions: string;
  readonly fields: readonly KafkaField[];
  readonly commonStructs?: readonly { readonly name: string; readonly fields: readonly KafkaField[] }[];
}

/** An inclusive version range within 0 to 32767. "none" is an empty range. */
export interface KafkaVersionRange {
  readonly min: number;
  readonly max: number;
}

/** Parses a version range such as `3`, `0-2`, `3+` or `none`. */
export function parseVersionRange(text: string | undefined): KafkaVersionRange {
  if (text === undefined || text === 'none') return { min: 1, max: 0 };
  const [min = '', max] = text.includes('+') ? [text.replace('+', ''), '32767'] : text.split('-');
  return { min: Number(min), max: Number(max ?? min) };
}

/** Returns whether a range contains a version. */
export function includesVersion({ min, max }: KafkaVersionRange, version: number): boolean {
  return version >= min && version <= max;
}

/** Reads all definitions, keyed by message name. */
export function readDefinitions(directory: string): Map<string, KafkaMessage> {
  const files = readdirSync(directory).filter((name) => name.endsWith('.json'));
  const messages = new Map<string, KafkaMessage>();
  for (const file of files) {
    const message = parse(readFileSync(`${directory}/${file}`, 'utf8'));
    messages.set(message.name, message);
  }
  return messages;
}

/** Parses JSON after stripping line comments. No string in Kafka's definitions contains `//`. */
function parse(text: string): KafkaMessage {
  return JSON.parse(text.replaceAll(/\/\/.*$/gm, '')) as KafkaMessage;
}
