/** The messages of a system view that the lab's own clients reported. On a remote cluster there are no others. */

import { requireNonNull } from '#core/base/assert.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { isEpochError } from '#core/history/handlers/producer-responses.ts';
import { sliceBy } from '#core/history/timeline.ts';
import type { SystemClient, SystemMessage } from '#core/lab-api/views/system-views.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import type { LabState } from '../../recording/lab-state.ts';

/** The number of each client's latest reports that are read. */
const REPORTS_MAX = 64;

/** Returns the latest records that `poll()` returned to a consumer or processor, as one message per report and partition. */
export function listDeliveries({ history, at }: LabState, { id }: SystemClient): SystemMessage[] {
  const process = history.processes.find(id, at);
  const topic = process?.settings.consumer?.topic;
  if (process === undefined || topic === undefined) return [];
  const { offsets, records } = process.consumption;
  const runs = offsets
    .listRuns(at, REPORTS_MAX)
    .filter(({ seq }) => seq > process.launchSeq && seq > history.first);
  // Markers and aborted records divide one delivery into several runs.
  return [...Map.groupBy(runs, ({ seq, partition }) => `${seq} ${partition}`).values()].map((delivery) => {
    const { seq, partition, fromOffset } = requireNonNull(delivery[0], 'a run of offsets');
    return {
      seq,
      atMs: history.timeAt(seq) ?? 0,
      from: `partition:${partitionName({ topic, partition })}`,
      to: `client:${id}`,
      name: 'Fetch',
      outcome: 'delivered',
      // `REPORTS_MAX` may have truncated the oldest report, whose record count is then unknown.
      recordCount:
        runs.length === REPORTS_MAX && seq === runs[0]?.seq
          ? undefined
          : delivery.reduce((sum, run) => sum + run.toOffset - run.fromOffset, 0),
      key: records.find((record) => record.partition === partition && record.offset === fromOffset)?.key,
    };
  });
}

/** Returns the latest batches of a producer's current OS process, and the responses of its coordinator. */
export function listReportedRequests({ history, at }: LabState, client: SystemClient): SystemMessage[] {
  const { id, transactionalId } = client;
  const from = `client:${id}` as const;
  const accumulator = history.accumulators
    .list()
    .findLast(({ instance }) => instance.processId === id && instance.seq <= at);
  const writes = sliceBy(accumulator?.sends ?? [], at)
    .slice(-REPORTS_MAX)
    .map(({ seq, atMs, sent, batch }): SystemMessage => {
      const { state, exception } = batch.progress.at(at) ?? {};
      // Batches and rejections are reported separately, in either order.
      const rejected =
        state === 'failed'
          ? history.rejections
              .list(sent, at)
              .findLast(
                (write) =>
                  write.processId === id && ERRORS[errorName(write.errorCode)].exception === exception,
              )
          : undefined;
      return {
        seq,
        atMs,
        from,
        to: `partition:${partitionName(sent)}`,
        name: 'Produce',
        outcome: rejected ? 'rejected' : state === 'acknowledged' ? 'delivered' : 'sent',
        errorCode: rejected?.errorCode,
        epoch: transactionalId === null ? undefined : rejected?.producerEpoch,
        recordCount: sent.recordCount,
        key: batch.records[0]?.record.key,
      };
    });
  const responses = history.responses
    .list(transactionalId ?? '', at)
    .filter(({ instance, api }) => instance?.processId === id && api !== 'Produce')
    .filter(({ errorCode }) => errorCode === 0 || isEpochError(errorCode))
    .slice(-REPORTS_MAX)
    .map(
      ({ seq, atMs, api, errorCode, producerEpoch }): SystemMessage => ({
        seq,
        atMs,
        from,
        to: api === 'TxnOffsetCommit' ? `group:${client.groupId}` : `transaction:${transactionalId}`,
        name: api,
        outcome: errorCode === 0 ? 'delivered' : 'rejected',
        errorCode,
        epoch: producerEpoch < 0 ? undefined : producerEpoch,
      }),
    );
  const launchSeq = history.processes.find(id, at)?.launchSeq ?? 0;
  return [...writes, ...responses].filter(({ seq }) => seq > launchSeq);
}
