import { expect, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import { PASS } from '#core/protocol/interceptor.ts';
import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import { EARLIEST_LOCAL_TIMESTAMP, ListOffsets } from '#core/protocol/messages/02-list-offsets.ts';
import type { RequestData } from '#core/protocol/schema/api.ts';
import { ReplayHarness } from '../../../../../support/broker/replay-harness.ts';
import { connectRemote } from '../../../../../support/lab/remote-cluster.ts';

const T0 = { topic: 't', partition: 0 };

/** Writes a batch at offset 0 and its marker at offset 1. `read` returns the base offsets that an export receives. */
async function start() {
  const harness = await ReplayHarness.start({ topics: ['t'], partitions: 1 });
  await harness.runTransaction(await harness.startTransactionalProducer('billing'), 't', ['order-1']);
  const { remote, task } = await connectRemote(harness);
  const { interceptor } = harness.broker;
  const read = async (range: { toOffset?: number } = {}) => {
    const offsets: number[] = [];
    for await (const { batches } of remote.fetcher.fetch(T0, { fromOffset: 0, ...range }, task))
      offsets.push(...batches.map(({ baseOffset }) => baseOffset));
    return offsets;
  };
  const emptyFetches = (count: number, fields = {}) => {
    const empty = { partitionIndex: 0, highWatermark: 2, logStartOffset: 0, records: null, ...fields };
    const response = { responses: [{ topic: 't', partitions: [empty] }] };
    let left = count;
    interceptor.onRequest(Fetch.key, () => (left-- > 0 ? { kind: 'respond', response } : PASS));
  };
  const moveToTieredStorage = () =>
    interceptor.onRequest(ListOffsets.key, ({ request }) => {
      const { topics } = request as RequestData<typeof ListOffsets>;
      if (topics[0]?.partitions[0]?.timestamp !== EARLIEST_LOCAL_TIMESTAMP) return PASS;
      const partitions = [{ partitionIndex: 0, offset: 2 }];
      return { kind: 'respond', response: { topics: [{ name: 't', partitions }] } };
    });
  return { harness, read, emptyFetches, moveToTieredStorage };
}

test('waits for tiered storage, which responds without records until it has read them', async () => {
  const { harness, read, emptyFetches, moveToTieredStorage } = await start();
  moveToTieredStorage();
  emptyFetches(12);
  expect(await harness.settle(read())).toEqual([0, 1]);
});

test.each([{}, { toOffset: 2 }])('fails if tiered storage never returns the range %j', async (range) => {
  const { harness, read, emptyFetches, moveToTieredStorage } = await start();
  moveToTieredStorage();
  emptyFetches(Infinity);
  await expect(harness.settle(read(range))).rejects.toThrow('t-0 stopped at offset 0, before its end');
});

test.each([{ highWatermark: 0 }, { errorCode: ERRORS.OFFSET_OUT_OF_RANGE.code }])(
  'fails if the log has become shorter than the range: %j',
  async (fields) => {
    const { harness, read, emptyFetches } = await start();
    emptyFetches(Infinity, fields);
    await expect(harness.settle(read({ toOffset: 2 }))).rejects.toThrow('t-0 stopped at offset 0');
  },
);

test('ends at offsets that compaction has removed from the end of a local log', async () => {
  const { harness, read, emptyFetches } = await start();
  emptyFetches(Infinity);
  expect(await harness.settle(read())).toEqual([]);
});

test('completes pipelined reads although a quota mutes the connection for longer than the timeouts', async () => {
  const { harness, read } = await start();
  const { clock } = harness;
  const throttleTimeMs = 15_000;
  let throttlesLeft = 5;
  let mutedUntilMs = 0;
  harness.broker.interceptor.onRequest(Fetch.key, async () => {
    await sleep(clock, Math.max(0, mutedUntilMs - clock.monotonicMs()));
    if (throttlesLeft-- <= 0) return PASS;
    mutedUntilMs = clock.monotonicMs() + throttleTimeMs;
    return { kind: 'respond', response: { throttleTimeMs, responses: [] } };
  });
  const reads = Promise.all([read(), read()]);
  await harness.advance(5 * throttleTimeMs);
  expect(await harness.settle(reads)).toEqual([
    [0, 1],
    [0, 1],
  ]);
});
