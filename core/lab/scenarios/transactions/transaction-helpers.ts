/** Helpers for the transaction scenarios, which run transactions and inspect markers, records and coordinator state. */
import { coordinatorPartition } from '#core/base/java-hash.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import type { TransactionRecordView } from '#core/lab-api/views/lab-views.ts';
import type { CheckLink } from '#core/lab-api/views/scenario-views.ts';
import { errorName } from '#core/protocol/errors.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { readRecords } from '#core/protocol/records/batch-reader.ts';
import { type Marker, readMarker } from '#core/protocol/records/control-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { LabProcess } from '../../producers/lab-process.ts';
import type { PlannedRecord } from '../../producers/producer-messages.ts';
import { readRecentTransactionRecords } from '../../views/transaction-records.ts';
import type { JournalFrame, ScenarioContext } from '../runner/scenario-context.ts';

/** A marker with its offset and batch. */
export type StoredMarker = Marker & { readonly offset: number; readonly batch: RecordBatch };

/** Returns the markers of a partition in offset order. */
export function listMarkers(
  context: ScenarioContext,
  topic: string,
  partition: number,
): readonly StoredMarker[] {
  return context.batches(topic, partition).flatMap((batch) => {
    const marker = readMarker(batch);
    return marker === undefined ? [] : [{ ...marker, offset: batch.baseOffset, batch }];
  });
}

/** Returns the non-control batches of a partition in offset order. */
export function listDataBatches(
  context: ScenarioContext,
  topic: string,
  partition: number,
): readonly RecordBatch[] {
  return context.batches(topic, partition).filter((batch) => !batch.isControl);
}

/** Formats markers, such as `COMMIT@2 ABORT@5`. */
export function formatMarkers(markers: readonly Pick<StoredMarker, 'type' | 'offset'>[]): string {
  return markers.map(({ type, offset }) => `${type}@${offset}`).join(' ') || '[]';
}

/** Returns a reference through which the window can open a batch. */
export function toBatchRef(topic: string, partition: number, { baseOffset }: RecordBatch): CheckLink {
  return { kind: 'batch', topic, partition, baseOffset };
}

/** Returns the keys of a topic's data records, ordered by partition and offset. */
export function listStoredKeys(context: ScenarioContext, topic: string): readonly string[] {
  return context.lab
    .getLogs(topic)
    .flatMap((_, partition) => listDataBatches(context, topic, partition))
    .flatMap((batch) => [...readRecords(batch)].map(({ key }) => key?.toString('utf8') ?? ''));
}

/** Returns the __transaction_state partition of a transactional ID. */
export function getStatePartition(context: ScenarioContext, transactionalId: string): number {
  return coordinatorPartition(transactionalId, context.lab.getLogs(TRANSACTION_STATE).length);
}

/** Returns an ID's records in __transaction_state, oldest first. Records up to a tombstone belong to an earlier run and are skipped. */
export function listStateRecords(
  context: ScenarioContext,
  transactionalId: string,
): readonly TransactionRecordView[] {
  const records = readRecentTransactionRecords(
    context.log(TRANSACTION_STATE, getStatePartition(context, transactionalId)),
    transactionalId,
  );
  return records.slice(records.findLastIndex(({ value }) => value === null) + 1);
}

/** Formats a sequence of states, such as `Empty Ongoing PrepareCommit`. A tombstone appears as `null`. */
export function formatStates(records: readonly TransactionRecordView[]): string {
  return records.map(({ value }) => value?.state ?? 'null').join(' ');
}

/** Waits until the coordinator has stored the final state, which happens after the EndTxn response. */
export async function waitForCompletion(
  context: ScenarioContext,
  transactionalId: string,
  state: 'CompleteCommit' | 'CompleteAbort',
): Promise<void> {
  await context.eventually(
    () => formatStates(listStateRecords(context, transactionalId).slice(-1)) === state,
    `The transaction of ${transactionalId} did not become ${state}.`,
  );
}

/** Awaits a producer command and returns `NONE` or the name of its error. */
export async function awaitOutcome(command: Promise<unknown>): Promise<string> {
  try {
    await command;
    return 'NONE';
  } catch (error) {
    if (error instanceof LabError) return error.failure.code;
    throw error;
  }
}

/** Creates one order record per key for a partition. */
export function createOrders(partition: number, ...keys: readonly string[]): readonly PlannedRecord[] {
  return keys.map((key) => ({ partition, key, value: `{"order":"${key}"}` }));
}

/** Sends the records and resolves when all are acknowledged. */
export function send(process: LabProcess, records: readonly PlannedRecord[]): Promise<unknown> {
  return process.command({ kind: 'send', count: 0, records });
}

/** Begins a transaction, sends, and commits or aborts; `open` leaves it open. */
export async function runTransaction(
  process: LabProcess,
  records: readonly PlannedRecord[],
  end: 'commit' | 'abort' | 'open',
): Promise<void> {
  await process.command({ kind: 'begin' });
  await send(process, records);
  if (end !== 'open') await process.command({ kind: end });
}

/** Returns an exchange's top-level or first partition error code, or undefined if there was no exchange. */
export function findErrorCode(frame: JournalFrame | undefined): number | undefined {
  if (frame === undefined) return undefined;
  return frame.errorCode === 0 ? (frame.partitionErrors[0]?.errorCode ?? 0) : frame.errorCode;
}

/** Formats an error code with its name, such as `47 INVALID_PRODUCER_EPOCH`. */
export function formatResponseCode(code: number | undefined): string {
  return code === undefined ? 'null' : `${code} ${errorName(code)}`;
}

/** Returns a process's latest request to an API after `mark`. */
export function findLastFrame(
  context: ScenarioContext,
  mark: number,
  { process, api }: { readonly process: LabProcess; readonly api: string },
): JournalFrame | undefined {
  return context.frames(mark, { clientId: process.clientId, api }).at(-1);
}

/** Returns a list with a reference to the request or response, or an empty list if `frame` is undefined. */
export function toFrameRefs(
  frame: JournalFrame | undefined,
  side: 'request' | 'response' = 'request',
): readonly CheckLink[] {
  return frame === undefined ? [] : [{ kind: 'frame', frame: frame.frame, side }];
}
