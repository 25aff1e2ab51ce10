/** The batching scenarios, in course order. */
import type { Scenario } from '../runner/scenario.ts';
import { batchSizeBound } from './batch-size-bound/scenario.ts';
import { batchingGrid } from './batching-grid/scenario.ts';
import { bufferMemory } from './buffer-memory/scenario.ts';
import { codecs } from './codecs/scenario.ts';
import { linger } from './linger/scenario.ts';
import { sizeLimits } from './size-limits/scenario.ts';

export const BATCHING: readonly Scenario[] = [
  bufferMemory,
  batchSizeBound,
  linger,
  sizeLimits,
  batchingGrid,
  codecs,
];
