import { createContext } from 'svelte';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import type { OutputOf } from '#core/lab-api/contract.ts';
import { findBlockingTrial } from '#core/lab-api/trial-attempts.ts';
import type {
  ApplicationSettings,
  ResetCommand,
  SearchTarget,
  SearchView,
} from '#core/lab-api/verify-contract.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import type { Scene } from '#core/lab-api/views/story-views.ts';
import { BackgroundJob } from '../../app/connection/background-job.svelte.ts';
import { toLabFailure } from '../../app/connection/lab-session.svelte.ts';
import { LiveView, loadViews, SourceView } from '../../app/connection/live-view.svelte.ts';
import type { LabWindow } from '../../app/lab-window.svelte.ts';
import { FormStore } from './form-store.svelte.ts';

const POLL_INTERVAL_MS = 400;

/** The parts of a trial that its story does not draw. */
interface TrialDetails {
  readonly partitions: Scene;
  readonly output: OutputOf<'verify.output'>;
}

/** The form, the latest fault search and its selected trial. Create it during component initialisation. */
export class VerifyStore {
  readonly search: LiveView<SearchView | null>;
  readonly details: SourceView<TrialDetails | null>;
  readonly saving = new BackgroundJob();
  readonly form: FormStore;
  /** Whether the form is shown although there is a search. */
  isEditing = $state(false);
  isOpeningTrial = $state(false);
  startFailure: LabFailure | null = $state.raw(null);
  /** The search that starts if the user agrees to discard the results. */
  targetToConfirm: SearchTarget | null = $state.raw(null);
  /** The search that starts if the user allows its reset command. */
  resetToConfirm: { readonly target: SearchTarget; readonly reset: ResetCommand } | null = $state.raw(null);
  #chosenId: number | undefined = $state();
  /** Tail of the queue that opens one trial at a time. */
  #opening: Promise<unknown> = Promise.resolve();
  readonly #labWindow: LabWindow;

