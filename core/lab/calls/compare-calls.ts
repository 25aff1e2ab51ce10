import { TaskCancelledError } from '#core/base/task.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { DEFAULT_TEMPLATE } from '#core/lab-api/record-template.ts';
import { compareMessage } from '#core/lab-api/texts/compare/compare-messages.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { recordMessage } from '#core/lab-api/texts/record-messages.ts';
import { expandTemplate } from '../clients/producers/producer-plan.ts';
import { readProducerList } from '../commands/producer-records.ts';
import type { Lab } from '../lab.ts';
import type { NamespaceHandlers } from './handler-support.ts';

/** Returns the handlers of the `compare.*` calls. */
export function createCompareCalls(lab: Lab): NamespaceHandlers<'compare'> {
  return {
    'compare.latest': () => lab.comparisons.latest,
    'compare.run': async ({ process, ...plan }, control) => {
      const { settings, label } = lab.processes.get(process);
      if (settings.consumer)
        throw labError('BAD_INPUT', compareMessage('compare.notProducer', { process: label }));
      const list = await readProducerList(lab, settings);
      if (list?.length === 0) throw labError('BAD_INPUT', recordMessage('records.none'));
      const pattern = (number: number) =>
        expandTemplate(settings.template ?? DEFAULT_TEMPLATE, { letter: 'x', number });
      // The producer's guarantee sets this, and would rule out every value but `all`.
      const { 'enable.idempotence': _idempotence, ...withoutIdempotence } = settings.config;
      const input = {
        plan,
        producer: { process, label, isTransactional: settings.transactionalId !== null },
        settings: plan.setting === 'acks' ? { ...settings, config: withoutIdempotence } : settings,
        source: list ? { list, fileName: settings.list?.name || null } : { pattern },
      };
      const release = lab.savedRuns?.holdBackgroundSaves();
      try {
        return await lab.comparisons.run(input, control);
      } catch (error) {
        throw error instanceof TaskCancelledError
          ? labError('CANCELLED', labMessage('lab.cancelled'))
          : error;
      } finally {
        release?.();
      }
    },
  };
}
