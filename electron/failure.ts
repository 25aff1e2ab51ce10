import { app, dialog } from 'electron';
import { startFailure } from '#core/host/start-failure.ts';
import type { StartLabOptions } from '#core/host/start-lab.ts';
import { languageOf, wordsOf } from './text.ts';

/** Shows why the application cannot start and returns when the dialog is closed. */
export function showStartFailure(error: unknown, { data, port }: StartLabOptions = {}): void {
  const language = languageOf(app.getLocale());
  dialog.showErrorBox(wordsOf(language).cannotStart, startFailure(error, { data, port, language }));
}
