/** Drives the demo and checks its narration against the broker's logs and coordinator, without using the demo's own records. */

import { expect, vi } from 'vitest';
import type { Lab } from '#core/lab/lab.ts';
import { DEMO_TEXT } from '#core/lab-api/texts/demo-text.ts';
import {
  chooseAction,
  type DemoPath,
  type DemoSentence,
  type DemoSituation,
  type DemoView,
  isInProgress,
  toTextParams,
} from '#core/lab-api/views/demo-views.ts';
import { readRecords } from '#core/protocol/records/batch-reader.ts';
import { readMarker } from '#core/protocol/records/control-record.ts';
import { getBroker, getPartitionLog } from './embedded-broker.ts';

const ACTIONS_MAX = 12;

/** Waits until no step is in progress, then checks and returns the view. */
export async function settleDemo(lab: Lab): Promise<DemoView> {
  for (;;) {
    await vi.waitUntil(async () => !isInProgress((await lab.demo.describe()).situation), { timeout: 60_000 });
    const { seq } = lab.bus;
    const view = await lab.demo.describe();
    // The view and the broker can only be compared if nothing happened in between.
    if (seq === lab.bus.seq && !isInProgress(view.situation)) {
      checkNarration(lab, view);
      return view;
    }
  }
}

/** Performs up to `count` actions along `path`, checking every view, and returns the last view. */
export async function playDemo(lab: Lab, path: DemoPath, count = ACTIONS_MAX): Promise<DemoView> {
  const view = await settleDemo(lab);
  const action = chooseAction(view, path);
  if (action === undefined || count === 0) return view;
  await lab.demo.act(action);
  return playDemo(lab, path, count - 1);
}

/** Reads partition 0: the demo's markers, its records without a marker, and the keys of its committed records. */
function scanLog(lab: Lab, topic: string, producerId: number | undefined) {
  const markers = [];
  let open: { offset: number; key: string; epoch: number }[] = [];
  for (const batch of getBroker(lab).partitions.log({ topic, partition: 0 })?.batchesFrom(0) ?? []) {
    if (batch.producerId !== producerId) continue;
    const { baseOffset, producerEpoch: epoch } = batch;
    const marker = readMarker(batch);
    if (marker === undefined) {
      open.push(
        ...[...readRecords(batch)].map(({ key }, i) => ({ offset: baseOffset + i, key: String(key), epoch })),
      );
    } else {
      markers.push({ type: marker.type, offset: baseOffset, epoch, records: open });
      open = [];
    }
  }
  const committedKeys = markers.flatMap(({ type, records }) =>
    type === 'COMMIT' ? records.map(({ key }) => key) : [],
  );
  return { marker: markers.at(-1), markers, open, committedKeys };
}

function checkNarration(lab: Lab, view: DemoView): void {
  const { situation, sentences, values } = view;
  const text = [
    DEMO_TEXT[`demo.headline.${situation}`],
    ...sentences.map((id) => DEMO_TEXT[`demo.sentence.${id}`]),
  ].join(' ');
  for (const [, name = ''] of text.matchAll(/\{(\w+)\}/g))
    expect(toTextParams(values), text).toHaveProperty(name);
  const context = JSON.stringify(view);
  expect(evaluateHeadlines(lab, view)[situation], `headline of ${context}`).toBe(true);
  if (view.currentRun === null) {
    expect(sentences, 'only the introduction needs no log').toEqual(['intro']);
    return;
  }
  const results = evaluateSentences(lab, view);
  expect(
    sentences.filter((id) => results[id] === false),
    context,
  ).toEqual([]);
}

