import { labError } from '#core/lab-api/lab-error.ts';
import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import { withUserErrors } from '../backends/files/log-source-registry.ts';
import { withAdmin } from '../clients/lab-clients.ts';
import { planAbort } from '../cluster/transactions/plan-abort.ts';
import { diagnose } from '../diagnosis/diagnose.ts';
import type { Lab } from '../lab.ts';
import { requirePresent } from '../sources/source.ts';
import type { NamespaceHandlers } from './handler-support.ts';
import type { SourceQueries } from './source-queries.ts';

/** The query that diagnoses a source. */
export const DOCTOR_QUERIES: SourceQueries<'doctor'> = {
  'doctor.diagnose': async ({ verifiesFiles, errorText, ...ref }, access, control) => {
    requirePresent(ref);
    const { logs: source, cluster, stoppedAtMs, readRecording } = await access.getSource();
    const { clock } = access;
    const scanWorker = verifiesFiles ? access.scanWorker : undefined;
    return withUserErrors(source.path, async () => {
      const history = (await readRecording())?.history;
      return diagnose({ ...control, source, cluster, stoppedAtMs, clock, scanWorker, history, errorText });
    });
  },
};

/** Returns the handlers that abort a transaction on the lab's cluster. */
export function createDoctorCalls(lab: Lab): NamespaceHandlers<'doctor'> {
  return {
    'doctor.planAbort': (target) => withAdmin(lab, async (admin) => (await planAbort(admin, target)).view),
    'doctor.abort': ({ method, ...target }) =>
      withAdmin(lab, async (admin) => {
        const plan = await planAbort(admin, target);
        if (plan.view.method !== method)
          throw labError('NOT_ABORTED', diagnosisMessage('diagnosis.abortChanged'));
        await plan.execute();
      }),
  };
}
