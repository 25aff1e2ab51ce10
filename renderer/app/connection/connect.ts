import type { LabTransport } from '#core/lab-api/transport.ts';
import { waitForPort } from './port-transport.ts';
import { openSocket } from './socket-transport.ts';

/** Opens connections to the lab. */
export interface Connector {
  /** False if the URL has no access key. */
  readonly canConnect: boolean;
  /** True for a WebSocket. Electron provides its MessagePort only once. */
  readonly canReconnect: boolean;
  open(): Promise<LabTransport>;
}

/**
 * Chooses the transport from the page URL: a MessagePort for `?host=electron`, otherwise a WebSocket authenticated with
 * the access key in the fragment.
 */
export function createConnector(location: Location): Connector {
  if (new URLSearchParams(location.search).get('host') === 'electron') {
    // Listen immediately, because the port may arrive before `open` is called.
    const port = waitForPort();
    return { canConnect: true, canReconnect: false, open: () => port };
  }
  const token = location.hash.slice(1);
  const scheme = location.protocol === 'https:' ? 'wss:' : 'ws:';
  const address = `${scheme}//${location.host}/socket?token=${encodeURIComponent(token)}`;
  return { canConnect: token !== '', canReconnect: true, open: () => openSocket(address) };
}
