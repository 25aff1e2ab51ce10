import { normalizeSeparators } from '#core/base/normalize-separators.ts';
import { parseClientProperties, readClientProperties } from '#core/client/security/client-properties.ts';
import { loadConnectionSettings } from '#core/client/security/load-connection-settings.ts';
import type { Lab } from '../lab.ts';
import type { NamespaceHandlers } from './handler-support.ts';

/** Returns the handlers of the `remote.*` calls. */
export function createRemoteCalls({ remote, platform: { disk } }: Lab): NamespaceHandlers<'remote'> {
  return {
    'remote.connect': async (input, control) => {
      const path = normalizeSeparators(input.path ?? '');
      const parsed = path === '' ? parseClientProperties(input.text ?? '') : readClientProperties(disk, path);
      const properties = { ...parsed, ...input.properties };
      const directory = path.includes('/') ? path.slice(0, path.lastIndexOf('/')) : '.';
      await remote.connect(await loadConnectionSettings(disk, properties, directory), control?.signal);
    },
    'remote.select': ({ isSelected }) => remote.select(isSelected),
    'remote.setWritable': ({ isWritable }, control) => remote.setWritable(isWritable, control?.signal),
    'remote.disconnect': (_, control) => remote.disconnect(control?.signal),
  };
}
