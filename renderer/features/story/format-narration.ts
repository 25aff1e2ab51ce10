import type { Narration } from '#core/lab-api/views/story-views.ts';
import type { Translator } from '../../i18n/use-text.svelte.ts';
import { formatCondition, formatMoment } from './moments/format-moment.ts';

/** The text of a step, to be shown as plain text. */
export interface NarrationText {
  readonly headline: string;
  readonly body: string;
}

/** Returns a step's headline and explanation in the translator's language. */
export function formatNarration(
  narration: Narration,
  { t, language }: Pick<Translator, 't' | 'language'>,
): NarrationText {
  if (narration.kind === 'text') return narration[language];
  if (narration.kind === 'moment') {
    const { headline, detail } = formatMoment(narration, t);
    const condition = narration.condition ? ` ${formatCondition(narration.condition, t)}` : '';
    return { headline, body: detail.map(({ text }) => text).join('') + condition };
  }
  const { situation, sentences, values } = narration;
  return {
    headline: t(`demo.headline.${situation}`, values),
    body: sentences.map((sentence) => t(`demo.sentence.${sentence}`, values)).join(' '),
  };
}
