/** The delivery guarantee scenarios, in course order. */
import type { Scenario } from '../runner/scenario.ts';
import { acksZero } from './acks-zero/scenario.ts';
import { atLeastOnce } from './at-least-once/scenario.ts';
import { atMostOnce } from './at-most-once/scenario.ts';
import { fiveBatches } from './five-batches/scenario.ts';
import { idempotenceConflicts } from './idempotence-conflicts/scenario.ts';
import { idempotenceCost } from './idempotence-cost/scenario.ts';
import { idempotenceDefault } from './idempotence-default/scenario.ts';
import { knownRetry } from './known-retry/scenario.ts';
import { nextSequenceOnly } from './next-sequence-only/scenario.ts';
import { onceAndAgain } from './once-and-again/scenario.ts';
import { orderKept } from './order-kept/scenario.ts';
import { orderLost } from './order-lost/scenario.ts';
import { producerIdLife } from './producer-id-life/scenario.ts';

export const DELIVERY: readonly Scenario[] = [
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
];
