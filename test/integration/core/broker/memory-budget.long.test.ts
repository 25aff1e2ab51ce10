import { afterAll, beforeAll, expect, test } from 'vitest';
import { CODEC } from '#core/protocol/compression/compression.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { PASS } from '#core/protocol/interceptor.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import { buildBatchAsync } from '#core/protocol/records/batch-builder.ts';
import {
  BrokerHarness,
  buildValueBatch,
  createTopic,
  produceTo,
} from '../../../support/broker/broker-harness.ts';

const MIB = 1024 * 1024;
let harness: BrokerHarness;

beforeAll(async () => {
  const config = { 'queued.max.request.bytes': String(6 * MIB), 'message.max.bytes': String(10 * MIB) };
  harness = await BrokerHarness.start({ config });
  await createTopic(await harness.connect(), 't');
});
afterAll(() => harness.end());

function produceInParallel(batches: readonly Buffer[]): Promise<number[]> {
  return Promise.all(
    batches.map(async (batch) => (await produceTo(await harness.connect(), 't', batch)).errorCode),
  );
}

test('accepts concurrent requests that each exceed the budget', async () => {
  const batch = buildValueBatch(['x'.repeat(8 * MIB)]);
  expect(await produceInParallel([batch, batch, batch])).toEqual([0, 0, 0]);
});

test.each(['onRequest', 'onResponse'] as const)(
  'accepts a large request while %s holds another',
  async (phase) => {
    const batch = buildValueBatch(['x'.repeat(4 * MIB)]);
    let held: Promise<number[]> | undefined;
    const release = await new Promise<() => void>((onHeld) => {
      const stop = harness.broker.interceptor[phase](Produce.key, () => {
        stop();
        return new Promise((resolve) => onHeld(() => resolve(PASS)));
      });
      held = produceInParallel([batch]);
    });
    expect(await produceInParallel([batch])).toEqual([0]);
    release();
    expect(await held).toEqual([0]);
  },
);

test.each(['gzip', 'snappy', 'lz4', 'zstd'] as const)('decompresses %s up to the budget', async (name) => {
  const build = (size: number) =>
    buildBatchAsync({
      codec: CODEC[name],
      records: [{ timestamp: Date.now(), key: null, value: Buffer.alloc(size), headers: [] }],
    });
  const [fits, bomb] = await Promise.all([build(5 * MIB), build(7 * MIB)]);
  const rejected = errorCode('UNKNOWN_SERVER_ERROR');
  expect(await produceInParallel([bomb, fits, bomb, fits])).toEqual([rejected, 0, rejected, 0]);
});

test('closes the connection of a request with too many array elements', async () => {
  const client = await harness.connect();
  client.send(Metadata, 1, { topics: new Array(25_001).fill({ name: '' }) });
  expect(await client.next()).toBe('closed');
});

test('lists a limited number of record errors, but counts all', async () => {
  const client = await harness.connect();
  await createTopic(client, 'compacted', { configs: { 'cleanup.policy': 'compact' } });
  const response = await produceTo(client, 'compacted', buildValueBatch(new Array(20_001).fill('')));
  expect(response.recordErrors).toHaveLength(20_000);
  expect(response.errorMessage).toContain('20001 record errors');
});
