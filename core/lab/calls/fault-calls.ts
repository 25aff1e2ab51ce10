import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import { FAULT_APIS, FAULT_ERRORS, FAULT_RANGES } from '#core/protocol/fault-rule.ts';
import { requireCapability } from '../cluster/cluster.ts';
import type { Lab } from '../lab.ts';
import { type NamespaceHandlers, requirePresentLab, withSequence } from './handler-support.ts';

const RULES_MAX = 100;

/** Returns the handlers of the `faults.*` calls. */
export function createFaultCalls(lab: Lab): NamespaceHandlers<'faults'> {
  const { faults, bus, cluster } = lab;
  return {
    'faults.list': (ref) =>
      withSequence(bus, {
        rules: requirePresentLab(lab, ref).faults.rules,
        // The messages of a `fromBroker` rule are released together, by removing the rule.
        held: faults.held
          .filter(
            ({ faultId }) => !faults.rules.some(({ id, rule }) => id === faultId && rule.match.fromBroker),
          )
          .map(({ exchange: { frame, clientId, api }, response }) => ({
            frame,
            clientId,
            api: api.name,
            phase: response === undefined ? 'request' : 'response',
          })),
      }),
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
