/** Steps that several lessons on delivery guarantees share. */

import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import type { PlannedRecord } from '#core/lab/clients/producers/producer-messages.ts';
import { awaitOutcome, send } from '#core/lab/runs/producer-actions.ts';
import type { JournalFrame, ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import type { LessonSettings } from '#core/lab-api/views/lesson-views.ts';
import { listProducedBatches, type ProducedBatch } from '../produce-frames.ts';
import { SHORT_TIMEOUTS } from './faults.ts';

interface ComparedProducer {
  /** The name of a new topic for this producer alone. */
  readonly topicName: string;
  /** The settings that distinguish this producer from the others. */
  readonly settings?: LessonSettings;
  /** Further settings, which the lesson does not show. */
  readonly config?: LessonSettings;
}

/** Starts a producer for a comparison, with the lesson's settings, its own topic and its own panel. */
export async function startComparedProducer(
  context: ScenarioContext,
  panel: string,
  { topicName, settings = {}, config }: ComparedProducer,
): Promise<LabProcess> {
  const topic = await context.createTopic(topicName);
  const process = await context.startReadyProducer({
    name: 'producer',
    topic,
    config: { ...SHORT_TIMEOUTS, ...context.settings, ...config, ...settings },
  });
  context.addPanel(panel, { clients: [process], topics: [topic], settings });
  return process;
}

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

/** Waits for a successful InitProducerId exchange after `mark`. A non-transactional producer sends it before its first batch. */
export function waitForProducerId(
  context: ScenarioContext,
  mark: number,
  { clientId }: LabProcess,
): Promise<JournalFrame> {
  return context.eventually(
    () => context.frames(mark, { clientId, api: 'InitProducerId' }).find(({ errorCode }) => errorCode === 0),
    `${clientId} did not receive a producer ID.`,
  );
}
