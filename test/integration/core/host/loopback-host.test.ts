import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { connect as connectRaw, createServer } from 'node:net';
import { join } from 'pathe';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { type LoopbackHost, openLoopbackHost } from '#core/host/loopback-host.ts';
import type { LabTransport } from '#core/lab-api/transport.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

let root: string;
let host: LoopbackHost;
const windows: LabTransport[] = [];

beforeAll(async () => {
  root = createTestDirectory();
  const directory = join(root, 'renderer');
  mkdirSync(join(directory, 'assets'), { recursive: true });
  writeFileSync(join(directory, 'index.html'), '<!doctype html><title>Fencepost</title>');
  writeFileSync(join(directory, 'assets', 'index.js'), 'export {};');
  writeFileSync(join(directory, 'notes.txt'), 'not part of the window');
  writeFileSync(join(root, 'secret.html'), 'outside');
  host = await openLoopbackHost({
    port: 0,
    directory,
    onWindow: (transport) => {
      windows.push(transport);
      transport.onMessage((message) => transport.send({ echo: message }));
    },
  });
});
afterAll(async () => {
  await host.close();
  removeRecursively(root);
});

function get(
  path: string,
  headers: { readonly [name: string]: string } = {},
  method = 'GET',
): Promise<{
  readonly status: number;
  readonly headers: { [name: string]: unknown };
  readonly body: string;
}> {
  return new Promise((resolve, reject) => {
    // `fetch` would normalise the path before sending it.
    const outgoing = request({ host: '127.0.0.1', port: host.port, path, method, headers }, (response) => {
      let body = '';
      response.on('data', (chunk) => {
        body += chunk;
      });
      response.on('end', () =>
        resolve({ status: response.statusCode ?? 0, headers: response.headers, body }),
      );
    });
    outgoing.on('error', reject);
    outgoing.end();
  });
}

function connect(path: string, headers: { readonly [name: string]: string } = {}): Promise<string> {
  const socket = new WebSocket(`ws://127.0.0.1:${host.port}${path}`, { headers });
  return new Promise((resolve) => {
    socket.once('open', () => socket.send('{"hello":1}'));
    socket.once('message', (data) => {
      resolve(String(data));
      socket.close();
    });
    socket.once('error', (error) => resolve(error.message));
  });
}

describe('static files', () => {
  it('serves files with a restrictive Content-Security-Policy', async () => {
    const page = await get('/');
    expect(page.status).toBe(200);
    expect(page.body).toContain('Fencepost');
    const policy = String(page.headers['content-security-policy']);
    expect(policy).toContain("default-src 'none'");
    expect(policy).toContain(`connect-src ws://127.0.0.1:${host.port};`);
    expect(policy).not.toMatch(/unsafe-(eval|inline)/);
    expect((await get('/assets/index.js')).headers['content-type']).toContain('javascript');
  });

  it('keeps serving after a file cannot be read', async (context) => {
    requireFeature(context, 'specialFiles');
    // Unlike a file without read permission, a socket cannot be opened even by root.
    const socket = createServer().listen(join(root, 'renderer', 'socket.js'));
    onTestFinished(() => void socket.close());
    await once(socket, 'listening');
    await expect(get('/socket.js')).rejects.toMatchObject({ code: 'ECONNRESET' });
    expect((await get('/')).status).toBe(200);
  });

  it.each([
    '/notes.txt',
    '/absent.js',
    '/assets/',
    '/../secret.html',
    '/..%2fsecret.html',
    '/%2e%2e/secret.html',
    '/assets/../../secret.html',
    '/%00.html',
    '/%zz.html',
  ])('returns 404 for %s, which is not a UI asset', async (path) => {
    const response = await get(path);
    expect(response.status).toBe(404);
    expect(response.body).not.toContain('outside');
  });

  it('rejects an unexpected Host header (DNS rebinding)', async () => {
    expect((await get('/', { host: `evil.example:${host.port}` })).status).toBe(403);
    expect((await get('/', { host: '127.0.0.1' })).status).toBe(403);
  });

  it('rejects POST requests', async () => {
    expect((await get('/', {}, 'POST')).status).toBe(405);
  });
});

describe('malformed requests', () => {
  it.each([
    ['below a file', '/index.html/'],
    ['below a file, deeper', '/assets/index.js/x.js'],
    ['of a folder', '/assets.js'],
    ['longer than a name may be', `/${'a'.repeat(300)}.js`],
    ['that is not text', '/%ff.js'],
  ])('returns 404 and keeps serving for a path %s', async (_, path) => {
    expect((await get(path)).status).toBe(404);
    expect((await get('/')).status).toBe(200);
  });

  it('ignores a reversed byte range', async () => {
    expect((await get('/', { range: 'bytes=5-2' })).status).toBe(200);
  });

  it('keeps serving after a client resets the connection during an upgrade', async () => {
    await new Promise<void>((resolve) => {
      const socket = connectRaw(host.port, '127.0.0.1', () => {
        socket.write(
          `GET /socket HTTP/1.1\r\nHost: 127.0.0.1:${host.port}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n`,
        );
        socket.resetAndDestroy();
        socket.on('close', () => resolve());
      });
    });
    expect((await get('/')).status).toBe(200);
  });
});

describe('WebSocket connections (INV-13)', () => {
  it('accepts a connection with the current token', async () => {
    expect(await connect(`/socket?token=${host.token}`)).toBe('{"echo":{"hello":1}}');
    const origin = `http://127.0.0.1:${host.port}`;
    expect(await connect(`/socket?token=${host.token}`, { origin })).toBe('{"echo":{"hello":1}}');
    expect(host.address).toBe(`http://127.0.0.1:${host.port}/#${host.token}`);
  });

  it.each([
    ['without a token', '/socket', {}],
    ['with another token', `/socket?token=${'x'.repeat(32)}`, {}],
    ['at another path', '/', {}],
  ])('rejects a connection %s', async (_, path, headers) => {
    expect(await connect(path, headers)).toContain('403');
  });

  it('rejects a foreign Origin or Host even with a valid token', async () => {
    expect(await connect(`/socket?token=${host.token}`, { origin: 'http://evil.example' })).toContain('403');
    expect(await connect(`/socket?token=${host.token}`, { host: 'evil.example' })).toContain('403');
  });

  it.each(['//evil.example', '/\\evil.example', 'http://evil.example'])(
    'rejects a request whose target starts with the host %s',
    async (prefix) => {
      const upgrade = { connection: 'Upgrade', upgrade: 'websocket', origin: 'http://evil.example' };
      expect((await get(`${prefix}/socket?token=${host.token}`, upgrade)).status).toBe(403);
      expect((await get(`${prefix}/`)).status).toBe(403);
    },
  );

  it('disconnects a client that sends invalid JSON', async () => {
    const socket = new WebSocket(`ws://127.0.0.1:${host.port}/socket?token=${host.token}`);
    const closed = new Promise<number>((resolve) => socket.once('close', resolve));
    socket.once('open', () => socket.send('no json'));
    expect(await closed).toBe(1003);
  });
});

describe('listening', () => {
  it('fails with EADDRINUSE if the port is in use', async () => {
    const options = { port: host.port, directory: root, onWindow: () => undefined };
    await expect(openLoopbackHost(options)).rejects.toMatchObject({ code: 'EADDRINUSE' });
  });
});
