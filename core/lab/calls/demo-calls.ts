import type { Lab } from '../lab.ts';
import { type NamespaceHandlers, readWithSequence } from './handler-support.ts';

/** Returns the handlers of the `demo.*` calls. */
export function createDemoCalls({ demo, bus }: Lab): NamespaceHandlers<'demo'> {
  return {
    'demo.describe': () => readWithSequence(bus, () => demo.describe()),
    'demo.checkpoint': ({ step }) => demo.findCheckpoint(step),
    'demo.act': (action) => demo.act(action),
    'demo.reset': () => demo.reset(),
  };
}
