import {
  type ApplicationSettings,
  DEFAULT_APPLICATION,
  type ResetCommand,
} from '#core/lab-api/verify-contract.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';

/** Each save rewrites a file, so it waits for a pause in typing. */
const SAVE_DELAY_MS = 300;

/** The values of the Verify form, which the lab remembers across restarts. Create it during component initialisation. */
export class FormStore {
  values: ApplicationSettings = $state({ ...DEFAULT_APPLICATION });
  #allowedReset: ResetCommand | null = null;
  /** The values that the lab has, as JSON. */
  #savedJson = JSON.stringify(DEFAULT_APPLICATION);
  readonly #session: LabSession;

  constructor(session: LabSession) {
    this.#session = session;
    $effect(() => {
      if (!this.#isChanged || !session.isOpen) return;
      const timer = setTimeout(() => this.save(), SAVE_DELAY_MS);
      return () => clearTimeout(timer);
    });
  }

  get #isChanged(): boolean {
    return JSON.stringify(this.values) !== this.#savedJson;
  }

  /** Loads the remembered form, unless the user has already changed this one. */
  async restore(): Promise<void> {
    const saved = await this.#session.call('verify.readForm', null);
    if (saved === null) return;
    this.#allowedReset ??= saved.allowedReset;
    if (this.#isChanged) return;
    this.values = saved.application;
    this.#savedJson = JSON.stringify(saved.application);
  }

  /** Stores the form. A failure is ignored: the values stay on screen, and the next change tries again. */
  async save(): Promise<void> {
    const application = { ...this.values };
    await this.#session.call('verify.saveForm', { application, allowedReset: this.#allowedReset }).then(
      () => {
        this.#savedJson = JSON.stringify(application);
      },
      () => undefined,
    );
  }

  /** Replaces all values. Those that are not given get their initial ones. */
  fill(settings: Partial<ApplicationSettings>): void {
    this.values = { ...DEFAULT_APPLICATION, ...settings };
  }

  /** Returns whether this is the latest reset command that the user allowed, in the same folder. */
  isAllowed({ command, directory }: ResetCommand): boolean {
    return this.#allowedReset?.command === command && this.#allowedReset.directory === directory;
  }

  allow(reset: ResetCommand): void {
    this.#allowedReset = reset;
  }
}
