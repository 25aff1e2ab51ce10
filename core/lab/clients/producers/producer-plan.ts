import type { ProducerRecord } from '#core/client/producer/producer.ts';
import { fillPlaceholders } from '#core/lab-api/record-template.ts';
import type { RecordData } from '#core/lab-api/records/record-list.ts';
import type { RecordName, RecordTemplate } from '#core/lab-api/views/lab-views.ts';
import type { OutgoingRecord, PlannedRecord, ProducerCommand } from './producer-messages.ts';

const ORDER_AMOUNTS_EUR = [40, 9, 5, 88, 3, 64, 17, 2, 31, 12, 7, 52] as const;

/** Generates a sample order from a one-based order number. The partitioner chooses its partition. */
export function createSampleOrder(orderNumber: number): PlannedRecord {
  return {
    partition: null,
    key: `o-${orderNumber}`,
    value: `{"eur":${ORDER_AMOUNTS_EUR[orderNumber % ORDER_AMOUNTS_EUR.length]}}`,
  };
}

/** Creates a record from a template, replacing every `{x}` and `{n}`. */
export function expandTemplate(
  { key, value, headers, topic, partition }: RecordTemplate,
  name: RecordName,
): PlannedRecord {
  const expand = (text: string): string => fillPlaceholders(text, name);
  return {
    topic,
    partition: partition ?? null,
    key: key === null ? null : expand(key),
    value: value === null ? null : expand(value),
    headers: headers.map((header) => ({ key: expand(header.key), value: expand(header.value) })),
  };
}

/** Converts a record to the form that a producer sends. `topic` is the default. */
export function toProducerRecord(record: OutgoingRecord, topic: string): ProducerRecord {
  return {
    topic: record.topic ?? topic,
    partition: record.partition ?? undefined,
    key: decodeData(record.key),
    value: decodeData(record.value),
    headers: record.headers?.map(({ key, value }) => ({ key, value: decodeData(value) })),
  };
}

/** Returns the bytes of a key or value. */
export function decodeData(data: RecordData): Buffer | null {
  if (data === null) return null;
  return typeof data === 'string' ? Buffer.from(data) : Buffer.from(data.base64, 'base64');
}

/**
 * Returns a lab producer's configuration: the user's properties, overridden by the connection and transaction settings
 * that the lab manages.
 */
export function buildProducerConfig({
  bootstrap,
  clientId,
  settings,
}: Pick<Extract<ProducerCommand, { kind: 'start' }>, 'bootstrap' | 'clientId' | 'settings'>): {
  readonly [key: string]: string;
} {
  const transactional =
    settings.transactionalId === null
      ? {}
      : {
          'transactional.id': settings.transactionalId,
          'transaction.timeout.ms': String(settings.transactionTimeoutMs),
        };
  return { ...settings.config, ...transactional, 'bootstrap.servers': bootstrap, 'client.id': clientId };
}
