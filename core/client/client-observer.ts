import type { ErrorName } from '#core/protocol/errors.ts';
import type {
  BatchClosedNotice,
  BatchCompletedNotice,
  BatchCreatedNotice,
  BatchRetriedNotice,
  BatchSentNotice,
  BatchSplitNotice,
  BufferMemoryNotice,
  CallbackFailedNotice,
  RecordAppendedNotice,
  SenderIdleNotice,
} from './producer-notices.ts';

/** An error code in a response, with the topic and partition it applies to. */
export interface ResponseError {
  readonly error: ErrorName;
  readonly code: number;
  readonly topic?: string;
  readonly partition?: number;
}

/** Reports a sent request. */
export interface RequestNotice {
  readonly api: string;
  readonly apiKey: number;
  readonly version: number;
  readonly correlationId: number;
  /** The destination node. Negative for a bootstrap address. */
  readonly nodeId: number;
  readonly sizeBytes: number;
}

/** Reports a response, or a request that failed without one. */
export interface ResponseNotice extends Omit<RequestNotice, 'sizeBytes'> {
  /** 0 if the connection closed before a response arrived. */
  readonly sizeBytes: number;
  readonly tookMs: number;
  /** All error codes in the response except NONE. NETWORK_EXCEPTION or REQUEST_TIMED_OUT if no response arrived. */
  readonly errors: readonly ResponseError[];
}

/** Reports a producer's client-side transaction state. */
export interface ProducerStateNotice {
  /** A state of the transaction manager, e.g. IN_TRANSACTION. */
  readonly state: string;
  /** -1 until a producer ID is assigned. */
  readonly producerId: number;
  readonly producerEpoch: number;
  /** The cause of ABORTABLE_ERROR or FATAL_ERROR. */
  readonly error: Error | undefined;
}

/**
 * In-process hooks for a client's requests, responses and state. Lab producers use them to log their activity.
 *
 * Hooks are called synchronously and in order, and must not throw. All except `onRequest` and `onResponse` are
 * producer-only.
 */
export interface ClientObserver {
  onRequest?(notice: RequestNotice): void;
  onResponse?(notice: ResponseNotice): void;
  /** Called after the state, producer ID or epoch changes. */
  onStateChange?(notice: ProducerStateNotice): void;
  onRecordAppended?(notice: RecordAppendedNotice): void;
  onBatchCreated?(notice: BatchCreatedNotice): void;
  onBatchClosed?(notice: BatchClosedNotice): void;
  onBatchSent?(notice: BatchSentNotice): void;
  onBatchRetried?(notice: BatchRetriedNotice): void;
  onBatchSplit?(notice: BatchSplitNotice): void;
  onBatchCompleted?(notice: BatchCompletedNotice): void;
  onBufferMemory?(notice: BufferMemoryNotice): void;
  onSenderIdle?(notice: SenderIdleNotice): void;
  onCallbackFailed?(notice: CallbackFailedNotice): void;
}
