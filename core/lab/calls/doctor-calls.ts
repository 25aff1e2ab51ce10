import { diagnose } from '../doctor/diagnose.ts';
import type { Lab } from '../lab.ts';
import { withUserErrors } from '../opened/log-source-registry.ts';
import type { NamespaceHandlers } from './handler-support.ts';

/** Returns the handlers of the `doctor.*` calls. */
export function createDoctorCalls(lab: Lab): NamespaceHandlers<'doctor'> {
  const { clock, cluster, epochHistory } = lab;
  return {
    'doctor.diagnose': (input, control) => {
      const source = lab.getSource(input.source);
      const live = input.source === undefined ? { bootstrap: cluster.bootstrap, epochHistory } : {};
      const scans = input.verifiesFiles ? lab.scans : undefined;
      return withUserErrors(source.path, () => diagnose({ ...control, ...live, source, clock, scans }));
    },
  };
}
