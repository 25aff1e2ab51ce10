/** Decodes a client's captured Produce requests and responses. */

import { requireNonNull } from '#core/base/assert.ts';
import type { ScriptContext } from '#core/lab/runs/scenarios/script-context.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { decodeRequestFrame, decodeResponseFrame } from '#core/protocol/decode-frame.ts';
import { errorName } from '#core/protocol/errors.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';

/** One batch of one Produce request. */
export interface ProducedBatch {
  /** The frame number of the request. */
  readonly frame: number;
  readonly version: number;
  /** The whole request. */
  readonly requestBytes: Buffer;
  readonly transactionalId: string | null;
  /** -1 stands for `all`. */
  readonly acks: number;
  readonly batch: RecordBatch;
  /** The name of the response's error code; undefined if there was no response. */
  readonly error: string | undefined;
  /** The base offset in the response: -1 on error, undefined if there was no response. */
  readonly baseOffset: number | undefined;
}

/** Returns the first batch of each Produce request that a client sent after `sinceSeq`, in order. */
export function listProducedBatches(
  context: ScriptContext,
  sinceSeq: number,
  clientId: string,
): readonly ProducedBatch[] {
  return context
    .frames(sinceSeq, { clientId, api: 'Produce' })
    .map(({ frame }) => decodeProducedBatch(context, frame));
}

function decodeProducedBatch(context: ScriptContext, frame: number): ProducedBatch {
  const stored = context.lab.frames.get(frame);
  if (stored === undefined) throw labError('FAILED', labMessage('lab.scenarioEvicted'), 'hint.runAgain');
  const { transactionalId, acks, topicData } = decodeRequestFrame(Produce, stored.version, stored.request);
  const bytes = requireNonNull(topicData[0]?.partitionData[0]?.records, 'a batch');
  const partitionResponse =
    stored.response === null ? undefined : decodePartitionResponse(stored.response, stored.version);
  return {
    frame,
    version: stored.version,
    requestBytes: stored.request,
    transactionalId,
    acks,
    batch: new RecordBatch(bytes),
    error: partitionResponse === undefined ? undefined : errorName(partitionResponse.errorCode),
    baseOffset: partitionResponse?.baseOffset,
  };
}

function decodePartitionResponse(response: Buffer, version: number) {
  const { responses } = decodeResponseFrame(Produce, version, response);
  return requireNonNull(responses[0]?.partitionResponses[0], 'a response');
}
