/** Projects a run of the demo from a history. It reads only entities that survive trimming, because a run can last a whole talk. */
import { isEpochError, type ProducerResponse } from '#core/history/handlers/producer-responses.ts';
import type { History } from '#core/history/history.ts';
import { isBy, type Seq, sliceBy } from '#core/history/timeline.ts';
import { getTransactionStatus } from '#core/history/transaction.ts';
import type { DemoRole } from '#core/lab-api/views/demo-views.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import type {
  DemoObservation,
  ObservedProducer,
  ObservedRejection,
  ObservedTransaction,
} from './observation.ts';

/** The part of a history that belongs to one run. */
export interface DemoScope {
  /** The position before the run. Successive runs use the same topic name. */
  readonly startSeq: Seq;
  readonly topic: string;
  readonly transactionalId: string;
  /** By process ID. */
  readonly roles: ReadonlyMap<string | null | undefined, DemoRole>;
}

/** Returns a run's transactions, its latest rejection and whether another client has taken its ID, at a position. */
export function observeRun(
  history: History,
  scope: DemoScope,
  at: Seq,
): Pick<DemoObservation, 'transactions' | 'rejection' | 'isIdTaken'> {
  const responses = listResponses(history, scope, at);
  return {
    transactions: listTransactions(history, scope, at),
    rejection: findRejection(responses, scope),
    isIdTaken: responses.some(
      (response) =>
        (isInit(response) || isInitRetry(response)) && !scope.roles.has(response.instance?.processId),
    ),
  };
}

/** Returns what the responses to a process show about its latest instance at a position. */
export function observeResponses(
  history: History,
  scope: DemoScope,
  processId: string,
  at: Seq,
): Pick<ObservedProducer, 'isRestarted' | 'initRetries' | 'wasRejected'> {
  const all = listResponses(history, scope, at).filter(({ instance }) => instance?.processId === processId);
  const latest = all.filter(({ instance }) => instance === all.at(-1)?.instance);
  return {
    isRestarted: all.filter(isInit).length > 1,
    initRetries: latest.filter(isInitRetry).length,
    wasRejected: latest.some(isRejectedWrite),
  };
}

/** Returns the version of the first EndTxn request that succeeded in a scope. */
export function findEndTxnVersion(history: History, scope: DemoScope, at: Seq): number | undefined {
  return listResponses(history, scope, at).find(({ api, errorCode }) => api === 'EndTxn' && errorCode === 0)
    ?.version;
}

function listResponses(
  history: History,
  { transactionalId, startSeq }: DemoScope,
  at: Seq,
): ProducerResponse[] {
  return history.responses.list(transactionalId, at).filter(({ seq }) => seq > startSeq);
}

function listTransactions(history: History, scope: DemoScope, at: Seq): ObservedTransaction[] {
  return history.transactions.list(scope.transactionalId, at).flatMap((transaction) => {
    const { seq, epoch, processId, decision, copies } = transaction;
    const writer = scope.roles.get(processId);
    if (writer === undefined || seq <= scope.startSeq) return [];
    const appends = sliceBy(copies, at)
      .map(({ append }) => append)
      .filter(({ topic, partition }) => topic === scope.topic && partition === 0);
    const batches = appends.filter(({ marker }) => marker === '');
    const marker = appends.findLast((append) => append.marker !== '');
    return {
      writer,
      epoch,
      status: getTransactionStatus(transaction, at),
      endCause: (isBy(decision, at) && decision?.cause) || undefined,
      firstOffset: batches[0]?.baseOffset,
      lastOffset: batches.at(-1)?.lastOffset,
      marker: marker && { offset: marker.baseOffset, epoch: marker.producerEpoch },
      endTxnVersion: decision && findEndTxnVersion(history, { ...scope, startSeq: decision.seq }, at),
    };
  });
}

function findRejection(
  responses: readonly ProducerResponse[],
  { roles }: DemoScope,
): ObservedRejection | undefined {
  const rejected = responses.findLast(
    (response) => isRejectedWrite(response) && roles.has(response.instance?.processId),
  );
  const producer = roles.get(rejected?.instance?.processId);
  if (rejected?.requiredEpoch === undefined || producer === undefined) return undefined;
  const { seq, instance, api, errorCode, producerEpoch: epoch, requiredEpoch, isPartitionEpoch } = rejected;
  const later = responses.filter((response) => response.seq > seq);
  if (later.some((response) => isInit(response) && response.instance !== instance)) return undefined;
  const endTxn = later.findLast((response) => response.api === 'EndTxn' && response.instance === instance);
  return { producer, api, errorCode, epoch, requiredEpoch, isPartitionEpoch, endTxnCode: endTxn?.errorCode };
}

function isInit({ api, errorCode }: ProducerResponse): boolean {
  return api === 'InitProducerId' && errorCode === 0;
}

function isInitRetry({ api, errorCode }: ProducerResponse): boolean {
  return api === 'InitProducerId' && errorCode === ERRORS.CONCURRENT_TRANSACTIONS.code;
}

function isRejectedWrite({ api, errorCode }: ProducerResponse): boolean {
  return api !== 'InitProducerId' && api !== 'EndTxn' && isEpochError(errorCode);
}
