import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import { FAULT_APIS, FAULT_ERRORS, FAULT_RANGES } from '#core/protocol/fault-rule.ts';
import type { Lab } from '../lab.ts';
import { requireCapability } from '../sources/cluster.ts';
import { type NamespaceHandlers, withSequence } from './handler-support.ts';

const RULES_MAX = 100;

/** Returns the handlers of the `faults.*` calls. */
export function createFaultCalls(lab: Lab): NamespaceHandlers<'faults'> {
  const { faults, bus, cluster } = lab;
  return {
    'faults.list': async (ref) => {
      const { state, at } = await lab.getSource(ref);
      const recorded = state?.history.faults;
      return withSequence(bus, {
        rules: recorded?.rules.values(at) ?? [],
        held:
          recorded?.held
            .values(at)
            .map(({ frame, clientId, api, phase }) => ({ frame, clientId, api, phase })) ?? [],
      });
    },
    'faults.choices': () => ({
      apis: FAULT_APIS.toSorted(),
      errors: FAULT_ERRORS.toSorted(),
      ranges: FAULT_RANGES,
    }),
    'faults.add': (rule) => {
      requireCapability(cluster, 'faults');
      if (faults.rules.length >= RULES_MAX) {
        throw labError('TOO_MANY_FAULTS', labMessage('lab.tooManyFaults', { max: RULES_MAX }));
      }
      faults.add(rule);
    },
    'faults.remove': ({ id }) => faults.remove(id),
    'faults.release': ({ frame, outcome }) => faults.release(frame, outcome),
  };
}
