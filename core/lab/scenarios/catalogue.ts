import type { CourseText, ScenarioLanguage } from '#core/lab-api/views/scenario-text.ts';
import { batchSizeBound } from './batching/batch-size-bound/scenario.ts';
import { batchingGrid } from './batching/batching-grid/scenario.ts';
import { bufferMemory } from './batching/buffer-memory/scenario.ts';
import { codecs } from './batching/codecs/scenario.ts';
import { linger } from './batching/linger/scenario.ts';
import { sizeLimits } from './batching/size-limits/scenario.ts';
import { acksZero } from './delivery/acks-zero/scenario.ts';
import { atLeastOnce } from './delivery/at-least-once/scenario.ts';
import { atMostOnce } from './delivery/at-most-once/scenario.ts';
import { fiveBatches } from './delivery/five-batches/scenario.ts';
import { idempotenceConflicts } from './delivery/idempotence-conflicts/scenario.ts';
import { idempotenceCost } from './delivery/idempotence-cost/scenario.ts';
import { idempotenceDefault } from './delivery/idempotence-default/scenario.ts';
import { knownRetry } from './delivery/known-retry/scenario.ts';
import { nextSequenceOnly } from './delivery/next-sequence-only/scenario.ts';
import { onceAndAgain } from './delivery/once-and-again/scenario.ts';
import { orderKept } from './delivery/order-kept/scenario.ts';
import { orderLost } from './delivery/order-lost/scenario.ts';
import { producerIdLife } from './delivery/producer-id-life/scenario.ts';
import { keylessRoundRobin } from './partitioner/keyless-in-turn/scenario.ts';
import { morePartitions } from './partitioner/more-partitions/scenario.ts';
import { oneRecordOnePartition } from './partitioner/one-record-one-partition/scenario.ts';
import { sameKeySamePartition } from './partitioner/same-key-same-partition/scenario.ts';
import { slowBroker } from './partitioner/slow-broker/scenario.ts';
import { smallBatches } from './partitioner/small-batches/scenario.ts';
import { stickyFillsBatches } from './partitioner/sticky-fills-batches/scenario.ts';
import { stickyLatency } from './partitioner/sticky-latency/scenario.ts';
import type { Scenario } from './runner/scenario.ts';
import { beginIsLocal } from './transactions/begin-is-local/scenario.ts';
import { consumeProcessProduce } from './transactions/consume-process-produce/scenario.ts';
import { coordinatorOfAnId } from './transactions/coordinator-of-an-id/scenario.ts';
import { coordinatorSurvives } from './transactions/coordinator-survives/scenario.ts';
import { delayedEndTxn } from './transactions/delayed-end-txn/scenario.ts';
import { epochsOfASession } from './transactions/epochs-of-a-session/scenario.ts';
import { firstRecordAddsPartition } from './transactions/first-record-adds-partition/scenario.ts';
import { killedMidTransaction } from './transactions/killed-mid-transaction/scenario.ts';
import { markersTakeOffsets } from './transactions/markers-take-offsets/scenario.ts';
import { olderEpochIsRejected } from './transactions/older-epoch-is-ignored/scenario.ts';
import { prepareAndComplete } from './transactions/prepare-and-complete/scenario.ts';
import { readersSideBySide } from './transactions/readers-side-by-side/scenario.ts';
import { transactionTimesOut } from './transactions/transaction-times-out/scenario.ts';
import { whatProduceCarries } from './transactions/what-produce-carries/scenario.ts';
import { zombieIsFenced } from './transactions/zombie-is-fenced/scenario.ts';

/** All scenarios, in course order. */
export const CATALOGUE: readonly Scenario[] = [
  oneRecordOnePartition,
  sameKeySamePartition,
  morePartitions,
  keylessRoundRobin,
  smallBatches,
  stickyFillsBatches,
  stickyLatency,
  slowBroker,

  bufferMemory,
  batchSizeBound,
  linger,
  sizeLimits,
  batchingGrid,
  codecs,

  atLeastOnce,
  atMostOnce,
  acksZero,
  knownRetry,
  nextSequenceOnly,
  orderKept,
  orderLost,
  fiveBatches,
  idempotenceCost,
  idempotenceConflicts,
  idempotenceDefault,
  producerIdLife,
  onceAndAgain,

  coordinatorOfAnId,
  olderEpochIsRejected,
  beginIsLocal,
  firstRecordAddsPartition,
  transactionTimesOut,
  prepareAndComplete,
  markersTakeOffsets,
  readersSideBySide,
  zombieIsFenced,
  killedMidTransaction,
  epochsOfASession,
  delayedEndTxn,
  whatProduceCarries,
  consumeProcessProduce,
  coordinatorSurvives,
];

/** The text of every scenario in the catalogue and of its claims. */
export const COURSE_TEXT: CourseText = { en: collectText('en'), ko: collectText('ko') };

function collectText(language: ScenarioLanguage): CourseText[ScenarioLanguage] {
  return {
    claims: Object.fromEntries(CATALOGUE.flatMap(({ text }) => Object.entries(text[language].claims ?? {}))),
    scenarios: Object.fromEntries(CATALOGUE.map(({ id, text }) => [id, text[language]])),
  };
}
