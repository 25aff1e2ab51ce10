import type { Narration } from '#core/lab-api/views/story-views.ts';
import { formatErrorLabel } from '../../drawings/error-labels.ts';
import type { Translator } from '../../i18n/use-text.svelte.ts';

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
  const { values } = narration;
  if (narration.kind === 'demo')
    return {
      headline: t(`demo.headline.${narration.situation}`, values),
      body: narration.sentences.map((sentence) => t(`demo.sentence.${sentence}`, values)).join(' '),
    };
  const { errorCode } = values;
  const params = {
    ...values,
    subject: t('story.subject', values),
    ...(typeof errorCode === 'number' && { error: formatErrorLabel(errorCode) }),
  };
  const { name } = narration;
  switch (name) {
    case 'process':
    case 'fault':
    case 'broker':
    case 'leader':
    case 'rebalance':
    case 'routine':
      return { headline: t(`story.${name}`, params), body: t(`story.${name}.detail`, params) };
    // The sandbox's own explanations of these refer to its controls or its notes.
    case 'zombie':
    case 'endedBlocked':
    case 'rejected':
    case 'reprocessing':
    case 'overtaken':
    case 'lostInFailover':
      return { headline: t(`status.${name}`, params), body: t(`story.${name}.detail`, params) };
    default:
      return { headline: t(`status.${name}`, params), body: t(`status.${name}.detail`, params) };
  }
}
