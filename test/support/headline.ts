import type { MomentName, NarrationValues } from '#core/lab-api/views/moment-views.ts';
import { formatHeadline } from '../../renderer/features/story/moments/format-moment.ts';
import { createTranslator } from '../../renderer/i18n/messages.svelte.ts';

const { t } = createTranslator(() => 'en');

/**
 * Returns the English headline of a moment, by default about producer A. A test expects a moment this way, so that only the transcripts
 * and the models have its wording.
 */
export function toHeadline(name: MomentName, values: NarrationValues = {}): string {
  return formatHeadline({ name, values: { client: 'A', role: 'producer', ...values } }, t);
}
