/**
 * Reproduces the slow-broker benchmark of KIP-794: three partitions on three brokers, one of which takes 20 ms per
 * request; 512-byte records at 2,000 per second; linger.ms=0.
 *
 * The sticky partitioner of Kafka 2.4 to 3.2 switches partition when a batch closes. A slow broker's batches stay open
 * longest, so it receives most records. The built-in partitioner switches by byte count and considers queue sizes.
 *
 * @see KIP-794
 */
import { describe, expect, test } from 'vitest';
import { ClientHarness } from '../support/client/client-harness.ts';
import { buildProduceResponse } from '../support/client/scripted-broker.ts';

const RECORDS = 4096;
const PER_MS = 2;
const SLOW_MS = 20;
const SLOW = 1;
const PARTITIONS = [0, 1, 2];
const ROUND_ROBIN = 'org.apache.kafka.clients.producer.RoundRobinPartitioner';

interface BenchmarkResult {
  /** Share of the records that went to the slow broker. */
  readonly slowShare: number;
  readonly p99Ms: number;
}

function createThreeBrokerHarness(): ClientHarness {
  const harness = new ClientHarness({ topics: { t: PARTITIONS.length } });
  const brokers = PARTITIONS.map((nodeId) => ({ nodeId, host: '127.0.0.1', port: 9100 + nodeId }));
  harness.broker.on('Metadata', async (request, version) => {
    const response = await harness.broker.runDefaultHandler('Metadata', request, version);
    for (const { partitions } of response.topics) {
      for (const partition of partitions) partition.leaderId = partition.partitionIndex;
    }
    return { ...response, brokers, controllerId: 0 };
  });
  harness.broker.on('Produce', async (request) => {
    harness.broker.requests.length = 0;
    const isSlow = request.topicData[0].partitionData[0].index === SLOW;
    if (isSlow) await new Promise<void>((resolve) => harness.clock.schedule(SLOW_MS, resolve));
    return buildProduceResponse(request, () => ({ errorCode: 0, baseOffset: 0 }));
  });
  return harness;
}

async function runBenchmark(
  clientVersion: string,
  config: { readonly [key: string]: string } = {},
): Promise<BenchmarkResult> {
  const harness = createThreeBrokerHarness();
  const producer = harness.producer({ 'linger.ms': '0', ...config }, { clientVersion });
  await harness.settle(producer.partitionsFor('t'));
  const latencies: number[] = [];
  let slowCount = 0;
  for (let sent = 0; sent < RECORDS; sent += PER_MS) {
    const startMs = harness.clock.monotonicMs();
    for (let i = 0; i < PER_MS; i++) {
      void producer.send({ topic: 't', value: Buffer.alloc(512) }, ({ partition }) => {
        latencies.push(harness.clock.monotonicMs() - startMs);
        if (partition === SLOW) slowCount++;
      });
    }
    await harness.advance(1);
  }
  await harness.settle(producer.flush());
  expect(latencies.length).toBe(RECORDS);
  const p99Ms = latencies.toSorted((a, b) => a - b)[Math.floor(RECORDS * 0.99)] as number;
  return { slowShare: slowCount / RECORDS, p99Ms };
}

describe('partitioning with one slow broker out of three', () => {
  test('the old sticky partitioner overloads the slow broker and has over twice the p99 latency of the others', async () => {
    const [oldSticky, builtIn, roundRobin] = [
      await runBenchmark('2.8'),
      await runBenchmark('4.x'),
      await runBenchmark('4.x', { 'partitioner.class': ROUND_ROBIN }),
    ];
    expect(oldSticky.slowShare).toBeGreaterThan(0.8);
    expect(builtIn.slowShare).toBeLessThan(0.6);
    expect(roundRobin.slowShare).toBeCloseTo(1 / 3, 2);
    expect(oldSticky.p99Ms).toBeGreaterThan(2 * builtIn.p99Ms);
    expect(oldSticky.p99Ms).toBeGreaterThan(2 * roundRobin.p99Ms);
  });
});
