import { listHolds } from '#core/history/stepping.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { FAULT_APIS, FAULT_ERRORS, FAULT_RANGES, WRITE_APIS } from '#core/protocol/fault-rule.ts';
import { requireCapability } from '../cluster/cluster.ts';
import type { Lab } from '../lab.ts';
import type { NamespaceHandlers } from './handler-support.ts';
import type { SourceQueries } from './source-queries.ts';

const RULES_MAX = 100;

/** The query that lists the active rules and the held requests. */
export const FAULT_QUERIES: SourceQueries<'faults'> = {
  'faults.list': async (_, { getSource }) => {
    const { state, at, lastSeq } = await getSource();
    const recorded = state?.history.faults;
    const held = (state ? listHolds(state.history, at) : []).map(
      ({ applied: { frame, clientId, api, phase } }) => ({ frame, clientId, api, phase }),
    );
    const stepping = recorded?.stepping.at(at) ?? { isOn: false, target: null };
    return { seq: lastSeq, value: { rules: recorded?.rules.values(at) ?? [], held, stepping } };
  },
};

/** Returns the handlers of the `faults.*` calls. */
export function createFaultCalls(lab: Lab): NamespaceHandlers<'faults'> {
  const { faults, cluster, history, stepper } = lab;
  return {
    'faults.choices': () => ({
      // The editor's rules apply to clients, and markers come from a coordinator.
      apis: [...new Set([...WRITE_APIS, ...FAULT_APIS.toSorted()])].filter(
        (api) => api !== 'WriteTxnMarkers',
      ),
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
    'faults.release': ({ frame, phase, outcome }) => {
      if (phase === undefined || phase === history.faults.held.get(frame)?.fault.phase)
        faults.release(frame, outcome);
    },
    'faults.startStepping': ({ process: processId, ...options }) => stepper.start(processId, options),
    'faults.stopStepping': () => stepper.stop('released'),
    'faults.timeOut': ({ frame }) => stepper.timeOut(frame),
  };
}
