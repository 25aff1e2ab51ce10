import type { AnyEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import type { Request } from '../entities.ts';
import type { ProcessInstance } from '../entry.ts';
import { findErrorCode } from '../request.ts';
import { PRESENT, type Seq, type Stamp, sliceBy, trimList } from '../timeline.ts';
import type { Clients } from './clients.ts';
import type { Epochs } from './epochs.ts';
import { findChecker, findFencingEpoch } from './rejections.ts';
import type { Requests } from './requests.ts';

/** The latest responses to an ID that a lab process uses survive trimming, as its transactions do. */
const KEPT_RESPONSES = 200;

type ResponseFields = Pick<
  EventPayload<'process.responseReceived'>,
  'api' | 'version' | 'errorCode' | 'producerEpoch'
>;

/** A response to a transactional producer. `producerEpoch` is the epoch of the request. */
export interface ProducerResponse extends Stamp, ResponseFields {
  /** Undefined unless a lab process sent the request. */
  readonly instance: ProcessInstance | undefined;
  /** For an epoch error, the epoch that the request needed. A partition can require a lower one than the coordinator. */
  readonly requiredEpoch: number | undefined;
  /** True if `requiredEpoch` is from the partition's producer state, which can be lower than the current epoch. */
  readonly isPartitionEpoch: boolean;
}

/** Returns true if an error code rejects a producer's epoch. */
export function isEpochError(errorCode: number): boolean {
  return errorCode === ERRORS.INVALID_PRODUCER_EPOCH.code || errorCode === ERRORS.PRODUCER_FENCED.code;
}

/**
 * Records the InitProducerId responses, EndTxn responses and epoch errors of each transactional ID. Without broker events, they come
 * from the lab's producers.
 */
export class ProducerResponses {
  readonly #requests: Requests;
  readonly #clients: Clients;
  readonly #epochs: Epochs;
  readonly #byId = new Map<string, ProducerResponse[]>();
  readonly #checkedEpochs = new WeakMap<Request, number | null>();

  constructor(requests: Requests, clients: Clients, epochs: Epochs) {
    this.#requests = requests;
    this.#clients = clients;
    this.#epochs = epochs;
  }

  /** Returns the responses to a transactional ID at a position, oldest first. */
  list(transactionalId: string, at: Seq = PRESENT): readonly ProducerResponse[] {
    return sliceBy(this.#byId.get(transactionalId) ?? [], at);
  }

  handle(event: AnyEvent): void {
    const { type, data } = event;
    if (type === 'produce.rejected') {
      const request = this.#requests.findOpen(data.frame);
      if (request !== undefined && findChecker(data) === 'partition')
        this.#checkedEpochs.set(request, findFencingEpoch(data));
    } else if (type === 'frame.exchanged' && data.transactionalId !== null) {
      const request = this.#requests.findOpen(data.frame);
      const { api, version, producerEpoch } = data;
      const fields = { api, version, producerEpoch, errorCode: findErrorCode(data) };
      if (request !== undefined)
        this.#add(event, data.transactionalId, request.processId, fields, this.#checkedEpochs.get(request));
    } else if (type === 'process.responseReceived' && data.transactionalId)
      this.#add(event, data.transactionalId, data.process, data);
  }

  trim(firstSeq: Seq): void {
    for (const [transactionalId, responses] of this.#byId) {
      trimList(responses, firstSeq, responses.some(({ instance }) => instance) ? KEPT_RESPONSES : 0);
      if (responses.length === 0) this.#byId.delete(transactionalId);
    }
  }

  /** Forgets every transactional ID. */
  clear(): void {
    this.#byId.clear();
  }

  #add(
    { seq, atMs }: Stamp,
    transactionalId: string,
    processId: string | null,
    fields: ResponseFields,
    checkedEpoch?: number | null,
  ): void {
    const isRejected = isEpochError(fields.errorCode);
    if (!isRejected && fields.api !== 'InitProducerId' && fields.api !== 'EndTxn') return;
    const requiredEpoch = isRejected
      ? (checkedEpoch ?? this.#epochs.list(transactionalId).at(-1)?.epoch)
      : undefined;
    const responses = this.#byId.get(transactionalId) ?? [];
    const instance = this.#clients.findInstance(processId);
    const isPartitionEpoch = isRejected && typeof checkedEpoch === 'number';
    responses.push({ ...fields, seq, atMs, instance, requiredEpoch, isPartitionEpoch });
    this.#byId.set(transactionalId, responses);
  }
}
