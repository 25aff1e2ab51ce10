import type { NamespaceHandlers } from './handler-support.ts';

/** Returns the handlers of the `remote.*` calls. */
export function createRemoteCalls(): NamespaceHandlers<'remote'> {
  const reject = (): never => {
    throw new Error('Remote clusters are not available.');
  };
  return {
    'remote.connect': reject,
    'remote.select': reject,
    'remote.setWritable': reject,
    'remote.disconnect': reject,
  };
}
