import { createContext } from 'svelte';
import {
  COMPARE_PARTITIONS_MAX,
  COMPARE_PRESETS,
  COMPARE_RATE_MAX,
  COMPARE_VALUES_MAX,
  type ComparePlan,
  type CompareView,
  DEFAULT_VALUE,
} from '#core/lab-api/compare/compare-contract.ts';
import { BackgroundJob } from '../../../app/connection/background-job.svelte.ts';
import { LiveView } from '../../../app/connection/live-view.svelte.ts';
import type { LabWindow } from '../../../app/lab-window.svelte.ts';
import { parseInteger } from '../parse-fields.ts';
import type { SandboxStore } from '../sandbox-store.svelte.ts';

/** A plan with its numbers as typed. An empty `rate` means as fast as possible. */
type CompareForm = Pick<ComparePlan, 'setting' | 'values'> & Readonly<Record<'partitions' | 'rate', string>>;

const INITIAL_PLAN: ComparePlan = {
  setting: 'compression.type',
  values: COMPARE_PRESETS.get('compression.type')?.values ?? [],
  partitions: 3,
  rate: 0,
};

/** The Compare tab's form and run, which are kept while another tab or area is shown. The lab keeps the result. */
export class CompareStore {
  readonly job = new BackgroundJob();
  readonly latest: LiveView<CompareView | null>;
  /** The index of the column that the user chose for the bars. */
  drawn: number | undefined = $state();
  /** Whether a file is on its way to the editor. A run would still send the earlier records. */
  isOpening = $state(false);
  #edited: CompareForm | undefined = $state.raw();
  readonly #labWindow: LabWindow;
  readonly #sandbox: SandboxStore;

  constructor(labWindow: LabWindow, sandbox: SandboxStore) {
    this.#labWindow = labWindow;
    this.#sandbox = sandbox;
    this.latest = new LiveView(null, () => labWindow.session.call('compare.latest', null));
  }

  /** The selected producer, or the newest one if another kind of client is selected. */
  get producer() {
    const candidates = [...this.#labWindow.labStore.sandboxProcesses, this.#sandbox.process];
    return candidates.findLast((process) => process?.role === 'producer');
  }

  /** After a reload, the form starts with the plan of the result. */
  get form(): CompareForm {
    if (this.#edited) return this.#edited;
    const plan = this.latest.value?.plan ?? INITIAL_PLAN;
    return { ...plan, partitions: String(plan.partitions), rate: String(plan.rate || '') };
  }

  /** The form's plan, or its first invalid field with that field's maximum. */
  get plan(): ComparePlan | { readonly invalid: keyof Omit<CompareForm, 'setting'>; readonly max: number } {
    const { setting, values } = this.form;
    const partitions = parseInteger(this.form.partitions, 1, COMPARE_PARTITIONS_MAX);
    const rate = parseInteger(this.form.rate.trim() || '0', 0, COMPARE_RATE_MAX);
    if (values.length < 2 || values.length > COMPARE_VALUES_MAX)
      return { invalid: 'values', max: COMPARE_VALUES_MAX };
    if (partitions === null) return { invalid: 'partitions', max: COMPARE_PARTITIONS_MAX };
    return rate === null ? { invalid: 'rate', max: COMPARE_RATE_MAX } : { setting, values, partitions, rate };
  }

  edit(changes: Partial<CompareForm>): void {
    this.#edited = { ...this.form, ...changes };
    this.job.clearResult();
  }

  /** Chooses a setting with its preset's values and pace. Any other starts with its default and the producer's own value. */
  chooseSetting(setting: string): void {
    const own = this.producer?.settings.config[setting];
    const preset = COMPARE_PRESETS.get(setting);
    if (preset) this.edit({ setting, values: preset.values, rate: String(preset.rate || '') });
    else this.edit({ setting, values: [DEFAULT_VALUE, ...(own ? [own] : [])] });
  }

  /** Shows the tab in the present, with the given parts of a plan. */
  open({ setting, values, rate }: Partial<ComparePlan> = {}): void {
    if (setting) {
      this.chooseSetting(setting);
      this.edit({ values: values ?? this.form.values, rate: rate ? String(rate) : this.form.rate });
    }
    this.#sandbox.tab = 'compare';
    this.#labWindow.goTo('sandbox');
    void this.#labWindow.cursor.moveTo(null);
  }

  /** Opens the editor of the producer's list, with a file's records if one is given. Adds a producer if there is none. */
  async editList(file?: File): Promise<void> {
    if (this.isOpening) return;
    this.isOpening = true;
    await this.#labWindow.attempt(async () => {
      if (!this.producer) await this.#sandbox.addProducer('idempotent');
      if (!this.producer) return;
      await this.#sandbox.editRecords(this.producer.id, 'list');
      if (file) await this.#sandbox.recordsEditor?.openFile(file);
    });
    this.isOpening = false;
  }

  /** Runs the form's plan. A failure or cancellation is left in `job`, and the earlier result stays. */
  async run(): Promise<void> {
    const { plan, producer } = this;
    if ('invalid' in plan || !producer) return;
    await this.job.run(async (control) => {
      await this.#sandbox.saveRecords(producer.id);
      // The editor would cover the result.
      this.#sandbox.closeRecords();
      const input = { ...plan, process: producer.id };
      const value = await this.#labWindow.session.call('compare.run', input, control);
      this.latest.replace({ status: 'fulfilled', value });
      this.drawn = undefined;
    });
  }
}

/** Gets and sets the `CompareStore` in the Svelte context. */
export const [useCompare, setCompare] = createContext<CompareStore>();
