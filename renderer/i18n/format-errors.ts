import { verbatim } from '#core/base/message.ts';
import type { DecodeFailureView } from '#core/inspect/views/byte-views.ts';
import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
import { isStartUpEffect } from '#core/inspect/views/startup-messages.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import type { SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import { findErrorName, getErrorDescription } from '#core/protocol/errors.ts';
import type { Translator } from './use-text.svelte.ts';

/** Returns a failure's localised message as `title` and its hint as `text`. */
export function formatFailure(
  { localizable }: Pick<LabFailure, 'localizable'>,
  text: Translator,
): { readonly title: string; readonly text: string | undefined } {
  return {
    title: text.format(localizable.message),
    text: localizable.hint === null ? undefined : text.format(localizable.hint),
  };
}

/** Returns a failure's message and hint as consecutive sentences. A message that ends with its cause may lack a full stop. */
export function formatFailureLine(failure: Pick<LabFailure, 'localizable'>, text: Translator): string {
  const { title, text: hint } = formatFailure(failure, text);
  return hint === undefined ? title : `${title.replace(/(?<![.?!])$/, '.')} ${hint}`;
}

/** Returns the localised description of a Kafka error code, or undefined for `NONE` and unknown codes. */
export function formatErrorCode(code: number, text: Translator): string | undefined {
  const name = findErrorName(code);
  return name === undefined || name === 'NONE' ? undefined : text.format(getErrorDescription(name));
}

/** Describes the expected and actual data at the position where decoding stopped. */
export function formatDecodeError(
  { expected, found }: Pick<DecodeFailureView, 'expected' | 'found'>,
  text: Translator,
): string {
  if (expected === null) return text.format(found);
  return text.t('corruption.expected', { expected: text.format(expected), found: text.format(found) });
}

/** Describes the kind of a corruption. `corruptions` lists all those in the same partition. */
export function formatCorruptionKind(
  corruption: CorruptionView,
  corruptions: readonly CorruptionView[],
  text: Translator,
): string {
  if (corruption.kind !== 'side-file') return text.t(`corruption.kind.${corruption.kind}`);
  const isInSameSegment = ({ kind, segment }: CorruptionView) =>
    kind !== 'side-file' && segment === corruption.segment;
  if (corruptions.some(isInSameSegment)) return text.t('corruption.logAlsoCorrupt');
  // If the auxiliary file points past the end of the segment, either file could be corrupt, so use a separate message.
  if (corruption.messages.found.key === 'lab.side.pastLog') return text.t('corruption.pastLog');
  return text.t('corruption.kind.side-file');
}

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
    ? `${text.t('segments.corruptFrom', { byte: position })}: ${description}`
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

/** Returns the `ErrorBlock` props that show a failure's message and hint below another title. */
export function formatFailureDetails(failure: LabFailure, text: Translator) {
  const { title, text: hint } = formatFailure(failure, text);
  return { errorDetail: title, text: hint };
}
