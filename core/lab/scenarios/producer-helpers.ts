/**
 * Helpers for the partitioner and batching scenarios, which send records and inspect them in the accumulator and on
 * disk.
 */

import type { EventPayload, EventType } from '#core/events/events.ts';
import type { CheckLink } from '#core/lab-api/views/scenario-views.ts';
import { PASS } from '#core/protocol/interceptor.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { readRecords } from '#core/protocol/records/batch-reader.ts';
import type { LabProcess } from '../producers/lab-process.ts';
import type { PlannedRecord } from '../producers/producer-messages.ts';
import type { ScenarioContext } from './runner/scenario-context.ts';

/** The default batch.size, in bytes. */
export const BATCH_SIZE = 16_384;
/** A linger.ms long enough that any batch sent during a scenario was closed for another reason. */
export const LONG_LINGER_MS = 60_000;

/** Creates keyless records with the values `record1`, `record2`, …, padded to `size` bytes. */
export function createKeylessRecords(count: number, size = 0): readonly PlannedRecord[] {
  return Array.from({ length: count }, (_, i) => ({
    partition: null,
    key: null,
    value: `record${i + 1}`.padEnd(size, '.'),
  }));
}

/** Sends the records and resolves when all are acknowledged. */
export async function send(process: LabProcess, records: readonly PlannedRecord[]): Promise<void> {
  await process.command({ kind: 'send', count: 0, records });
}

/** Prevents an unhandled rejection if the run ends before `command` is awaited. Returns the same promise. */
export function markHandled<T>(command: Promise<T>): Promise<T> {
  command.catch(() => undefined);
  return command;
}

/** A stored record with its partition and offset. */
export interface StoredTextRecord {
  readonly partition: number;
  readonly offset: number;
  readonly key: string | null;
  readonly value: string;
}

/** Returns all records of a topic, ordered by partition and offset. */
export function readStoredRecords(context: ScenarioContext, topic: string): readonly StoredTextRecord[] {
  return context.lab.getLogs(topic).flatMap((_, partition) =>
    context.batches(topic, partition).flatMap((batch) =>
      [...readRecords(batch)].map(({ offsetDelta, key, value }) => ({
        partition,
        offset: batch.baseOffset + offsetDelta,
        key: key?.toString() ?? null,
        value: value?.toString() ?? '',
      })),
    ),
  );
}

/** Returns the payloads of the events of one type and topic after `mark`. */
export function listTopicEvents<T extends EventType>(
  context: ScenarioContext,
  mark: number,
  type: T,
  topic: string,
): readonly EventPayload<T>[] {
  return context
    .events(mark)
    .filter((event) => event.type === type)
    .map(({ data }) => data as unknown as EventPayload<T>)
    .filter((data) => (data as { readonly topic?: string }).topic === topic);
}

/**
 * Waits until the producer has reported at least `count` closed batches, and returns them. Its reports travel over IPC, so they
 * can arrive after the broker has appended the batches.
 */
export function waitForClosedBatches(
  context: ScenarioContext,
  mark: number,
  topic: string,
  count: number,
): Promise<readonly EventPayload<'producer.batchClosed'>[]> {
  return context.eventually(() => {
    const closed = listTopicEvents(context, mark, 'producer.batchClosed', topic);
    return closed.length >= count && closed;
  }, 'The producer did not report its batches.');
}

/** Holds a client's Produce requests in the broker until `free` is called. `held` returns how many have arrived. */
export function holdProduceRequests(
  context: ScenarioContext,
  clientId: string,
): { readonly held: () => number; readonly free: () => void } {
  let free: () => void = () => undefined;
  const freed = new Promise<void>((resolve) => {
    free = resolve;
  });
  let held = 0;
  context.onRequest(Produce, clientId, async () => {
    held++;
    await freed;
    return PASS;
  });
  return { held: () => held, free };
}

/** Returns a reference to the batch at offset 0 of a partition. */
export function createFirstBatchRef(topic: string, partition: number): CheckLink {
  return { kind: 'batch', topic, partition, baseOffset: 0 };
}

/** Joins values with spaces, or returns `[]` if there are none. */
export function formatValues(values: readonly (number | string)[]): string {
  return values.length === 0 ? '[]' : values.join(' ');
}
