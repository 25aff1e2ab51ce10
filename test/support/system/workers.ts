import { availableParallelism, totalmem } from 'node:os';

/** Leaves room for the labs and browsers that a worker starts, and for the user's other programs. */
const BYTES_PER_WORKER = 2 * 2 ** 30;
/** Each worker loads the sources again, so more of them gain little. */
const WORKERS_MAX = 8;

/** The number of tests that this machine's cores and memory can run at once. */
export const WORKER_COUNT = Math.min(
  availableParallelism(),
  Math.ceil(totalmem() / BYTES_PER_WORKER),
  WORKERS_MAX,
);
