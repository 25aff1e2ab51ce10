import { array } from 'valibot';
import { SAVED_CONNECTION, type SavedConnection } from '#core/lab-api/saved-connection.ts';
import type { StateStore } from '../storage/state-store.ts';
import type { NamespaceHandlers } from './handler-support.ts';

const STATE_KEY = 'connections';

/** Returns the saved connections, most recently used first. */
export function listConnections(state: StateStore): readonly SavedConnection[] {
  return state.read(STATE_KEY, array(SAVED_CONNECTION)) ?? [];
}

/** Returns the handlers that store connections to remote clusters. */
export function createConnectionCalls(state: StateStore): NamespaceHandlers<'connections'> {
  const list = () => listConnections(state);
  const listOthers = (name: string) => list().filter((saved) => saved.name !== name);
  return {
    'connections.list': list,
    'connections.save': (connection) => state.write(STATE_KEY, [connection, ...listOthers(connection.name)]),
    'connections.remove': ({ name }) => state.write(STATE_KEY, listOthers(name)),
  };
}
