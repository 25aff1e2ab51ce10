import type { Lab } from '../lab.ts';
import { type CallsOf, snapshotOf } from './calls-of.ts';

/** Returns the handlers of the `demo.*` calls. */
export function demoCalls({ demo, bus }: Lab): CallsOf<'demo'> {
  return {
    'demo.describe': () => snapshotOf(bus, () => demo.describe()),
    'demo.checkpoint': ({ step }) => demo.findCheckpoint(step),
    'demo.act': (action) => demo.act(action),
    'demo.reset': () => demo.reset(),
  };
}
