import { describe, expect, test } from 'vitest';
import { MemoryPool } from '#core/broker/memory/memory-pool.ts';
import type { Reservation } from '#core/broker/memory/reservations.ts';
import { Connection, type FrameHandler } from '#core/broker/network/connection.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { toFrame } from '#core/protocol/frame.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { SimNetwork } from '#core/sim/sim-network.ts';

const MIB = 1024 * 1024;
const CHUNK_BYTES = 65536;

/** Serves connections from a pool of 2 MiB. */
async function listen(handle: FrameHandler = () => ({ kind: 'noResponse' })) {
  const clock = new SimClock();
  const network = new SimNetwork(clock);
  const memory = new MemoryPool(clock, 2 * MIB);
  const connections: Connection[] = [];
  const handled: number[] = [];
  const { port } = await network.listen(0, (socket) => {
    const connection = new Connection(clock, new EventBus(clock), {
      id: connections.length,
      socket,
      advertised: { host: '', port: 0 },
      maxRequestBytes: 10 * MIB,
      memory,
      handle: (frame, from) => {
        handled.push(frame.length);
        return handle(frame, from);
      },
    });
    connections.push(connection);
  });
  /** Opens a connection that never reads, and sends the first `sentBytes` of a request. */
  async function send(size: number, sentBytes = size) {
    const client = await network.connect('', port);
    client.pause();
    const bytes = Buffer.concat(toFrame([Buffer.alloc(size)])).subarray(0, 4 + sentBytes);
    for (let at = 0; at < bytes.length; at += CHUNK_BYTES)
      client.write([bytes.subarray(at, at + CHUNK_BYTES)]);
    await clock.advance(0);
    return client;
  }
  return { clock, handled, send, listClosed: () => connections.filter((c) => c.isClosed).map((c) => c.id) };
}

describe('memory pool', () => {
  test('serves smaller requests beside stalled ones, and a larger one after evicting those in its way', async () => {
    const { clock, handled, send, listClosed } = await listen();
    await send(10 * MIB, MIB);
    await send(10 * MIB, MIB);
    await send(9 * MIB);
    await send(MIB);
    expect(handled).toEqual([MIB]);
    await clock.advance(2000);
    expect(handled).toEqual([MIB, 9 * MIB]);
    expect(listClosed()).toEqual([0, 1]);
  });

  test('reserves nothing for a request that is only announced', async () => {
    const { handled, send } = await listen();
    await send(10 * MIB, 1000);
    await send(10 * MIB);
    expect(handled).toEqual([10 * MIB]);
  });

  test('keeps a slow client while no other waits, and a fast one while another does', async () => {
    const { clock, handled, send, listClosed } = await listen();
    const slow = await send(4 * MIB, MIB);
    await clock.advance(60_000);
    await send(2 * MIB);
    for (let i = 0; i < 3; i++) {
      slow.write([Buffer.alloc(MIB)]);
      await clock.advance(500);
    }
    expect(handled).toEqual([4 * MIB, 2 * MIB]);
    expect(listClosed()).toEqual([]);
  });

  test('closes the oldest connections that do not read their responses', async () => {
    const { clock, send, listClosed } = await listen(() => ({ kind: 'send', chunks: [Buffer.alloc(MIB)] }));
    for (let i = 0; i < 4; i++) {
      await send(1);
      await clock.advance(10);
    }
    expect(listClosed()).toEqual([0, 1]);
  });

  test('frees the reservation of a request that waits indefinitely', async () => {
    const { handled, send } = await listen((frame, connection) => {
      connection.unreserve(frame.length);
      return new Promise(() => undefined);
    });
    await send(5 * MIB);
    await send(6 * MIB);
    expect(handled).toEqual([5 * MIB, 6 * MIB]);
  });

  test('collects garbage after large buffers only', async () => {
    const clock = new SimClock();
    let collections = 0;
    const memory = new MemoryPool(clock, MIB, () => collections++);
    for (let i = 0; i < 100; i++) memory.countGarbage(MIB);
    await clock.advance(0);
    expect(collections).toBe(0);
    for (let i = 0; i < 100; i++) memory.countGarbage(4 * MIB);
    await clock.advance(0);
    expect(collections).toBe(1);
  });

  test('grants decompression although requests hold all memory, to owners in turn', () => {
    const { reservations } = new MemoryPool(new SimClock(), 2);
    const granted: Reservation[] = [];
    const [greedy, modest] = [{ name: 'greedy' }, { name: 'modest' }];
    const reserve = (purpose: Reservation['purpose'], owner: object): void => {
      const reservation: Reservation = {
        purpose,
        owner,
        bytes: 1,
        onGranted: () => granted.push(reservation),
      };
      if (reservations.reserve(reservation) && purpose === 'decompression') granted.push(reservation);
    };
    reserve('request', {});
    reserve('request', {});
    for (const owner of [greedy, greedy, greedy, modest]) reserve('decompression', owner);
    for (const reservation of granted) reservations.release(reservation);
    expect(granted.map(({ owner }) => owner)).toEqual([greedy, greedy, modest, greedy]);
  });
});

test('requests that wait for replication give up their reservations to other requests', async () => {
  const { clock, handled, send } = await listen((_, connection) => {
    connection.markWaiting('delayed');
    return new Promise(() => undefined);
  });
  for (let i = 0; i < 3; i++) await send(0.75 * MIB);
  expect(handled).toHaveLength(2);
  await clock.advance(1000);
  expect(handled).toHaveLength(3);
});
