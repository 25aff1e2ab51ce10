import { ByteReader } from '#core/protocol/byte-reader.ts';
import { readHeaderTags, readRequestHeader } from '#core/protocol/headers.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { isFlexible, requestCodec } from '#core/protocol/schema/codec.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { ScenarioFailure } from '../../runner/scenario-errors.ts';
import {
  createOrders,
  listDataBatches,
  listStateRecords,
  runTransaction,
  toBatchRef,
  toFrameRefs,
} from '../transaction-helpers.ts';
import { text } from './text.ts';

/** Claim C41: a Produce request contains the transactional ID (since 0.11, Produce v3), but its batches do not. */
export const whatProduceCarries: Scenario = {
  id: 'what-produce-carries',
  chapter: 'transactions',
  claims: ['C41'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['produce', 'frame', 'batch'],
  text,
  run,
};

/** A Produce request, as bytes and decoded. */
interface CapturedProduce {
  readonly frame: number;
  readonly bytes: Buffer;
  readonly transactionalId: string | null;
  readonly batch: RecordBatch;
  readonly version: number;
}

async function run(context: ScenarioContext): Promise<void> {
  const topic = context.createTopic('orders');
  const transactionalId = context.reserveTransactionalId('carried-id');
  const sent = await context.step('produce', () => produce(context, topic, transactionalId));
  await context.step('frame', () => checkRequest(context, sent, transactionalId));
  await context.step('batch', () => checkStoredBatch(context, sent, { topic, transactionalId }));
}

async function produce(
  context: ScenarioContext,
  topic: string,
  transactionalId: string,
): Promise<CapturedProduce> {
  const process = await context.startReadyProducer({ name: 'orders', topic, transactionalId });
  const mark = context.mark();
  await runTransaction(process, createOrders(0, 'o-1', 'o-2'), 'commit');
  const [summary] = context.frames(mark, { clientId: process.clientId, api: 'Produce' });
  const stored = context.lab.frames.get(summary?.frame ?? -1);
  if (stored === undefined)
    throw new ScenarioFailure('The Produce request is no longer in the capture buffer.');
  const reader = new ByteReader(stored.request);
  readRequestHeader(reader);
  if (isFlexible(Produce, stored.version)) readHeaderTags(reader);
  const body = requestCodec(Produce, stored.version).read(reader);
  const records = body.topicData[0]?.partitionData[0]?.records;
  if (records === null || records === undefined)
    throw new ScenarioFailure('The Produce request contains no records.');
  const isTv2 = context.variant.transactionVersion === 2;
  context.textParams['version'] = stored.version;
  context.check({
    claim: 'C41',
    id: 'version',
    expected: isTv2 ? '≥ 12' : '< 12',
    observed: String(stored.version),
    ok: stored.version >= 12 === isTv2,
    refs: toFrameRefs(summary),
  });
  const { transactionalId: sentId } = body;
  return {
    frame: stored.frame,
    bytes: stored.request,
    transactionalId: sentId,
    batch: new RecordBatch(records),
    version: stored.version,
  };
}

async function checkRequest(
  context: ScenarioContext,
  sent: CapturedProduce,
  transactionalId: string,
): Promise<void> {
  const refs = [{ kind: 'frame', frame: sent.frame, side: 'request' }] as const;
  const at = sent.bytes.indexOf(transactionalId);
  const batchAt = sent.bytes.indexOf(sent.batch.batchBytes);
  Object.assign(context.textParams, { id: transactionalId, at, batchAt });
  context.check({
    claim: 'C41',
    id: 'field',
    expected: transactionalId,
    observed: sent.transactionalId ?? 'null',
    refs,
  });
  // The transactional ID field precedes the batches.
  context.check({
    claim: 'C41',
    id: 'place',
    expected: `1–${batchAt - 1}`,
    observed: String(at),
    ok: at > 0 && at < batchAt,
    refs,
  });
  context.setConclusion('C41', { kind: 'doesNotHold' });
}

/** Checks that the stored batch has the producer ID, epoch and sequence number, but not the transactional ID. */
async function checkStoredBatch(
  context: ScenarioContext,
  { batch }: CapturedProduce,
  { topic, transactionalId }: { readonly topic: string; readonly transactionalId: string },
): Promise<void> {
  // The producer ID and epoch that the coordinator stored on InitProducerId must match both the request and the log.
  const assigned = listStateRecords(context, transactionalId)[0]?.value;
  const [stored] = listDataBatches(context, topic, 0);
  if (stored === undefined) throw new ScenarioFailure('The broker did not store the batch.');
  const refs = [toBatchRef(topic, 0, stored)];
  context.check({
    claim: 'C41',
    id: 'notInBatch',
    expected: '−1',
    observed: String(stored.batchBytes.indexOf(transactionalId)).replace('-', '−'),
    refs,
  });
  context.check({
    claim: 'C41',
    id: 'sent',
    expected: `PID=${assigned?.producerId}, epoch=${assigned?.producerEpoch}, sequence=0`,
    observed: `PID=${batch.producerId}, epoch=${batch.producerEpoch}, sequence=${batch.baseSequence}`,
  });
  context.check({
    claim: 'C41',
    id: 'numbers',
    expected: `PID=${assigned?.producerId}, epoch=${assigned?.producerEpoch}, sequence=0`,
    observed: `PID=${stored.producerId}, epoch=${stored.producerEpoch}, sequence=${stored.baseSequence}`,
    refs,
  });
}
