/** The transaction scenarios, in course order. */
import type { Scenario } from '../runner/scenario.ts';
import { beginIsLocal } from './begin-is-local/scenario.ts';
import { consumeProcessProduce } from './consume-process-produce/scenario.ts';
import { coordinatorOfAnId } from './coordinator-of-an-id/scenario.ts';
import { coordinatorSurvives } from './coordinator-survives/scenario.ts';
import { epochsOfASession } from './epochs-of-a-session/scenario.ts';
import { firstRecordAddsPartition } from './first-record-adds-partition/scenario.ts';
import { killedMidTransaction } from './killed-mid-transaction/scenario.ts';
import { markersTakeOffsets } from './markers-take-offsets/scenario.ts';
import { olderEpochIsIgnored } from './older-epoch-is-ignored/scenario.ts';
import { prepareAndComplete } from './prepare-and-complete/scenario.ts';
import { readersSideBySide } from './readers-side-by-side/scenario.ts';
import { transactionTimesOut } from './transaction-times-out/scenario.ts';
import { whatProduceCarries } from './what-produce-carries/scenario.ts';
import { zombieIsFenced } from './zombie-is-fenced/scenario.ts';

export const TRANSACTIONS: readonly Scenario[] = [
  coordinatorOfAnId,
  olderEpochIsIgnored,
  beginIsLocal,
  firstRecordAddsPartition,
  transactionTimesOut,
  prepareAndComplete,
  markersTakeOffsets,
  readersSideBySide,
  zombieIsFenced,
  killedMidTransaction,
  epochsOfASession,
  whatProduceCarries,
  consumeProcessProduce,
  coordinatorSurvives,
];
