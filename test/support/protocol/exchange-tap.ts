import { findApiByKey } from '#core/protocol/api-registry.ts';
import { ByteReader } from '#core/protocol/byte-reader.ts';
import { errorName } from '#core/protocol/errors.ts';
import { FrameSplitter } from '#core/protocol/frame.ts';
import { readHeaderTags, readRequestHeader, readResponseHeaderTags } from '#core/protocol/headers.ts';
import { iterateBatches } from '#core/protocol/records/batch-reader.ts';
import type { ApiDefinition } from '#core/protocol/schema/api.ts';
import { isFlexible, requestCodec, responseCodec } from '#core/protocol/schema/codec.ts';
import type { AnyMessage } from '../client/scripted-broker.ts';

const FRAME_MAX = 1 << 26;

/** Request and response formatters by API name. Producer IDs are omitted because they vary between runs. */
const FORMATTERS: {
  readonly [api: string]: readonly [(request: AnyMessage) => string, (response: AnyMessage) => string];
} = {
  FindCoordinator: [
    ({ keyType, key, coordinatorKeys }) =>
      `${keyType === 1 ? 'transaction' : 'group'} ${coordinatorKeys?.[0] ?? key}`,
    ({ coordinators, errorCode }) => errorName(coordinators?.[0]?.errorCode ?? errorCode),
  ],
  InitProducerId: [
    ({ producerId, producerEpoch, transactionTimeoutMs }) =>
      `${producerId === -1 ? 'none' : 'own'} e${producerEpoch} ${transactionTimeoutMs} ms`,
    ({ errorCode, producerEpoch }) => `${errorName(errorCode)} e${producerEpoch}`,
  ],
  AddPartitionsToTxn: [
    ({ v3AndBelowProducerEpoch, v3AndBelowTopics }) =>
      `e${v3AndBelowProducerEpoch} ${v3AndBelowTopics.map(({ partitions }: AnyMessage) => partitions.join('+')).join()}`,
    ({ resultsByTopicV3AndBelow }) =>
      resultsByTopicV3AndBelow
        .flatMap(({ resultsByPartition }: AnyMessage) =>
          resultsByPartition.map(({ partitionErrorCode }: AnyMessage) => errorName(partitionErrorCode)),
        )
        .join(),
  ],
  AddOffsetsToTxn: [
    ({ producerEpoch, groupId }) => `e${producerEpoch} ${groupId}`,
    ({ errorCode }) => errorName(errorCode),
  ],
  TxnOffsetCommit: [
    ({ producerEpoch, groupId, generationId, memberId, topics }) =>
      `e${producerEpoch} ${groupId} ${generationId} '${memberId}' ` +
      topics[0].partitions.map(
        ({ partitionIndex, committedOffset, committedLeaderEpoch, committedMetadata }: AnyMessage) =>
          `${partitionIndex}@${committedOffset} ${committedLeaderEpoch} '${committedMetadata}'`,
      ),
    ({ topics }) => topics[0].partitions.map(({ errorCode }: AnyMessage) => errorName(errorCode)).join(),
  ],
  Produce: [
    ({ acks, transactionalId, topicData }) =>
      `${transactionalId} acks ${acks} ` +
      topicData.flatMap(({ partitionData }: AnyMessage) =>
        partitionData.flatMap(({ index, records }: AnyMessage) =>
          [...iterateBatches(Buffer.from(records))].map(
            (batch) =>
              `${index}: e${batch.producerEpoch} s${batch.baseSequence} ×${batch.recordCount}` +
              `${batch.isTransactional ? ' transactional' : ''}`,
          ),
        ),
      ),
    ({ responses }) =>
      responses
        .flatMap(({ partitionResponses }: AnyMessage) =>
          partitionResponses.map(({ errorCode }: AnyMessage) => errorName(errorCode)),
        )
        .join(),
  ],
  EndTxn: [
    ({ committed, producerEpoch }) => `${committed ? 'commit' : 'abort'} e${producerEpoch}`,
    ({ errorCode, producerEpoch }) =>
      `${errorName(errorCode)}${producerEpoch === undefined ? '' : ` e${producerEpoch}`}`,
  ],
};

interface PendingExchange {
  readonly api: ApiDefinition;
  readonly version: number;
  readonly clientId: string;
  readonly requestText: string;
  /** Index of this exchange in the client's lines. */
  readonly lineIndex: number;
}

/** A sink for the bytes that a client sends and receives on one connection. */
export interface TappedConnection {
  sent(chunk: Uint8Array): void;
  received(chunk: Uint8Array): void;
}

/**
 * Observes traffic between clients and a broker and records one line per transaction-related exchange: API, version,
 * relevant request fields and response. Consecutive retries collapse into one line with the last response, because
 * their number depends on timing.
 */
export class ExchangeTap {
  readonly #lines = new Map<string, string[]>();

  /** Returns the lines for a client ID, in request order. */
  getLines(clientId: string): readonly string[] {
    const lines = this.#lines.get(clientId) ?? [];
    const getRequestText = (line: string | undefined): string | undefined => line?.split(' -> ')[0];
    return lines.filter((line, index) => getRequestText(line) !== getRequestText(lines[index + 1]));
  }
  get clientIds(): readonly string[] {
    return [...this.#lines.keys()];
  }

  /** Starts observing a new connection. */
  connection(): TappedConnection {
    const requests = new FrameSplitter(FRAME_MAX);
    const responses = new FrameSplitter(FRAME_MAX);
    const pending = new Map<number, PendingExchange>();
    return {
      sent: (chunk) => requests.push(Buffer.from(chunk), (frame) => this.#recordRequest(frame, pending)),
      received: (chunk) =>
        responses.push(Buffer.from(chunk), (frame) => this.#recordResponse(frame, pending)),
    };
  }

  #recordRequest(frame: Buffer, pending: Map<number, PendingExchange>): void {
    const reader = new ByteReader(frame);
    const { apiKey, apiVersion: version, correlationId, clientId } = readRequestHeader(reader);
    const api = findApiByKey(apiKey) as ApiDefinition;
    const formatters = FORMATTERS[api.name];
    if (formatters === undefined) return;
    if (isFlexible(api, version)) readHeaderTags(reader);
    const name = clientId ?? '';
    const lines = this.#lines.get(name) ?? [];
    this.#lines.set(name, lines);
    const requestText = `${api.name} v${version} ${formatters[0](requestCodec(api, version).read(reader))}`;
    pending.set(correlationId, { api, version, clientId: name, requestText, lineIndex: lines.length });
    lines.push(`${requestText} -> nothing`);
  }

  #recordResponse(frame: Buffer, pending: Map<number, PendingExchange>): void {
    const reader = new ByteReader(frame);
    const correlationId = reader.int32();
    const request = pending.get(correlationId);
    if (request === undefined) return;
    pending.delete(correlationId);
    const { api, version, clientId, requestText, lineIndex } = request;
    readResponseHeaderTags(reader, api, version);
    const responseText = FORMATTERS[api.name]?.[1](responseCodec(api, version).read(reader));
    const lines = this.#lines.get(clientId);
    if (lines !== undefined) lines[lineIndex] = `${requestText} -> ${responseText}`;
  }
}
