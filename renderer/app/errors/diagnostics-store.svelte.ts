import { createErrorReport, DIAGNOSTICS_FILE_NAME } from '#core/lab-api/diagnostics.ts';
import { saveAs } from '../../ui/save-as.ts';
import { desktop } from '../connection/desktop.ts';
import type { LabSession } from '../connection/lab-session.svelte.ts';

/** Holds the page's latest uncaught error and saves diagnostics. It remains available if `App` fails to render. */
export class DiagnosticsStore {
  /** The connection that provides the versions and events in browser mode. */
  session: LabSession | undefined;
  /** Whether there is an error that the user has not dismissed. */
  hasNewError = $state(false);
  #report: string | null = null;
  #containedError: unknown;

  constructor() {
    window.addEventListener('error', ({ error }) => {
      // Events without an error are warnings, such as a delayed ResizeObserver notification.
      if (error != null) this.#record(error);
    });
    window.addEventListener('unhandledrejection', ({ reason }) => this.#record(reason));
  }

  /** Marks an error as shown by its panel. It is still recorded for the diagnostics file. */
  markContained(error: unknown): void {
    this.#containedError = error;
  }

  /** Saves a diagnostics file. If a browser cannot reach the lab, the file has only the page's error. */
  async save(): Promise<void> {
    const error = this.#report;
    if (desktop !== undefined) return desktop.saveDiagnostics(error);
    const contents = await this.session?.call('app.diagnostics', { error }).catch(() => undefined);
    saveAs(new Blob([contents ?? `The lab is not connected.\n\n${error ?? ''}`]), DIAGNOSTICS_FILE_NAME);
  }

  #record(error: unknown): void {
    const report = createErrorReport(error);
    if (report === this.#report) return;
    this.#report = report;
    if (error === this.#containedError) return;
    // The error may be reported during rendering, when state must not change.
    queueMicrotask(() => (this.hasNewError = true));
  }
}
