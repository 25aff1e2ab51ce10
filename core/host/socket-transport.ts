import type { RawData, WebSocket } from 'ws';
import type { Json } from '#core/events/events.ts';
import type { LabTransport } from '#core/lab-api/transport.ts';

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
