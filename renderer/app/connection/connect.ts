import { createTooLongError } from '#core/lab-api/lab-error.ts';
import { type LabTransport, MESSAGE_BYTES_MAX } from '#core/lab-api/transport.ts';
import { readAccessKey, storeAccessKey, watchAccessKey } from './access-key.ts';

type Message = Parameters<LabTransport['send']>[0];

/** The message that the preload script posts together with the port. */
const PORT_MESSAGE = 'fencepost:port';

/** Opens connections to the lab. */
interface Connector {
  /** False if there is no access key. */
  readonly canConnect: boolean;
  /** True for a WebSocket. Electron provides its MessagePort only once. */
  readonly canReconnect: boolean;
  open(): Promise<LabTransport>;
}

/**
 * Chooses the transport from the page URL: a MessagePort for `?host=electron`, otherwise a WebSocket authenticated with
 * the access key.
 */
export function createConnector(location: Location): Connector {
  if (new URLSearchParams(location.search).get('host') === 'electron') {
    // Listen immediately, because the port may arrive before `open` is called.
    const port = waitForPort();
    return { canConnect: true, canReconnect: false, open: () => port };
  }
  const token = readAccessKey();
  watchAccessKey(token);
  const scheme = location.protocol === 'https:' ? 'wss:' : 'ws:';
  const address = `${scheme}//${location.host}/socket?token=${encodeURIComponent(token)}`;
  return {
    canConnect: token !== '',
    canReconnect: true,
    async open() {
      const transport = await openSocket(address);
      storeAccessKey(token);
      return transport;
    },
  };
}

/** Wraps a channel, whose events call `receive` and `notifyClosed`. Messages are buffered until there is a listener. */
function createTransport(channel: Pick<LabTransport, 'send' | 'close'>) {
  const buffered: Message[] = [];
  let listener = (message: Message): void => void buffered.push(message);
  const closeListeners: (() => void)[] = [];
  const transport: LabTransport = {
    ...channel,
    onMessage(onMessage) {
      listener = onMessage;
      for (const message of buffered.splice(0)) onMessage(message);
    },
    onClose: (onClose) => void closeListeners.push(onClose),
  };
  const notifyClosed = (): void => {
    for (const onClose of closeListeners.splice(0)) onClose();
  };
  return { transport, notifyClosed, receive: (message: Message) => listener(message) };
}

/** Opens a WebSocket with one JSON document per message. Rejects if the lab is unreachable or the token is invalid. */
function openSocket(address: string): Promise<LabTransport> {
  const socket = new WebSocket(address);
  const { transport, receive, notifyClosed } = createTransport({
    send(message) {
      const json = JSON.stringify(message);
      if (new TextEncoder().encode(json).length > MESSAGE_BYTES_MAX) throw createTooLongError();
      socket.send(json);
    },
    close: () => socket.close(),
  });
  socket.addEventListener('message', (event: MessageEvent<string>) => receive(JSON.parse(event.data)));
  socket.addEventListener('close', notifyClosed);
  return new Promise((resolve, reject) => {
    socket.addEventListener('open', () => resolve(transport));
    socket.addEventListener('close', () => reject(new Error('The lab is unreachable.')));
  });
}

function openPort(port: MessagePort): LabTransport {
  const { transport, receive, notifyClosed } = createTransport({
    send: (message) => port.postMessage(message),
    close() {
      port.close();
      notifyClosed();
    },
  });
  port.addEventListener('message', (event: MessageEvent<Message>) => receive(event.data));
  port.addEventListener('close', notifyClosed);
  port.start();
  return transport;
}

/** Waits for the MessagePort from Electron's preload script. Ports posted by other windows are ignored. */
function waitForPort(): Promise<LabTransport> {
  return new Promise((resolve) => {
    const onMessage = (event: MessageEvent): void => {
      const [port] = event.ports;
      if (event.source !== window || event.data !== PORT_MESSAGE || port === undefined) return;
      window.removeEventListener('message', onMessage);
      resolve(openPort(port));
    };
    window.addEventListener('message', onMessage);
  });
}
