import type { Lab } from '#core/lab/lab.ts';
import type { DemoView } from '#core/lab-api/views/demo-views.ts';

/** Returns the fields that a step adds to `facts` in the output of `demo --json`. Their names are a stable interface. */
export function collectJsonFields(
  lab: Lab,
  { situation, values, processes, pendingKeys, steps }: DemoView,
): { readonly [name: string]: number | string | null | undefined } {
  const { osPid, epoch, producerId, partition, openFirst, openLast, lso, commitOffset, abortOffset } = values;
  const a = lab.processes.all().find(({ id }) => id === processes.A);
  const abort = {
    initRefusals: values.initRetries,
    abortOffset,
    fenceEpoch: values.abortEpoch,
    lsoAfterAbort: lso,
  };
  switch (situation) {
    case 'open':
      return {
        osPidA: osPid,
        producerId,
        commitOffset,
        partition,
        openFirst,
        openLast,
        openEpoch: epoch,
        lso,
      };
    case 'paused':
      return { processState: a?.pausedOsState ?? '?' };
    case 'takenOver':
      return { ...abort, osPidB: osPid, twinEpoch: epoch };
    case 'restarted':
      return { ...abort, restartOsPid: osPid, restartEpoch: epoch };
    case 'committed':
      return {
        twinFirst: values.commitFirst,
        twinLast: values.commitLast,
        twinCommitOffset: commitOffset,
        finalEpoch: values.coordinatorEpoch,
      };
    case 'recovered':
      return { restartCommitOffset: commitOffset, finalEpoch: values.coordinatorEpoch };
    case 'zombie': {
      const checkpoint = lab.demo.findCheckpoint(steps.findIndex((step) => step.situation === 'paused'));
      const paused = checkpoint?.processes.find(({ id }) => id === processes.A);
      return { frozenMs: paused && lab.clock.nowMs() - paused.sinceMs, nextKeys: pendingKeys.join(' ') };
    }
    case 'rejected':
      return {
        produceCode: values.rejectedCode,
        produceError: values.rejectedError,
        refusedRecords: lab.rejectedWrites.list(values.topic, 0).at(-1)?.recordCount,
        endTxnCode: values.endTxnCode,
        endTxnError: values.endTxnError,
      };
    default:
      return {};
  }
}
