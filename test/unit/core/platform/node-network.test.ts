import { randomBytes } from 'node:crypto';
import net from 'node:net';
import { beforeEach, describe, expect, it } from 'vitest';
import type { NetworkSocket } from '#core/base/network.ts';
import { NodeNetwork } from '#core/platform/node/node-network.ts';
import { stubBuiltin } from '../../../support/system/stub-builtin.ts';

let network: NodeNetwork;

beforeEach(() => {
  network = new NodeNetwork();
});

const { Socket } = net;

function ignoreHandle(): net.Socket {
  return new Socket();
}

function rejectHandle(): never {
  throw new TypeError('unknown option: handle');
}

function acceptOne(): {
  readonly resolve: (wire: NetworkSocket) => void;
  readonly promise: Promise<NetworkSocket>;
} {
  let resolve: (wire: NetworkSocket) => void = () => undefined;
  const promise = new Promise<NetworkSocket>((settle) => {
    resolve = settle;
  });
  return { resolve: (wire) => resolve(wire), promise };
}

async function connectPair(): Promise<{ readonly client: NetworkSocket; readonly server: NetworkSocket }> {
  const accepted = acceptOne();
  const listener = await network.listen(0, accepted.resolve);
  const client = await network.connect('127.0.0.1', listener.port);
  const server = await accepted.promise;
  await listener.close();
  return { client, server };
}

function nextBytes(wire: NetworkSocket): Promise<string> {
  return new Promise((resolve) => wire.onBytes((chunk) => resolve(chunk.toString())));
}

function waitForClose(wire: NetworkSocket): Promise<Error | undefined> {
  return new Promise((resolve) => wire.onClose(resolve));
}

describe.each([
  ['accepts', 'PlaintextSocket', undefined],
  ['ignores', 'NodeSocket', ignoreHandle],
  ['rejects', 'NodeSocket', rejectHandle],
])('a loopback connection if Node %s the private handle option', (_, className, replacement) => {
  beforeEach(() => {
    if (replacement === undefined) return;
    stubBuiltin(net, 'Socket').mockImplementation(replacement);
    network = new NodeNetwork();
  });

  it(`uses ${className} at both ends`, async () => {
    for (const socket of Object.values(await connectPair())) {
      socket.destroy();
      expect(socket.constructor.name).toBe(className);
    }
  });

  it('delivers a write, closes cleanly and ignores later writes', async () => {
    const accepted = acceptOne();
    const listener = await network.listen(0, accepted.resolve);
    const client = await network.connect('127.0.0.1', listener.port);
    const server = await accepted.promise;
    expect(server.localAddress).toBe(`127.0.0.1:${listener.port}`);
    expect(server.remoteAddress).toBe(client.localAddress);

    const received = nextBytes(server);
    expect(client.write([Buffer.from('a'), Buffer.from('b')])).toBe(true);
    expect(await received).toBe('ab');

    const [serverClosed, clientClosed] = [waitForClose(server), waitForClose(client)];
    client.end();
    expect(await serverClosed).toBeUndefined();
    expect(await clientClosed).toBeUndefined();
    client.write([Buffer.from('late')]);
    expect(await waitForClose(client)).toBeUndefined();
    await listener.close();
  });

  it('keeps the order of writes that overflow the kernel buffer, and releases each only once it is sent', async () => {
    const { client, server } = await connectPair();
    const writes = [[3], [1000, 16 << 20, 0, 5], [7, 1]].map((sizes) =>
      sizes.map((size) => randomBytes(size)),
    );
    const expected = Buffer.concat(writes.flat());
    const received: Buffer[] = [];
    server.onBytes((chunk) => received.push(Buffer.from(chunk)));
    let releaseCount = 0;
    for (const chunks of writes)
      client.write(chunks, () => {
        releaseCount++;
        for (const chunk of chunks) chunk.fill(0);
      });
    client.end();
    await Promise.all([waitForClose(server), waitForClose(client)]);
    expect(Buffer.concat(received).equals(expected)).toBe(true);
    expect(releaseCount).toBe(writes.length);
  });

  it('reports a write to a disconnected peer through onClose', async () => {
    const { client, server } = await connectPair();
    server.destroy();
    // The first write makes the peer reset the connection.
    for (let i = 0; i < 3; i++) client.write([Buffer.alloc(16 << 20)]);
    expect(await waitForClose(client)).toMatchObject({ code: expect.stringMatching(/^E(PIPE|CONN)/) });
  });

  it('keeps the bytes of a paused socket while another socket reads', async () => {
    const [paused, other] = await Promise.all([connectPair(), connectPair()]);
    paused.server.pause();
    const chunks: string[] = [];
    paused.server.onBytes((chunk) => chunks.push(chunk.toString()));
    for (const text of ['a', 'b']) {
      paused.client.write([Buffer.from(text)]);
      other.client.write([Buffer.from('other')]);
      expect(await nextBytes(other.server)).toBe('other');
    }
    expect(chunks).toEqual([]);
    paused.client.end();
    paused.server.resume();
    await waitForClose(paused.server);
    expect(chunks.join('')).toBe('ab');
    other.client.destroy();
  });

  it('detects a disconnect while paused', async () => {
    const { client, server } = await connectPair();
    server.onBytes(() => undefined);
    server.pause();
    client.end();
    expect(await waitForClose(server)).toBeUndefined();
  });

  it('signals backpressure and drain', async () => {
    const accepted = acceptOne();
    const listener = await network.listen(0, accepted.resolve);
    const client = await network.connect('127.0.0.1', listener.port);
    const server = await accepted.promise;
    server.pause();
    let hasRoom = true;
    for (let i = 0; i < 1000 && hasRoom; i++) hasRoom = client.write([Buffer.alloc(65_536)]);
    expect(hasRoom).toBe(false);
    const drained = new Promise<void>((resolve) => client.onDrain(resolve));
    server.onBytes(() => undefined);
    server.resume();
    await drained;
    client.destroy();
    server.destroy();
    await listener.close();
  });
});

describe('socket errors', () => {
  it('listening on a port in use fails with EADDRINUSE', async () => {
    const listener = await network.listen(0, () => undefined);
    await expect(network.listen(listener.port, () => undefined)).rejects.toMatchObject({
      code: 'EADDRINUSE',
    });
    await listener.close();
  });

  it('connecting to a closed port fails with ECONNREFUSED', async () => {
    const listener = await network.listen(0, () => undefined);
    await listener.close();
    await expect(network.connect('127.0.0.1', listener.port)).rejects.toMatchObject({ code: 'ECONNREFUSED' });
  });
});
