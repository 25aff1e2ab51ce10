import { diagnosisMessage } from '#core/lab-api/diagnosis-messages.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { withAdmin } from '../clients/lab-clients.ts';
import { diagnose } from '../diagnosis/diagnose.ts';
import type { Lab } from '../lab.ts';
import { withUserErrors } from '../sources/files/log-source-registry.ts';
import { requirePresent } from '../sources/source.ts';
import { planAbort } from '../transactions/plan-abort.ts';
import type { NamespaceHandlers } from './handler-support.ts';

/** Returns the handlers of the `doctor.*` calls. */
export function createDoctorCalls(lab: Lab): NamespaceHandlers<'doctor'> {
  const { clock } = lab;
  return {
    'doctor.diagnose': async ({ verifiesFiles, errorText, ...ref }, control) => {
      requirePresent(ref);
      const { logs: source, cluster, stoppedAtMs, readRecording } = await lab.getSource(ref);
      const scanWorker = verifiesFiles ? lab.scanWorker : undefined;
      return withUserErrors(source.path, async () => {
        const history = (await readRecording())?.history;
        return diagnose({ ...control, source, cluster, stoppedAtMs, clock, scanWorker, history, errorText });
      });
    },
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
