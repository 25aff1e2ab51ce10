/** Lab transport over the MessagePort provided by Electron's preload script. */
import type { LabTransport } from '#core/lab-api/transport.ts';

type Message = Parameters<LabTransport['send']>[0];

function createPortTransport(port: MessagePort): LabTransport {
  let listener: ((message: Message) => void) | undefined;
  const buffered: Message[] = [];
  const closeListeners = new Set<() => void>();
  const notifyClosed = (): void => {
    for (const onClose of closeListeners) onClose();
    closeListeners.clear();
  };
  port.addEventListener('message', (event: MessageEvent<Message>) => {
    if (listener === undefined) buffered.push(event.data);
    else listener(event.data);
  });
  port.addEventListener('close', notifyClosed);
  // Electron 25 crashes the renderer if a port still has a close listener while the page is destroyed, as on a reload.
  window.addEventListener('pagehide', () => port.removeEventListener('close', notifyClosed));
  port.start();
  return {
    send: (message) => port.postMessage(message),
    onMessage(onMessage) {
      listener = onMessage;
      for (const message of buffered.splice(0)) onMessage(message);
    },
    onClose: (onClose) => void closeListeners.add(onClose),
    close() {
      port.close();
      notifyClosed();
    },
  };
}

/** The message that the preload script posts together with the port. */
const PORT_MESSAGE = 'fencepost:port';

/** Waits for the port and returns its transport. Ports posted by other windows are ignored. */
export function waitForPort(): Promise<LabTransport> {
  return new Promise((resolve) => {
    const onMessage = (event: MessageEvent): void => {
      const [port] = event.ports;
      if (event.source !== window || event.data !== PORT_MESSAGE || port === undefined) return;
      window.removeEventListener('message', onMessage);
      resolve(createPortTransport(port));
    };
    window.addEventListener('message', onMessage);
  });
}
