import { describe, expect, test } from 'vitest';
import type { NetworkSocket } from '#core/base/network.ts';
import { MemoryPool } from '#core/broker/memory/memory-pool.ts';
import type { ResponseAction } from '#core/broker/network/connection.ts';
import { Connection } from '#core/broker/network/connection.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { SimNetwork } from '#core/sim/sim-network.ts';

const MAX = 1_000_000;

function encodeFrame(body: string | Buffer): Buffer {
  const bytes = Buffer.from(body);
  const size = Buffer.alloc(4);
  size.writeInt32BE(bytes.length);
  return Buffer.concat([size, bytes]);
}

function send(text: string | Buffer): ResponseAction {
  return { kind: 'send', chunks: [Buffer.from(text)] };
}

async function openConnection(handle: (body: string) => ResponseAction | Promise<ResponseAction>) {
  const clock = new SimClock();
  const network = new SimNetwork(clock);
  const bus = new EventBus(clock);
  const events: string[] = [];
  bus.subscribe(({ type, data }) => {
    events.push('reason' in data ? `${type}: ${data.reason}` : type);
  });
  const handled: string[] = [];
  const memory = new MemoryPool(clock, MAX);
  let connection: Connection | undefined;
  const listener = await network.listen(0, (wire: NetworkSocket) => {
    connection = new Connection(clock, bus, {
      id: 1,
      socket: wire,
      advertised: { host: '127.0.0.1', port: 9092 },
      maxRequestBytes: MAX,
      memory,
      handle: (bytes) => {
        handled.push(bytes.toString());
        return handle(bytes.toString());
      },
    });
  });
  const client = await network.connect('127.0.0.1', listener.port);
  const received: Buffer[] = [];
  client.onBytes((chunk) => received.push(chunk));
  client.onClose(() => events.push('client saw the end'));
  return {
    clock,
    client,
    events,
    handled,
    memory,
    connection: connection as unknown as Connection,
    text: () => Buffer.concat(received).toString(),
    receivedBytes: () => received.reduce((sum, chunk) => sum + chunk.length, 0),
  };
}

