/** The application code that the demo and the scenarios run in a producer process. */

import { LabError } from '#core/lab-api/lab-error.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import type { LoadPlan, LoadResult } from '../clients/producers/load-plan.ts';
import type { AcknowledgedRecord, PlannedRecord } from '../clients/producers/producer-messages.ts';

/** Sends the records and resolves when all are acknowledged. */
export function send(
  process: LabProcess,
  records: readonly PlannedRecord[],
): Promise<readonly AcknowledgedRecord[]> {
  return process.command({ kind: 'send', count: 0, records });
}

/** Begins a transaction unless the client has one open, sends, and commits or aborts; `open` leaves it open. */
export async function runTransaction(
  process: LabProcess,
  records: readonly PlannedRecord[],
  end: 'commit' | 'abort' | 'open',
): Promise<void> {
  if (process.reportedState?.state === 'READY') await process.command({ kind: 'begin' });
  await send(process, records);
  if (end !== 'open') await process.command({ kind: end });
}

/** Sends in a transaction and aborts on an abortable error, as the KafkaProducer documentation recommends. */
export async function sendOrAbort(process: LabProcess, records: readonly PlannedRecord[]): Promise<void> {
  try {
    await runTransaction(process, records, 'open');
  } catch (error) {
    if (process.reportedState?.state !== 'ABORTABLE_ERROR') throw error;
    await process.command({ kind: 'abort' });
  }
}

/** A load that by default sends keyless 100-byte JSON records as fast as possible. */
export type Load = Partial<LoadPlan>;

/** Generates a load and returns its measurements. */
export async function sendLoad(process: LabProcess, overrides: Load): Promise<LoadResult> {
  const load: LoadPlan = {
    valueSize: 100,
    valueKind: 'json',
    ratePerSecond: 0,
    inFlightMax: 10_000,
    ...overrides,
  };
  return (await process.request({ kind: 'load', load })) as LoadResult;
}

/**
 * Awaits a producer command and returns its failure, or undefined if it succeeded. Rethrows errors other than
 * `LabError`.
 */
export async function catchFailure(command: Promise<unknown>): Promise<LabFailure | undefined> {
  try {
    await command;
    return undefined;
  } catch (error) {
    if (error instanceof LabError) return error.failure;
    throw error;
  }
}

/** Awaits a producer command and returns `NONE` or the name of its error. */
export async function awaitOutcome(command: Promise<unknown>): Promise<string> {
  return (await catchFailure(command))?.code ?? 'NONE';
}
