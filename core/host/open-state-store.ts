import { StateStore } from '#core/lab/storage/state-store.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';

export type { StateStore };

/** Opens `<name>.json` in an existing directory, for state that belongs to the host rather than to a lab's data. */
export function openStateStore(directory: string, name: string): StateStore {
  return new StateStore(new NodeDisk(), directory, name);
}
