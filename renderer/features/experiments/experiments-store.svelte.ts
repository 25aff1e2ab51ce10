import { createContext } from 'svelte';
import type {
  ExperimentName,
  ExperimentResultView,
  ExperimentsView,
} from '#core/lab-api/views/experiment-views.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import { LiveView } from '../../app/connection/live-view.svelte.ts';

/** Holds the experiment results for this machine and the progress of the running experiment. */
export class ExperimentsStore {
  readonly live: LiveView<ExperimentsView | null>;
  /** The experiment that is shown, or the key tester. */
  shown: ExperimentName | 'keys' = $state('acks');
  readonly #session: LabSession;

  constructor(session: LabSession) {
    this.#session = session;
    this.live = new LiveView<ExperimentsView | null>(
      null,
      async () => (await session.call('experiments.describe', null)).value,
    );
  }

  findResult(experiment: ExperimentName): ExperimentResultView | null {
    return this.live.value?.results.find((result) => result.experiment === experiment) ?? null;
  }

  async run(experiment: ExperimentName): Promise<void> {
    await this.#session.call('experiments.run', { experiment });
    await this.live.reload();
  }

  async cancel(): Promise<void> {
    await this.#session.call('experiments.cancel', null);
    await this.live.reload();
  }
}

/** Gets and sets the `ExperimentsStore` in the Svelte context. */
export const [useExperiments, setExperiments] = createContext<ExperimentsStore>();
