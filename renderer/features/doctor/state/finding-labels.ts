import { diagnosisMessage } from '#core/lab-api/diagnosis-messages.ts';
import type { FindingCode } from '#core/lab-api/views/diagnosis-views.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';

/** Returns the titles of checks or findings as a list without repetitions. */
export function formatTitles(codes: readonly FindingCode[], text: Translator): string {
  return [...new Set(codes)]
    .map((code) => text.format(diagnosisMessage(`diagnosis.title.${code}`)))
    .join(', ');
}
