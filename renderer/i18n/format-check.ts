import { verbatim } from '#core/base/message.ts';
import { isStartUpEffect } from '#core/inspect/views/startup-messages.ts';
import type { SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import { formatDecodeError } from './format-decode-error.ts';
import type { Translator } from './use-text.svelte.ts';

type Params = SnapshotCheck['params'];

/** Localises the result of a snapshot archive check. Archives store their reasons in English. */
export function formatSnapshotCheck(
  { check, params: english, messages = {} }: Omit<SnapshotCheck, 'outcome'>,
  text: Translator,
): string {
  const params = { ...english };
  for (const [name, message] of Object.entries(messages)) params[name] = text.format(message);
  return text.t(`snapshots.check.${check}`, check === 'damage' ? localiseCorruption(params, text) : params);
}

function localiseCorruption(
  { file = '', position = 0, expected = '', found = '', clean, unclean }: Params,
  text: Translator,
): Params {
  const isInSegment = expected !== '';
  const description = formatDecodeError(
    {
      expected: isInSegment ? verbatim(String(expected)) : null,
      found: verbatim(String(found)),
    },
    text,
  );
  const reason = isInSegment
    ? `${text.t('corruption.block', { byte: position })}: ${description}`
    : description;
  return { file, reason, starts: formatStartupEffects(clean, unclean, text) };
}

function formatStartupEffects(clean: unknown, unclean: unknown, text: Translator): string {
  if (!isStartUpEffect(clean) || !isStartUpEffect(unclean)) return '';
  const [cleanEffect, uncleanEffect] = [
    text.t(`corruption.effect.${clean}`),
    text.t(`corruption.effect.${unclean}`),
  ];
  return cleanEffect === uncleanEffect
    ? text.t('corruption.bothStarts', { effect: cleanEffect })
    : text.t('corruption.twoStarts', { clean: cleanEffect, unclean: uncleanEffect });
}