  constructor(labWindow: LabWindow) {
    const { session, source } = labWindow;
    this.#labWindow = labWindow;
    this.form = new FormStore(session);
    this.search = new LiveView(null, () => this.#readSearch(), POLL_INTERVAL_MS);
    this.search.changesSilently = true;
    this.details = new SourceView(source, null, (ref) => this.#readDetails(ref));
  }

  readonly isRunning = $derived.by(() => (this.search.value?.state ?? 'ended') !== 'ended');
  readonly trials = $derived.by(() => this.search.value?.report?.trialDetails ?? []);
  readonly violations = $derived.by(() => this.search.value?.report?.violations ?? []);

  /** The trial that the user chose, or else the one that explains the first violation or an inconclusive result. */
  readonly trial = $derived.by(() => {
    const isInconclusive = this.search.value?.report?.result === 'inconclusive';
    const obstacle = isInconclusive ? findBlockingTrial(this.trials) : undefined;
    const wanted = this.#chosenId ?? this.violations[0]?.trialIds[0] ?? obstacle?.id;
    return this.trials.find(({ id }) => id === wanted);
  });

  /** The violation that the selected trial is an instance of. */
  readonly violation = $derived(
    this.violations.find(({ trialIds }) => trialIds.some((id) => id === this.trial?.id)),
  );

  /** The name of the selected trial's log snapshot, once it is written. */
  readonly snapshot = $derived(this.trial?.snapshot ?? null);

  /** Whether the selected trial is the window's source. */
  get isTrialOpen(): boolean {
    return this.#sourceSnapshot === this.snapshot;
  }

  /** Restores the form and the selected trial after the page has reloaded. */
  async restore(): Promise<void> {
    void this.#labWindow.attempt(() => this.form.restore());
    if (this.#labWindow.source.openedId === undefined) return;
    await loadViews(this.search);
    this.#chosenId = this.trials.find(({ snapshot }) => snapshot === this.#sourceSnapshot)?.id;
  }

  /** Opens the Verify area with its form filled in. Other fields get their initial values. Nothing runs until the user starts it. */
  openForm(settings: Partial<ApplicationSettings>): void {
    this.form.fill(settings);
    this.isEditing = true;
    this.#labWindow.goTo('verify');
  }

  /** Starts a search. If it does not start, sets `resetToConfirm`, `targetToConfirm` or `startFailure`. */
  async start(target: SearchTarget, discardsResults = false): Promise<void> {
    const { session, source, settings } = this.#labWindow;
    this.startFailure = null;
    this.targetToConfirm = null;
    this.resetToConfirm = null;
    try {
      const reset = typeof target === 'object' ? (await session.call('verify.preview', target)).reset : null;
      if (reset !== null && !this.form.isAllowed(reset)) {
        this.resetToConfirm = { target, reset };
        return;
      }
      // The lab closes the trials of the search that it replaces.
      const isReplaced = discardsResults || !this.search.value?.hasUnsavedResults;
      if (isReplaced && this.#sourceSnapshot !== undefined) source.select(undefined);
      await this.form.save();
      await session.call('verify.start', { target, language: settings.language, discardsResults });
      await this.search.reload();
      this.#chosenId = undefined;
      this.isEditing = false;
    } catch (error) {
      const failure = toLabFailure(error);
      if (failure.code === 'UNSAVED_RESULTS') this.targetToConfirm = target;
      else this.startFailure = failure;
      // Another window may have started a search.
      this.search.invalidate();
    }
  }

  /** Allows the reset command that awaits confirmation, and starts its search. */
  async allowReset(): Promise<void> {
    if (this.resetToConfirm === null) return;
    const { target, reset } = this.resetToConfirm;
    this.form.allow(reset);
    await this.start(target);
  }

  selectTrial(id: number): void {
    this.#chosenId = id;
  }

  /** Makes the selected trial the window's source, and closes the others. */
  openTrial(): void {
    this.#opening = this.#opening.then(async () => {
      this.isOpeningTrial = true;
      await this.#labWindow.attempt(() => this.#open());
      this.isOpeningTrial = false;
    });
  }

  async #open(): Promise<void> {
    const { session, source } = this.#labWindow;
    const { snapshot } = this;
    if (snapshot === null || this.isTrialOpen) return;
    const id = await session.call('verify.open', { snapshot });
    await Promise.all([source.opened.reload(), this.search.reload()]);
    if (this.#labWindow.area !== 'verify') return;
    source.select(id);
    for (const other of this.search.value?.opened ?? [])
      if (other.source !== id) await source.close(other.source);
  }

  /** The name of the search's log snapshot that is the window's source, if any. */
  get #sourceSnapshot(): string | undefined {
    const { openedId } = this.#labWindow.source;
    return openedId && this.search.value?.opened.find(({ source }) => source === openedId)?.snapshot;
  }

  /** A running search has no events, so its description is outdated at once. */
  async #readSearch(): Promise<SearchView | null> {
    const search = await this.#labWindow.session.call('verify.describe', null);
    if (search !== null && search.state !== 'ended') this.search.invalidate();
    return search;
  }

  async #readDetails(ref: SourceRef): Promise<TrialDetails | null> {
    if (this.#sourceSnapshot === undefined) return null;
    const { session } = this.#labWindow;
    const story = await session.call('story.read', { source: ref.source });
    const topics = story?.steps[0]?.figure.panels[0]?.topics ?? [];
    const [partitions, output] = await Promise.all([
      session.call('story.scene', {
        ...ref,
        figure: { diagram: 'lanes', panels: [{ clientIds: [], topics: [...topics] }] },
      }),
      session.call('verify.output', ref),
    ]);
    return { partitions, output };
  }
}

/** Gets and sets the `VerifyStore` in the Svelte context. */
export const [useVerify, setVerify] = createContext<VerifyStore>();
