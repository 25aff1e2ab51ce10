import { readdirSync, statSync, truncateSync } from 'node:fs';
import * as fc from 'fast-check';
import { join } from 'pathe';
import { expect, test } from 'vitest';
import type { PartitionLog } from '#core/log/partition-log.ts';
import {
  append,
  appendMarker,
  appendVerified,
  buildTestBatch,
  createOrders,
  LogHarness,
  topicConfig,
} from '../support/log-harness.ts';
import { removeRecursively } from '../support/system/files.ts';

const ORDERS = { topic: 'orders', partition: 0 };
const CONFIG = { 'segment.bytes': '700', 'index.interval.bytes': '150' };
const PRODUCERS = [1, 2, 3];

type Step =
  | { readonly kind: 'plain'; readonly count: number; readonly valueSize: number }
  | { readonly kind: 'idempotent'; readonly producerId: number; readonly count: number }
  | { readonly kind: 'transactional'; readonly producerId: number; readonly count: number }
  | { readonly kind: 'COMMIT'; readonly producerId: number }
  | { readonly kind: 'ABORT'; readonly producerId: number };

const producerId = fc.constantFrom(...PRODUCERS);
const count = fc.integer({ min: 1, max: 4 });
const step: fc.Arbitrary<Step> = fc.oneof(
  fc.record({ kind: fc.constant('plain' as const), count, valueSize: fc.integer({ min: 0, max: 200 }) }),
  fc.record({ kind: fc.constant('idempotent' as const), producerId, count }),
  fc.record({ kind: fc.constant('transactional' as const), producerId, count }),
  fc.record({ kind: fc.constant('COMMIT' as const), producerId }),
  fc.record({ kind: fc.constant('ABORT' as const), producerId }),
);

/** Applies steps to a log and tracks sequence numbers. Idempotent and transactional producers use separate IDs. */
class Writers {
  readonly #sequences = new Map<number, number>();

  run(log: PartitionLog, step: Step): void {
    if (step.kind === 'plain') append(log, buildTestBatch(step));
    else if (step.kind === 'COMMIT' || step.kind === 'ABORT') appendMarker(log, step.kind, step);
    else {
      const id = step.kind === 'idempotent' ? step.producerId + 100 : step.producerId;
      const sequence = this.#sequences.get(id) ?? 0;
      const batchOptions = { producerId: id, sequence, count: step.count };
      const result =
        step.kind === 'idempotent'
          ? append(log, buildTestBatch(batchOptions))
          : appendVerified(log, batchOptions);
      expect(result.error).toBe('NONE');
      this.#sequences.set(id, sequence + step.count);
    }
  }
}

/** Returns all log state that a consumer or producer can observe. */
function captureState(log: PartitionLog) {
  const committed = log.read({ offset: 0, maxBytes: 1e9, isolation: 'committed', minOneBatch: true });
  return {
    bytes: Buffer.concat([...log.batchesFrom(0)].map((batch) => batch.batchBytes)).toString('base64'),
    logEndOffset: log.logEndOffset,
    lastStableOffset: log.lastStableOffset,
    segments: log.segments().map((segment) => segment.baseOffset),
    aborted: committed.abortedTransactions,
    producers: [...log.activeProducers()].sort((a, b) => a.producerId - b.producerId),
    found: Array.from({ length: log.logEndOffset }, (_, offset) => log.locate(offset)),
  };
}

async function withHarness(run: (harness: LogHarness) => Promise<void>): Promise<void> {
  const harness = new LogHarness();
  harness.topicConfig = () => topicConfig(CONFIG);
  try {
    await run(harness);
  } finally {
    harness.remove();
  }
}

test('reopens a log with identical bytes and state after a clean or unclean shutdown', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), fc.boolean(), async (steps, isClean) => {
      await withHarness(async (harness) => {
        const manager = await harness.open();
        const log = createOrders(manager, CONFIG);
        const writers = new Writers();
        for (const each of steps) writers.run(log, each);
        const before = captureState(log);
        await manager.close();
        if (!isClean) {
          removeRecursively(join(harness.directory, '.kafka_cleanshutdown'));
          removeRecursively(join(harness.directory, 'recovery-point-offset-checkpoint'));
        }
        const again = await harness.open();
        const found = again.get(ORDERS);
        expect(found === undefined ? undefined : captureState(found)).toEqual(before);
        await again.close();
      });
    }),
    { numRuns: 40 },
  );
});

test('recovers exactly the complete batches after a torn write at any position', async () => {
  await fc.assert(
    fc.property(
      fc.array(step, { minLength: 1, maxLength: 30 }),
      fc.double({ min: 0, max: 1, noNaN: true }),
      async (steps, fraction) => {
        await withHarness(async (harness) => {
          const manager = await harness.open();
          const log = createOrders(manager, CONFIG);
          const writers = new Writers();
          // Record the state after each step. Recovery must return to one of these states.
          const states = [captureState(log)];
          for (const each of steps) {
            writers.run(log, each);
            states.push(captureState(log));
          }
          await manager.close();
          removeRecursively(join(harness.directory, '.kafka_cleanshutdown'));
          removeRecursively(join(harness.directory, 'recovery-point-offset-checkpoint'));
          const logs = readdirSync(log.directory).filter((name) => name.endsWith('.log'));
          const last = join(log.directory, logs.at(-1) ?? '');
          truncateSync(last, Math.floor(statSync(last).size * fraction));

          const again = await harness.open();
          const found = again.get(ORDERS);
          if (found === undefined) throw new Error('the partition is gone');
          const recovered = captureState(found);
          const expected = states.findLast(({ logEndOffset }) => logEndOffset === found.logEndOffset);
          // Ignore the segment layout, because recovery keeps an empty last segment.
          const { segments: _, found: __, ...rest } = expected ?? {};
          expect(recovered).toMatchObject(rest);
          expect(append(found, buildTestBatch()).baseOffset).toBe(found.logEndOffset - 1);
          await again.close();
        });
      },
    ),
    { numRuns: 40 },
  );
});
