/**
 * Serves the UI to a local browser: static files over HTTP, and one WebSocket per window.
 *
 * A WebSocket connection requires the random token in the printed URL. The Host and Origin headers are checked to
 * prevent DNS rebinding and cross-site WebSocket hijacking.
 *
 * Other users can read a process's arguments, so a browser is started with a single-use URL that redirects to the printed one.
 */

import { randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import sirv from 'sirv';
import { type RawData, type WebSocket, WebSocketServer } from 'ws';
import type { Json } from '#core/events/events.ts';
import type { LabTransport } from '#core/lab-api/transport.ts';
import { MESSAGE_BYTES_MAX } from '#core/lab-api/transport.ts';
import { isFromOtherUser } from '#core/platform/node/tcp-sockets.ts';
import { getAssetHeaders } from './static-files.ts';

const LOOPBACK = '127.0.0.1';
const TOKEN_BYTES = 24;
const LAUNCH_PATH = '/launch/';
/** The lifetime of a launch URL that no browser requests. */
const LAUNCH_TIMEOUT_MS = 120_000;

export interface LoopbackHostOptions {
  /** The port to listen on, or 0 for any free port. */
  readonly port: number;
  /** Directory of the built renderer. */
  readonly directory: string;
  readonly onWindow: (transport: LabTransport) => void;
}

export interface LoopbackHost {
  readonly port: number;
  readonly token: string;
  /** The URL to open in a browser, including the token. */
  readonly address: string;
  /** Returns a URL without the token that redirects to `address` once. It replaces any earlier one. */
  createLaunchAddress(): string;
  close(): Promise<void>;
}

/**
 * Starts the HTTP and WebSocket server on 127.0.0.1.
 *
 * @throws {Error} With code `EADDRINUSE` if the port is in use.
 */
export async function openLoopbackHost(options: LoopbackHostOptions): Promise<LoopbackHost> {
  const token = createSecret();
  const ticket = new LaunchTicket();
  const sockets = new WebSocketServer({ noServer: true, maxPayload: MESSAGE_BYTES_MAX });
  // With `dev`, sirv looks up files on each request, so the UI can be rebuilt while the lab runs.
  const serveFile = sirv(options.directory, { dev: true, extensions: [] });
  const server = createServer((request, response) => {
    const url = parseLocalUrl(request, server);
    const isRead = request.method === 'GET' || request.method === 'HEAD';
    if (url === undefined || !isRead) {
      response.writeHead(url === undefined ? 403 : 405).end();
      return;
    }
    if (url.pathname.startsWith(LAUNCH_PATH)) {
      const isValid = ticket.redeem(url.pathname.slice(LAUNCH_PATH.length), request);
      // Without the token, the page refers the user to the printed URL.
      response.writeHead(303, { location: isValid ? `/#${token}` : '/', 'cache-control': 'no-store' }).end();
      return;
    }
    const notFound = (): void =>
      void response.writeHead(404, { 'content-type': 'text/plain' }).end('Not found\n');
    request.url = url.pathname === '/' ? '/index.html' : url.pathname;
    const headers = getAssetHeaders(request.url, `ws://${url.host}`);
    if (headers === undefined) return notFound();
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
    // Ignore the Range header, which the UI does not need. sirv throws on a reversed range, which would stop the lab.
    request.headers.range = undefined;
    // sirv does not handle file read errors, so one would stop the lab. Abort the response, because its status is
    // already 200.
    response.once('pipe', (file) => file.on('error', () => response.destroy()));
    serveFile(request, response, notFound);
  });
  server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    // An upgraded socket has no error listener, so a connection reset would crash the lab.
    socket.on('error', () => socket.destroy());
    if (!isAuthorized(request, server, token)) {
      socket.end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\n\r\n');
      return;
    }
    sockets.handleUpgrade(request, socket, head, (window) => options.onWindow(createSocketTransport(window)));
  });
  await once(server.listen(options.port, LOOPBACK), 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    port,
    token,
    address: `http://${LOOPBACK}:${port}/#${token}`,
    createLaunchAddress: () => `http://${LOOPBACK}:${port}${LAUNCH_PATH}${ticket.issue()}`,
    close: () => close(server, sockets),
  };
}

/** A secret that this user's browser can exchange for the token once. */
class LaunchTicket {
  #issued: { readonly secret: string; readonly expiresAtMs: number } | undefined;

  issue(): string {
    this.#issued = { secret: createSecret(), expiresAtMs: performance.now() + LAUNCH_TIMEOUT_MS };
    return this.#issued.secret;
  }

  redeem(secret: string, { socket }: IncomingMessage): boolean {
    const issued = this.#issued;
    if (issued === undefined || performance.now() > issued.expiresAtMs) return false;
    if (!isSameSecret(secret, issued.secret) || isFromOtherUser(socket)) return false;
    this.#issued = undefined;
    return true;
  }
}

function createSecret(): string {
  return randomBytes(TOKEN_BYTES).toString('base64url');
}

function isSameSecret(received: string, secret: string): boolean {
  const actual = Buffer.from(received);
  const expected = Buffer.from(secret);
  return actual.length === expected.length && timingSafeEqual(actual, expected);
}

/** Returns the request URL, or undefined if the Host header does not name this server or the target is not a plain path. */
function parseLocalUrl(request: IncomingMessage, server: Server): URL | undefined {
  const { port } = server.address() as AddressInfo;
  const { host } = request.headers;
  if (host !== `${LOOPBACK}:${port}` && host !== `localhost:${port}`) return undefined;
  // A URL parser takes the start of `//name/…`, `/\name/…` or `http://name/…` for a host.
  const target = request.url ?? '';
  return /^\/(?![/\\])/.test(target) ? new URL(`http://${host}${target}`) : undefined;
}

function isAuthorized(request: IncomingMessage, server: Server, token: string): boolean {
  const url = parseLocalUrl(request, server);
  if (url?.pathname !== '/socket') return false;
  // Browsers always send Origin. Other local clients that have the token may omit it.
  const { origin, host } = request.headers;
  if (origin !== undefined && origin !== `http://${host}`) return false;
  return isSameSecret(url.searchParams.get('token') ?? '', token);
}

function close(server: Server, sockets: WebSocketServer): Promise<void> {
  for (const window of sockets.clients) window.terminate();
  return new Promise((resolve) => {
    server.close(() => resolve());
    server.closeAllConnections();
  });
}

/** Creates a transport that exchanges JSON messages over a WebSocket. Invalid JSON closes the connection. */
export function createSocketTransport(socket: WebSocket): LabTransport {
  return {
    send: (message) => {
      if (socket.readyState === socket.OPEN) socket.send(JSON.stringify(message));
    },
    onMessage: (listener) => {
      socket.on('message', (data: RawData) => {
        const message = tryParseJson(String(data));
        if (message === undefined) socket.close(1003, 'not JSON');
        else listener(message);
      });
    },
    onClose: (listener) => {
      socket.once('close', listener);
      // An unhandled `error` event would crash the lab. A `close` event follows it.
      socket.on('error', () => undefined);
    },
    close: () => socket.close(),
  };
}

function tryParseJson(text: string): Json | undefined {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return undefined;
  }
}