describe('broker connection', () => {
  test('lets other work run between pipelined requests that read many bytes', async () => {
    const { clock, client, handled, memory, text } = await openConnection((body) => {
      memory.countTransient(16 << 20);
      clock.schedule(0, () => handled.push('other work'));
      return send(body);
    });
    client.write([Buffer.concat(['1', '2'].map(encodeFrame))]);
    await clock.advance(0);
    expect(handled).toEqual(['1', 'other work', '2', 'other work']);
    expect(text()).toBe('12');
  });

  test('stays stalled after a request that read many bytes', async () => {
    const { clock, client, handled, memory } = await openConnection(() => {
      memory.countTransient(16 << 20);
      return { kind: 'stall' };
    });
    client.write([Buffer.concat(['1', '2'].map(encodeFrame))]);
    await clock.advance(0);
    expect(handled).toEqual(['1']);
  });

  test('handles one request at a time and responds in order (INV-11)', async () => {
    const finish: ((outcome: ResponseAction) => void)[] = [];
    const { clock, client, handled, text } = await openConnection(
      () => new Promise((resolve) => finish.push(resolve)),
    );
    client.write([encodeFrame('one'), encodeFrame('two'), encodeFrame('three')]);
    await clock.advance(0);
    expect(handled).toEqual(['one']);
    finish[0]?.(send('1'));
    await clock.advance(0);
    expect(handled).toEqual(['one', 'two']);
    finish[1]?.(send('2'));
    await clock.advance(0);
    finish[2]?.(send('3'));
    await clock.advance(0);
    expect(text()).toBe('123');
  });

  test.each([
    { behaviour: 'handles', isLongRunning: false, expected: ['one', 'two', 'three'] },
    { behaviour: 'after two responses, drops', response: send('ok'), expected: ['one', 'two'] },
    { behaviour: 'after a long poll, drops', isLongRunning: true, expected: ['one'] },
  ])(
    '$behaviour the queued requests of a client that has disconnected',
    async ({ isLongRunning, response, expected }) => {
      const finish: ((outcome: ResponseAction) => void)[] = [];
      const { clock, client, connection, handled, events } = await openConnection(
        () => new Promise((resolve) => finish.push(resolve)),
      );
      client.write([Buffer.concat(['one', 'two', 'three'].map(encodeFrame))]);
      await clock.advance(0);
      if (isLongRunning) connection.markWaiting('parked');
      client.destroy();
      await clock.advance(0);
      for (const resolve of finish) {
        resolve(response ?? { kind: 'noResponse' });
        await clock.advance(0);
      }
      expect(handled).toEqual(expected);
      expect(events.filter((type) => type === 'connection.closed')).toHaveLength(1);
    },
  );

  test.each([
    { pool: 'has room', otherBytes: 0, isReported: true },
    { pool: 'fills up', otherBytes: MAX / 4, isReported: false },
  ])('reads ahead of a delayed request to see a disconnect: $isReported if the pool $pool', async (row) => {
    const { clock, client, connection, events, memory } = await openConnection(() => new Promise(() => {}));
    memory.setBufferedBytes({ lastProgressMs: 0, evict: () => undefined }, row.otherBytes);
    for (const body of ['one', 'two', 'three']) {
      client.write([encodeFrame(body)]);
      await clock.advance(0);
    }
    connection.markWaiting('delayed');
    client.end();
    await clock.advance(0);
    expect(events.includes('connection.abandoned')).toBe(row.isReported);
  });

  test('closes if the promise of the handler is rejected', async () => {
    const { clock, client, events } = await openConnection(() => Promise.reject(new Error('broken')));
    client.write([encodeFrame('one')]);
    await clock.advance(0);
    expect(events).toContain('connection.rejected: the request handler failed: Error: broken');
    expect(events).toContain('client saw the end');
  });

  test('reassembles frames that arrive byte by byte', async () => {
    const { clock, client, handled, text } = await openConnection((body) => send(body));
    const bytes = Buffer.concat([encodeFrame('alpha'), encodeFrame(''), encodeFrame('beta')]);
    for (const byte of bytes) client.write([Buffer.from([byte])]);
    await clock.advance(0);
    expect(handled).toEqual(['alpha', '', 'beta']);
    expect(text()).toBe('alphabeta');
  });

  test('stops reading while one request is in progress and another is queued', async () => {
    const { clock, client, handled } = await openConnection(() => new Promise(() => undefined));
    client.write([encodeFrame('slow'), encodeFrame('waits')]);
    await clock.advance(0);
    const taken = client.write([Buffer.alloc(100_000)]);
    await clock.advance(0);
    expect(taken).toBe(false);
    expect(handled).toEqual(['slow']);
  });

  test('stops handling requests while the client is not reading responses', async () => {
    const { clock, client, handled, receivedBytes } = await openConnection(() => send(Buffer.alloc(100_000)));
    client.pause();
    client.write([encodeFrame('a'), encodeFrame('b'), encodeFrame('c')]);
    await clock.advance(0);
    expect(handled).toEqual(['a']);
    client.resume();
    await clock.advance(0);
    expect(handled).toEqual(['a', 'b', 'c']);
    expect(receivedBytes()).toBe(300_000);
  });

  test.each([
    ['negative', -1],
    ['too large', MAX + 1],
    ['far too large', 2147483647],
  ])('closes on a frame size that is %s, after responding to earlier requests', async (_, size) => {
    const { clock, client, events, text } = await openConnection((body) => send(body));
    const bad = Buffer.alloc(4);
    bad.writeInt32BE(size);
    client.write([encodeFrame('fine'), bad, Buffer.alloc(50)]);
    await clock.advance(0);
    expect(text()).toBe('fine');
    expect(events).toEqual([
      'connection.opened',
      `connection.rejected: frame size ${size} is not between 0 and ${MAX}`,
      'client saw the end',
      'connection.closed',
    ]);
  });

  test('stays open but handles no more requests after one that never completes', async () => {
    const { clock, client, handled, text, events } = await openConnection((body) =>
      body === 'kill' ? { kind: 'stall' } : send(body),
    );
    client.write([encodeFrame('a'), encodeFrame('kill'), encodeFrame('b')]);
    await clock.advance(1000);
    expect(handled).toEqual(['a', 'kill']);
    expect(text()).toBe('a');
    expect(events).toEqual(['connection.opened']);
  });

  test('handles the next request after one that needs no response', async () => {
    const { clock, client, text } = await openConnection((body) =>
      body === 'quiet' ? { kind: 'noResponse' } : send(body),
    );
    client.write([encodeFrame('quiet'), encodeFrame('loud')]);
    await clock.advance(0);
    expect(text()).toBe('loud');
  });

  test('drops a response that completes after the connection has closed', async () => {
    let finish = (_: ResponseAction): void => undefined;
    const { clock, client, connection, text } = await openConnection(
      () =>
        new Promise((resolve) => {
          finish = resolve;
        }),
    );
    const ended: string[] = [];
    client.write([encodeFrame('slow')]);
    await clock.advance(0);
    connection.onClose(() => ended.push('told'));
    client.destroy();
    await clock.advance(0);
    finish(send('late'));
    await clock.advance(0);
    expect({ ended, isClosed: connection.isClosed, text: text() }).toEqual({
      ended: ['told'],
      isClosed: true,
      text: '',
    });
  });

  test('force-closes if the client keeps its side open after a rejection', async () => {
    const { clock, client, events } = await openConnection(() => ({ kind: 'close', reason: 'nonsense' }));
    client.pause();
    client.write([encodeFrame('x')]);
    await clock.advance(0);
    expect(events).toEqual(['connection.opened', 'connection.rejected: nonsense']);
    await clock.advance(1000);
    expect(events).toContain('connection.closed');
  });

  test('counts a request in progress as activity, but not an abandoned one', async () => {
    const { clock, client, connection } = await openConnection((body) =>
      body === 'slow' ? new Promise(() => undefined) : { kind: 'stall' },
    );
    client.write([encodeFrame('slow')]);
    await clock.advance(5000);
    expect(connection.lastActiveMs).toBe(5000);
    const other = await openConnection(() => ({ kind: 'stall' }));
    other.client.write([encodeFrame('x')]);
    await other.clock.advance(5000);
    expect(other.connection.lastActiveMs).toBe(0);
  });
});
