import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import tls from 'node:tls';
import { expect, it, onTestFinished } from 'vitest';
import { TaskCancelledError } from '#core/base/task.ts';
import { checkConnection } from '#core/client/check-connection.ts';
import type { ClientProperties } from '#core/client/security/client-properties.ts';
import { loadConnectionSettings } from '#core/client/security/load-connection-settings.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { ScriptedBroker } from '../../../support/client/scripted-broker.ts';
import { MUTUAL_TLS, readPem, TLS, useStore } from '../../../support/client/security-properties.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';

const platform = createNodePlatform();
const VALID: ClientProperties = MUTUAL_TLS['PEM files'];
const NO_HOST_CHECK = { ...VALID, 'ssl.endpoint.identification.algorithm': '' };

async function listen(server: net.Server): Promise<number> {
  server.on('connection', (socket) => socket.on('error', () => undefined));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as net.AddressInfo).port;
}

/** Serves a scripted broker over mutual TLS and returns its port. */
async function startTlsBroker(identity = 'broker.pem', advertisedPort?: number): Promise<number> {
  const broker = new ScriptedBroker();
  const options = {
    key: readPem(identity),
    cert: readPem(identity),
    ca: readPem('ca.crt'),
    requestCert: true,
  };
  const port = await listen(
    tls.createServer(options, async (socket) => {
      const peer = await broker.connect();
      peer.onBytes((chunk) => socket.write(chunk));
      socket.on('data', (chunk: Buffer) => peer.write([chunk])).on('error', () => undefined);
    }),
  );
  broker.on('Metadata', () => ({
    brokers: [{ nodeId: 1, host: '127.0.0.1', port: advertisedPort ?? port }],
    topics: [],
  }));
  return port;
}

async function check(port: number, properties: ClientProperties, signal?: AbortSignal): Promise<void> {
  const security = await loadConnectionSettings(
    platform.disk,
    { 'bootstrap.servers': `127.0.0.1:${port}`, ...properties },
    '.',
  );
  await checkConnection({ ...platform, security }, security.bootstrap, signal);
}

it.each(Object.entries(MUTUAL_TLS))('connects with %s', async (_, properties) => {
  await check(await startTlsBroker(), properties);
});

it.each(['ssl.truststore.location', 'ssl.keystore.location'])(
  'connects with an %s in UTF-8 or UTF-16, and rejects CP949',
  async (setting) => {
    const directory = createTestDirectory();
    onTestFinished(() => removeRecursively(directory));
    const port = await startTlsBroker();
    const text = `# 주문\n${fs.readFileSync(VALID[setting] ?? '', 'utf8')}`.replaceAll('\n', '\r\n');
    const connect = (contents: Buffer) => {
      fs.writeFileSync(`${directory}/store.pem`, contents);
      return check(port, { ...VALID, [setting]: `${directory}/store.pem` });
    };
    const utf16 = Buffer.from(`\ufeff${text}`, 'utf16le');
    for (const contents of [text, `\ufeff${text}`, utf16, Buffer.from(utf16).swap16()])
      await connect(Buffer.from(contents));
    const cp949 = Buffer.from(text.replace('주문', '\xc1\xd6\xb9\xae'), 'latin1');
    await expect(connect(cp949)).rejects.toThrow('it is not UTF-8 text');
  },
);

it('verifies the host name unless that is turned off', async () => {
  const port = await startTlsBroker();
  const address = { 'bootstrap.servers': `localhost:${port}` };
  await expect(check(port, { ...VALID, ...address })).rejects.toThrow('host name does not match');
  await check(port, { ...NO_HOST_CHECK, ...address });
});

it('verifies the certificate even without host name verification', async () => {
  const otherCa = { ...NO_HOST_CHECK, ...useStore('truststore', 'untrusted.pem') };
  await expect(check(await startTlsBroker(), otherCa)).rejects.toThrow('not trusted');
  await expect(check(await startTlsBroker('expired.pem'), NO_HOST_CHECK)).rejects.toThrow('has expired');
});

it('reports a missing client certificate', async () => {
  await expect(check(await startTlsBroker(), TLS)).rejects.toThrow('client certificate');
});

it('distinguishes an unreachable advertised address from an unreachable bootstrap address', async () => {
  await expect(check(1, VALID)).rejects.toThrow('Cannot connect to 127.0.0.1:1: connection refused');
  await expect(check(await startTlsBroker('broker.pem', 1), VALID)).rejects.toThrow('advertised.listeners');
});

it.each([
  ['requires TLS', {}, '\x15\x03\x03\x00\x02\x02\x50'],
  ['not respond with the Kafka protocol', {}, 'HTTP/1.1 400 Bad Request\r\n\r\n'],
  ['not a TLS listener', TLS, ''],
])('reports "%s" after one attempt', async (reason, properties, response) => {
  let attempts = 0;
  const server = net.createServer((socket) => {
    attempts++;
    socket.once('data', () => socket.end(response));
  });
  await expect(check(await listen(server), properties)).rejects.toThrow(reason);
  expect(attempts).toBe(1);
});

it('closes the socket when a stalled handshake is cancelled', async () => {
  const abort = new AbortController();
  const server = net.createServer((socket) => socket.once('data', () => abort.abort()));
  await expect(check(await listen(server), TLS, abort.signal)).rejects.toThrow(TaskCancelledError);
  await once(server.close(), 'close');
});

it('recognises a controller listener', async () => {
  const network = new ScriptedBroker({ maxVersions: { Metadata: -1 } });
  await expect(checkConnection({ ...platform, network }, '127.0.0.1:9093')).rejects.toThrow(
    '127.0.0.1:9093 does not support Metadata requests; it is probably a controller listener',
  );
});