function evaluateHeadlines(lab: Lab, { values, processIds }: DemoView): { [S in DemoSituation]?: boolean } {
  const coordinator = lab.cluster.metadata.transaction(values.transactionalId);
  const process = lab.processes.all().find(({ id }) => id === processIds[values.producer]);
  const { markers, open, committedKeys } = scanLog(lab, values.topic, coordinator?.producerId);
  const state = process?.state;
  const isOpen = coordinator?.state === 'Ongoing';
  const isCurrent =
    state === 'running' && process?.reportedState?.producerEpoch === coordinator?.producerEpoch;
  const isCommittedOnce = ['o-1,o-2', 'o-1,o-2,o-3,o-4,o-5'].includes(committedKeys.join());
  const epochHistory = lab.history.epochs.list(values.transactionalId);
  return {
    ready: process === undefined && coordinator === undefined,
    idle: isCurrent && !isOpen,
    open: isCurrent && isOpen,
    killed: state === 'dead' && isOpen && process?.unexpectedExit === null,
    exited: state === 'dead' && isOpen && process?.unexpectedExit !== null,
    paused: state === 'paused' && isOpen,
    suspended: state === 'paused',
    timedOut: !isOpen && epochHistory.some(({ cause }) => cause === 'timeout'),
    dead: state === 'dead' && !isOpen,
    restarted:
      isCurrent &&
      epochHistory.length > 1 &&
      process?.reportedState?.producerId === epochHistory[0]?.producerId,
    takenOver: isCurrent && !isOpen && process?.label === 'B',
    committed: isCommittedOnce,
    recovered: isCommittedOnce && !isOpen,
    zombie: state === 'running' && !isCurrent,
    // Under TV1, the zombie may have committed o-5 with that epoch before it was fenced.
    rejected:
      isCommittedOnce &&
      ![...open, ...markers.flatMap(({ type, records }) => (type === 'COMMIT' ? [] : records))].some(
        ({ key, epoch }) => key === 'o-5' && epoch === values.rejectedEpoch,
      ),
    stuck: state !== 'dead' && process?.reportedState?.state.endsWith('_ERROR') === true,
  };
}

function evaluateSentences(lab: Lab, { values: v, processIds }: DemoView): { [S in DemoSentence]?: boolean } {
  const coordinator = lab.cluster.metadata.transaction(v.transactionalId);
  const process = lab.processes.all().find(({ id }) => id === processIds[v.producer]);
  const { marker, open } = scanLog(lab, v.topic, coordinator?.producerId);
  const log = getPartitionLog(lab, v.topic, 0);
  const position = lab.history.deliveries.find({ topic: v.topic, partition: 0 }, 'read_committed')?.position;
  const requests = lab.journal
    .since(0)
    .flatMap(({ type, data }) =>
      type === 'frame.exchanged' && data.clientId === process?.clientId ? [data] : [],
    );
  const endTxn = requests.findLast(({ api }) => api === 'EndTxn');
  const write = requests.findLast(({ api }) => api === v.rejectedApi);
  const isAbort =
    marker?.type === 'ABORT' && marker.offset === v.abortOffset && marker.epoch === v.abortEpoch;
  const isCommit =
    marker?.type === 'COMMIT' && marker.offset === v.commitOffset && marker.epoch === v.commitEpoch;
  const findCause = (epoch: number | undefined) =>
    lab.history.epochs.list(v.transactionalId).find((entry) => entry.epoch === epoch)?.cause;
  const abortCause = findCause(marker?.epoch);
  const isInitialized = findCause(v.epoch) === 'initTransactions';
  const holdsEpoch = process?.reportedState?.producerEpoch === v.epoch;
  return {
    holdsEpoch: holdsEpoch && process?.reportedState?.producerId === v.producerId,
    pauseKeepsState: holdsEpoch,
    staleEpoch: holdsEpoch && coordinator?.producerEpoch === v.coordinatorEpoch,
    earlierCommit: isCommit,
    firstCommitRaisedEpoch: isCommit && findCause(v.commitEpoch) === 'endTxnCommit',
    takeoverRaisedEpoch: isAbort && abortCause === 'fence' && v.epoch === marker.epoch + 1 && isInitialized,
    initRaisedEpoch: isInitialized && Number(v.epoch) > 0,
    timeoutRaisedEpoch: isAbort && abortCause === 'timeout',
    noMarker: open[0]?.offset === v.openFirst && open.at(-1)?.offset === v.openLast,
    consumerWaits: position === v.lso && v.lso === log.lastStableOffset && v.lso < log.logEndOffset,
    consumerContinued: position === v.consumerPosition,
    abortedByInit: isAbort && abortCause === 'fence',
    abortedByTimeout: isAbort && abortCause === 'timeout',
    commitMarker:
      isCommit &&
      marker.records[0]?.offset === v.commitFirst &&
      marker.records.at(-1)?.offset === v.commitLast,
    commitRaisedEpoch:
      isCommit && endTxn?.version === v.endTxnVersion && marker.records[0]?.epoch === marker.epoch - 1,
    commitKeptEpoch:
      isCommit && endTxn?.version === v.endTxnVersion && marker.records[0]?.epoch === marker.epoch,
    rejection:
      write?.producerEpoch === v.rejectedEpoch &&
      write?.partitionErrors[0]?.errorCode === v.rejectedCode &&
      Number(v.rejectedEpoch) >= 0 &&
      Number(v.rejectedEpoch) < Number(v.requiredEpoch),
    endTxnRejected: endTxn?.errorCode === v.endTxnCode,
    endTxnAccepted: endTxn?.errorCode === 0,
  };
}
