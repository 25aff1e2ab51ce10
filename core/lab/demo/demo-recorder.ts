import type { AnyEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import { findFencingEpoch } from '#core/history/handlers/rejections.ts';
import type { DemoRole } from '#core/lab-api/views/demo-views.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import type { ObservedRejection, ObservedTransaction } from './observation.ts';

const EPOCH_ERRORS: readonly number[] = [ERRORS.INVALID_PRODUCER_EPOCH.code, ERRORS.PRODUCER_FENCED.code];

type Response = Pick<
  EventPayload<'frame.exchanged'>,
  'clientId' | 'api' | 'version' | 'errorCode' | 'partitionErrors' | 'producerEpoch'
>;

/** The responses that one producer has received. */
export interface ClientRecord {
  readonly role: DemoRole;
  /** Successful InitProducerId requests, including those before a restart. */
  initCount: number;
  initRetries: number;
  wasRejected: boolean;
}

/**
 * Records the transactions and rejections of one demo run from the broker's events. The lab's journal cannot serve this purpose: it
 * drops old events, and a run may last for a whole talk.
 */
export class DemoRecorder {
  /** Oldest first. */
  readonly transactions: ObservedTransaction[] = [];
  /** The latest rejection, unless another producer has initialized since. */
  rejection: ObservedRejection | undefined;
  /** True once a client outside the demo has initialized the transactional ID. Recording stops there. */
  isIdTaken = false;
  readonly #topic: string;
  readonly #transactionalId: string;
  readonly #findClient: (clientId: string | null) => ClientRecord | undefined;
  #coordinator: EventPayload<'txn.stateChanged'> | undefined;
  /** The producer that initialized last, and thus the only one that can begin a transaction. */
  #owner: DemoRole = 'A';
  /** The epoch that the partition leader required of the request in progress. It can lag the coordinator's. */
  #checkedEpoch: number | null = null;

  /** @param findClient Returns the record to update for a client ID, or undefined for a client outside the demo. */
  constructor(
    topic: string,
    transactionalId: string,
    findClient: (clientId: string | null) => ClientRecord | undefined,
  ) {
    this.#topic = topic;
    this.#transactionalId = transactionalId;
    this.#findClient = findClient;
  }

  /** Records an event if it concerns this run. */
  record({ type, data }: AnyEvent): void {
    if (this.isIdTaken) return;
    if (type === 'log.appended') this.#recordAppend(data);
    if (type === 'produce.rejected') this.#checkedEpoch = findFencingEpoch(data);
    if (type === 'txn.stateChanged' && data.transactionalId === this.#transactionalId)
      this.#recordState(data);
    if (type === 'frame.exchanged' && data.transactionalId === this.#transactionalId)
      this.#recordRequest(data, this.#checkedEpoch ?? this.#coordinator?.producerEpoch);
    if (type === 'frame.exchanged') this.#checkedEpoch = null;
  }

  /** Records a response that a producer on a remote cluster has reported, given the coordinator's last known epoch. */
  recordResponse(
    response: EventPayload<'process.responseReceived'>,
    coordinatorEpoch: number | undefined,
  ): void {
    if (this.#findClient(response.clientId) !== undefined)
      this.#recordRequest({ ...response, partitionErrors: [] }, coordinatorEpoch);
  }

  #recordState(change: EventPayload<'txn.stateChanged'>): void {
    const { to, cause, producerEpoch } = change;
    const status = this.transactions.at(-1)?.status;
    this.#coordinator = change;
    if (to === 'Ongoing' && status !== 'open') {
      this.transactions.push({ writer: this.#owner, epoch: producerEpoch, status: 'open' });
    } else if (status === 'open' && (to === 'PrepareCommit' || to === 'PrepareAbort')) {
      this.#updateLast({ status: 'completing', endCause: cause });
    } else if (status === 'completing' && (to === 'CompleteCommit' || to === 'CompleteAbort')) {
      this.#updateLast({ status: to === 'CompleteCommit' ? 'committed' : 'aborted' });
    }
  }

  #recordAppend(append: EventPayload<'log.appended'>): void {
    const { topic, partition, producerId, baseOffset, lastOffset } = append;
    if (topic !== this.#topic || partition !== 0 || producerId !== this.#coordinator?.producerId) return;
    if (append.marker === '') {
      this.#updateLast({ firstOffset: this.transactions.at(-1)?.firstOffset ?? baseOffset, lastOffset });
    } else {
      this.#updateLast({ marker: { offset: baseOffset, epoch: append.producerEpoch } });
    }
  }

  #recordRequest(request: Response, requiredEpoch: number | undefined): void {
    const { api, errorCode } = request;
    const client = this.#findClient(request.clientId);
    if (api === 'InitProducerId') this.#recordInit(client, errorCode);
    else if (client === undefined) return;
    else if (api !== 'EndTxn') this.#recordWrite(client, request, requiredEpoch);
    else if (this.rejection?.producer === client.role)
      this.rejection = { ...this.rejection, endTxnCode: errorCode };
    else if (errorCode === 0) this.#updateLast({ endTxnVersion: request.version });
  }

  #recordInit(client: ClientRecord | undefined, errorCode: number): void {
    const mustRetry = errorCode === ERRORS.CONCURRENT_TRANSACTIONS.code;
    if (errorCode !== 0 && !mustRetry) return;
    if (client === undefined) {
      this.isIdTaken = true;
    } else if (mustRetry) {
      client.initRetries++;
    } else {
      client.initCount++;
      this.#owner = client.role;
      if (!client.wasRejected) this.rejection = undefined;
    }
  }

  #recordWrite(client: ClientRecord, request: Response, requiredEpoch: number | undefined): void {
    const error = [request, ...request.partitionErrors].find(({ errorCode }) =>
      EPOCH_ERRORS.includes(errorCode),
    );
    if (error === undefined || requiredEpoch === undefined) return;
    client.wasRejected = true;
    this.rejection = {
      producer: client.role,
      api: request.api,
      errorCode: error.errorCode,
      epoch: request.producerEpoch,
      requiredEpoch,
    };
  }

  #updateLast(change: Partial<ObservedTransaction>): void {
    const last = this.transactions.pop();
    if (last !== undefined) this.transactions.push({ ...last, ...change });
  }
}
