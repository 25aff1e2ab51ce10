import { app, dialog } from 'electron';
import { formatStartFailure } from '#core/host/start-failure.ts';
import type { StartLabOptions } from '#core/host/start-lab.ts';
import { getLabels, resolveLanguage } from './labels.ts';

/** Shows why the application cannot start and returns when the dialog is closed. */
export function showStartFailure(error: unknown, { data, port }: StartLabOptions = {}): void {
  const language = resolveLanguage(app.getLocale());
  dialog.showErrorBox(getLabels(language).cannotStart, formatStartFailure(error, { data, port, language }));
}
