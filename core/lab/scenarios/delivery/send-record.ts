import type { LabProcess } from '../../producers/lab-process.ts';
import type { PlannedRecord } from '../../producers/producer-messages.ts';
import { awaitOutcome, send } from '../../runs/producer-actions.ts';
import { listProducedBatches, type ProducedBatch } from '../produce-frames.ts';
import type { ScenarioContext } from '../runner/scenario-context.ts';

/** The result of one send(), as the application and the broker observed it. */
export interface SentRecord {
  /** The name of the error from send(), or `NONE`. */
  readonly outcome: string;
  /** Undefined if send() failed. */
  readonly offset: number | undefined;
  /** The first attempt and its retries. */
  readonly requests: readonly ProducedBatch[];
}

/** Sends a record and waits until its request has arrived, which with acks=0 is after send() returns. */
export async function sendRecord(
  context: ScenarioContext,
  process: LabProcess,
  record: PlannedRecord,
): Promise<SentRecord> {
  const mark = context.mark();
  const sent = send(process, [record]);
  const outcome = await awaitOutcome(sent);
  const requests = await context.eventually(() => {
    const produced = listProducedBatches(context, mark, process.clientId);
    return produced.length > 0 && produced;
  }, `The Produce request of ${process.clientId} did not arrive.`);
  return { outcome, offset: outcome === 'NONE' ? (await sent)[0]?.offset : undefined, requests };
}
