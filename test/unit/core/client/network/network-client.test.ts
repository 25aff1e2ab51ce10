import { describe, expect, test } from 'vitest';
import { NetworkClient } from '#core/client/network/network-client.ts';
import type { RequestNotice, ResponseNotice } from '#core/protocol/client-connection.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { EndTxn } from '#core/protocol/messages/26-end-txn.ts';
import { ClientHarness, trackPromise } from '../../../../support/client/client-harness.ts';

const NODE = { id: 1, host: '127.0.0.1', port: 9092 };

function createClient(harness: ClientHarness, observer = {}, inFlightMax = 5): NetworkClient {
  return new NetworkClient(harness.platform, {
    clientId: 'c',
    requestTimeoutMs: 1000,
    reconnectBackoffMs: 50,
    reconnectBackoffMaxMs: 1000,
    connectionSetupTimeoutMs: 10000,
    connectionsMaxIdleMs: -1,
    maxInFlightRequests: inFlightMax,
    versionLimits: {},
    observer,
  });
}

const END = { api: EndTxn, body: { transactionalId: 'x', producerId: 1, producerEpoch: 0, committed: true } };

describe('NetworkClient', () => {
  test('connects on demand, sends ApiVersions and uses the highest common version', async () => {
    const harness = new ClientHarness({ maxVersions: { EndTxn: 3 } });
    const client = createClient(harness);
    const { version } = await harness.settle(client.request(NODE, END));
    expect(version).toBe(3);
    expect(harness.broker.requests.map(({ api }) => api)).toEqual(['ApiVersions', 'EndTxn']);
    expect(client.features.level('transaction.version')).toBe(2);
  });

  test('prefers an untried node to one that is connecting again after a failed attempt', async () => {
    const harness = new ClientHarness();
    harness.broker.connect = () => new Promise(() => undefined);
    const client = createClient(harness);
    const other = { ...NODE, id: 2 };
    client.ready(NODE);
    expect(client.leastLoadedNode([NODE, other])).toBe(NODE);
    await harness.advance(11_000);
    client.ready(NODE);
    expect(client.leastLoadedNode([NODE, other])).toBe(other);
    expect(client.leastLoadedNode([NODE])).toBe(NODE);
  });

  test('retries ApiVersions with the version that the broker supports', async () => {
    const harness = new ClientHarness();
    harness.broker.next('ApiVersions', () => ({
      atVersion: 0,
      errorCode: 35,
      apiKeys: [{ apiKey: 18, minVersion: 0, maxVersion: 2 }],
    }));
    await harness.settle(createClient(harness).request(NODE, END));
    expect(harness.broker.listRequests('ApiVersions').map(({ version }) => version)).toEqual([4, 2]);
  });

  test('rejects a request that has no version in common with the broker', async () => {
    const harness = new ClientHarness();
    const client = createClient(harness);
    await expect(
      harness.settle(client.request(NODE, { ...END, versions: { min: 9 } })),
    ).rejects.toMatchObject({
      exception: 'UnsupportedVersionException',
    });
    const odd = { api: FindCoordinator, body: { key: 'k', keyType: 0 }, versions: { max: -1 } };
    await expect(harness.settle(client.request(NODE, odd))).rejects.toMatchObject({
      exception: 'UnsupportedVersionException',
    });
  });

  test('closes the connection on a timeout and fails all in-flight requests', async () => {
    const harness = new ClientHarness();
    const client = createClient(harness);
    harness.broker.on('EndTxn', () => 'silence');
    await harness.settle(client.awaitReady(NODE, 1000));
    const first = trackPromise(client.send(NODE, END));
    await harness.advance(600);
    const second = trackPromise(client.send(NODE, END));
    await harness.advance(500);
    expect([first.error, second.error]).toMatchObject([
      { exception: 'TimeoutException' },
      { exception: 'TimeoutException' },
    ]);
    expect(client.isReady(NODE)).toBe(false);
  });

  test('fails in-flight requests with NetworkException on disconnect and reconnects after a backoff', async () => {
    const harness = new ClientHarness();
    const client = createClient(harness);
    harness.broker.next('EndTxn', () => 'close');
    const lost = trackPromise(client.request(NODE, END));
    await harness.advance(0);
    expect(lost.error).toMatchObject({ exception: 'NetworkException', retriable: true });
    expect(client.connectionDelayMs(NODE)).toBeGreaterThan(0);
    await harness.settle(client.request(NODE, END));
  });

  test('retries failed connections with exponential backoff', async () => {
    const harness = new ClientHarness();
    const client = createClient(harness);
    harness.broker.isDown = true;
    const pauses: number[] = [];
    for (let i = 0; i < 6; i++) {
      client.ready(NODE);
      await harness.advance(0);
      pauses.push(client.connectionDelayMs(NODE));
      await harness.advance(2000);
    }
    for (const [i, pause] of pauses.entries()) {
      const middle = Math.min(50 * 2 ** i, 1000);
      expect(pause).toBeGreaterThanOrEqual(middle * 0.79);
      expect(pause).toBeLessThanOrEqual(Math.min(middle * 1.21, 1000));
    }
    harness.broker.isDown = false;
    await harness.settle(client.request(NODE, END));
  });

  test('is not ready at the in-flight request limit', async () => {
    const harness = new ClientHarness();
    const client = createClient(harness, {}, 2);
    harness.broker.on('EndTxn', () => 'silence');
    await harness.settle(client.awaitReady(NODE, 1000));
    void trackPromise(client.send(NODE, END));
    expect(client.isReady(NODE)).toBe(true);
    void trackPromise(client.send(NODE, END));
    expect(client.isReady(NODE)).toBe(false);
  });

  test('closes the connection on a malformed response', async () => {
    const harness = new ClientHarness();
    const client = createClient(harness);
    harness.broker.next('EndTxn', () => ({ atVersion: 0, errorCode: 0 }));
    await expect(harness.settle(client.request(NODE, END))).rejects.toMatchObject({
      message: expect.stringMatching(/cannot be read/),
    });
    expect(client.isReady(NODE)).toBe(false);
  });

  test('uses a separate connection for the coordinator on the same broker', async () => {
    const harness = new ClientHarness();
    const client = createClient(harness);
    harness.broker.next('EndTxn', () => 'silence');
    void trackPromise(client.request(NODE, END));
    await harness.advance(10);
    await harness.settle(client.request({ ...NODE, id: 2147483646 }, END));
    expect(harness.broker.listRequests('EndTxn')).toHaveLength(2);
  });
});

test('notifies the observer of each request and response, including errors', async () => {
  const harness = new ClientHarness();
  const requests: RequestNotice[] = [];
  const responses: ResponseNotice[] = [];
  const client = createClient(harness, {
    onRequest: (notice: RequestNotice) => void requests.push(notice),
    onResponse: (notice: ResponseNotice) => void responses.push(notice),
  });
  harness.broker.next(
    'EndTxn',
    () => ({ errorCode: 90 }),
    () => 'close',
  );
  await harness.settle(client.request(NODE, END));
  await expect(harness.settle(client.request(NODE, END))).rejects.toThrow();
  expect(
    requests.map(({ api, version, correlationId, nodeId }) => [api, version, correlationId, nodeId]),
  ).toEqual([
    ['ApiVersions', 4, 0, 1],
    ['EndTxn', 5, 1, 1],
    ['EndTxn', 5, 2, 1],
  ]);
  expect(responses.map(({ correlationId, errors }) => [correlationId, errors])).toEqual([
    [0, []],
    [1, [{ error: 'PRODUCER_FENCED', code: 90 }]],
    [2, [{ error: 'NETWORK_EXCEPTION', code: 13 }]],
  ]);
});
