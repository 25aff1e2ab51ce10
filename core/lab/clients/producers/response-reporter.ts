import { preview } from '#core/base/preview.ts';
import type { BatchSentNotice, ClientObserver, ProducerStateNotice } from '#core/client/client-observer.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { ResponseNotice } from '#core/protocol/client-connection.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';

type NoticeType = 'process.responseReceived' | 'process.epochAssigned' | 'produce.rejected';

/** An event as sent over IPC. The lab adds the process and client ID. */
export type ResponseEvent = {
  [T in NoticeType]: { readonly type: T; readonly data: Omit<EventPayload<T>, 'process' | 'clientId'> };
}[NoticeType];

const KEYS_MAX = 8;

/** Reports the responses that a producer receives. On a cluster without broker events, they are the only record of its requests. */
export class ResponseReporter {
  readonly #settings: ProducerSettings;
  readonly #send: (event: ResponseEvent) => void;
  /** The incomplete batches, by number. */
  readonly #batches = new Map<number, { readonly keys: (string | null)[]; sent?: BatchSentNotice }>();
  #producerState: Omit<ProducerStateNotice, 'error'> = { state: '', producerId: NONE, producerEpoch: NONE };
  #epochCause: EventPayload<'process.epochAssigned'>['cause'] = 'initTransactions';
  #hasWaited = false;

  constructor(settings: ProducerSettings, send: (event: ResponseEvent) => void) {
    this.#settings = settings;
    this.#send = send;
  }

  /** Returns an observer that notifies both this reporter and `inner`. */
  wrap(inner: ClientObserver): ClientObserver {
    return {
      ...inner,
      onRecordAppended: (notice) => {
        const { keys } = this.#getBatch(notice.batch);
        if (keys.length < KEYS_MAX) keys.push(preview(notice.key));
        inner.onRecordAppended?.(notice);
      },
      onBatchSent: (notice) => {
        this.#getBatch(notice.batch).sent = notice;
        inner.onBatchSent?.(notice);
      },
      onBatchSplit: (notice) => {
        this.#batches.delete(notice.batch);
        inner.onBatchSplit?.(notice);
      },
      onBatchCompleted: (notice) => {
        this.#batches.delete(notice.batch);
        inner.onBatchCompleted?.(notice);
      },
      onResponse: (notice) => {
        // A size of 0 means that the connection closed without a response.
        if (notice.sizeBytes > 0) this.#onResponse(notice);
        inner.onResponse?.(notice);
      },
      onStateChange: (notice) => {
        this.#onStateChange(notice);
        inner.onStateChange?.(notice);
      },
    };
  }

  #getBatch(number: number) {
    return this.#batches.getOrInsertComputed(number, () => ({ keys: [] }));
  }

  #onResponse(notice: ResponseNotice): void {
    const { api, version } = notice;
    const errorCode = notice.errors[0]?.code ?? 0;
    const { producerEpoch, state } = this.#producerState;
    if (api === 'InitProducerId') {
      this.#epochCause = 'initTransactions';
      this.#hasWaited ||= errorCode === ERRORS.CONCURRENT_TRANSACTIONS.code;
    } else if (api === 'EndTxn') {
      this.#epochCause = state === 'COMMITTING_TRANSACTION' ? 'endTxnCommit' : 'endTxnAbort';
    } else if (errorCode === 0) return;
    const transactionalId = this.#settings.transactionalId ?? undefined;
    this.#send({
      type: 'process.responseReceived',
      data: { api, version, transactionalId, errorCode, producerEpoch },
    });
    if (api === 'Produce') this.#reportRejections(notice);
  }

  #reportRejections({ version, correlationId, nodeId, errors }: ResponseNotice): void {
    const { transactionalId, config } = this.#settings;
    for (const { keys, sent } of this.#batches.values()) {
      if (sent?.correlationId !== correlationId || sent.nodeId !== nodeId) continue;
      const { topic, partition, producerId, producerEpoch, baseSequence, recordCount } = sent;
      const error = errors.find((candidate) => candidate.partition === partition);
      // Report only non-retriable errors as rejections. After REQUEST_TIMED_OUT, for example, the batch may have been appended.
      if (error === undefined || ERRORS[error.error].retriable) continue;
      const batch = { topic, partition, producerId, producerEpoch, baseSequence, recordCount, keys };
      this.#send({
        type: 'produce.rejected',
        data: {
          ...batch,
          frame: NONE,
          version,
          acks: config['acks'] === '1' ? 1 : -1,
          transactionalId,
          lastSequence: baseSequence === NONE ? NONE : baseSequence + recordCount - 1,
          errorCode: error.code,
          returnedErrorCode: error.code,
          checks: [],
        },
      });
    }
  }

  #onStateChange(notice: ProducerStateNotice): void {
    const { transactionalId } = this.#settings;
    const { producerId, producerEpoch } = notice;
    const previous = this.#producerState;
    this.#producerState = notice;
    if (transactionalId === null) return;
    if (producerId === previous.producerId && producerEpoch === previous.producerEpoch) return;
    const origin = { cause: this.#epochCause, isNewInstance: previous.producerId === NONE };
    this.#send({
      type: 'process.epochAssigned',
      data: { transactionalId, producerId, producerEpoch, ...origin, hasWaited: this.#hasWaited },
    });
    this.#hasWaited = false;
  }
}
