/** Steps that the lessons and scenarios on delivery guarantees share. */

import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import type { PlannedRecord } from '#core/lab/clients/producers/producer-messages.ts';
import { catchFailure, send } from '#core/lab/runs/producer-actions.ts';
import type { JournalFrame, ScriptContext } from '#core/lab/runs/scenarios/script-context.ts';
import { SHORT_TIMEOUTS } from './faults.ts';
import { listProducedBatches, type ProducedBatch } from './produce-frames.ts';

/** Starts a producer with short timeouts on a new topic. */
export async function startOnNewTopic(
  context: ScriptContext,
  topicName: string,
  config: { readonly [key: string]: string },
): Promise<LabProcess> {
  const topic = await context.createTopic(topicName);
  return context.startReadyProducer({ name: 'producer', topic, config: { ...SHORT_TIMEOUTS, ...config } });
}

/** The result of one send(), as the application and the broker observed it. */
export interface SentRecord {
  /** The name of the exception from send(), or `NONE`. */
  readonly outcome: string;
  /** Undefined if send() failed. */
  readonly offset: number | undefined;
  /** The first attempt and its retries. */
  readonly requests: readonly ProducedBatch[];
}

/** Sends a record and waits until its request has arrived, which with acks=0 is after send() returns. */
export async function sendRecord(
  context: ScriptContext,
  process: LabProcess,
  record: PlannedRecord,
): Promise<SentRecord> {
  const mark = context.mark();
  const sent = send(process, [record]);
  const failure = await catchFailure(sent);
  const outcome = failure?.exception ?? failure?.code ?? 'NONE';
  const requests = await context.eventually(() => {
    const produced = listProducedBatches(context, mark, process.clientId);
    return produced.length > 0 && produced;
  }, `The Produce request of ${process.clientId} did not arrive.`);
  return { outcome, offset: outcome === 'NONE' ? (await sent)[0]?.offset : undefined, requests };
}

/** Waits for a successful InitProducerId exchange after `mark`. A non-transactional producer sends it before its first batch. */
export function waitForProducerId(
  context: ScriptContext,
  mark: number,
  { clientId }: LabProcess,
): Promise<JournalFrame> {
  return context.eventually(
    () => context.frames(mark, { clientId, api: 'InitProducerId' }).find(({ errorCode }) => errorCode === 0),
    `${clientId} did not receive a producer ID.`,
  );
}

/** Returns the number of a producer's established broker connections. */
export async function countConnections(process: LabProcess): Promise<number> {
  return (await process.request({ kind: 'connectionCount' })) as number;
}
