/** Notifies the user when the page or the lab takes more than 30 s to start. */
import { app, dialog } from 'electron';
import type { LogRecoveryEvent } from '#core/host/start-lab.ts';
import { getLabels, resolveLanguage } from './labels.ts';
import { exitAfterDialog } from './launcher.ts';

const STARTUP_TIMEOUT_MS = 30_000;

/** Waits for the page to load. Rejects with a localised error on timeout. */
export async function waitForPageLoad(loaded: Promise<void>): Promise<void> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const timeout = new Promise<never>((_resolve, reject) => {
    timer = setTimeout(
      () => reject(new Error(getLabels(resolveLanguage(app.getLocale())).pageLate)),
      STARTUP_TIMEOUT_MS,
    );
  });
  try {
    await Promise.race([loaded, timeout]);
  } finally {
    clearTimeout(timer);
  }
}

/** Shows a progress dialog while the lab is slow to start. */
export class StartupMonitor {
  readonly #dataDirectory: string;
  readonly #dialogController = new AbortController();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #recovering: LogRecoveryEvent | undefined;

  constructor(data: string) {
    this.#dataDirectory = data;
  }

  /** Records the latest progress of log recovery. */
  setProgress(recovering: LogRecoveryEvent): void {
    this.#recovering = recovering;
  }

  /**
   * Waits for `starting`. After each timeout, for example during a long log recovery, shows the progress and lets the
   * user keep waiting or quit.
   */
  async waitFor<T>(starting: Promise<T>): Promise<T> {
    this.#timer = setTimeout(() => void this.#showDialog(), STARTUP_TIMEOUT_MS);
    try {
      return await starting;
    } finally {
      clearTimeout(this.#timer);
      this.#dialogController.abort();
    }
  }

  async #showDialog(): Promise<void> {
    const labels = getLabels(resolveLanguage(app.getLocale()));
    const { signal } = this.#dialogController;
    const detail = [
      labels.labLateDetail,
      this.#formatProgress(labels.labRecovering),
      this.#dataDirectory,
    ].filter(Boolean);
    const { response } = await dialog.showMessageBox({
      type: 'question',
      message: labels.labLate,
      detail: detail.join('\n\n'),
      buttons: [labels.wait, labels.quit],
      defaultId: 0,
      cancelId: 0,
      signal,
    });
    if (signal.aborted) return;
    if (response === 1) exitAfterDialog(1);
    else this.#timer = setTimeout(() => void this.#showDialog(), STARTUP_TIMEOUT_MS);
  }

  #formatProgress(template: string): string | undefined {
    if (this.#recovering === undefined) return undefined;
    const { topic, partition, number, count, doneBytes, totalBytes } = this.#recovering;
    return template
      .replace('{partition}', () => `${topic}-${partition}`)
      .replace('{number}', String(number))
      .replace('{count}', String(count))
      .replace('{percent}', String(Math.floor((100 * doneBytes) / totalBytes)));
  }
}
