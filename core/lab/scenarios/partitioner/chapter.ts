/** The partitioner scenarios, in course order. */
import type { Scenario } from '../runner/scenario.ts';
import { keylessInTurn } from './keyless-in-turn/scenario.ts';
import { morePartitions } from './more-partitions/scenario.ts';
import { oneRecordOnePartition } from './one-record-one-partition/scenario.ts';
import { sameKeySamePartition } from './same-key-same-partition/scenario.ts';
import { slowBroker } from './slow-broker/scenario.ts';
import { smallBatches } from './small-batches/scenario.ts';
import { stickyFillsBatches } from './sticky-fills-batches/scenario.ts';
import { stickyLatency } from './sticky-latency/scenario.ts';

export const PARTITIONER: readonly Scenario[] = [
  oneRecordOnePartition,
  sameKeySamePartition,
  morePartitions,
  keylessInTurn,
  smallBatches,
  stickyFillsBatches,
  stickyLatency,
  slowBroker,
];
