/** Key-value rows shared by several inspector panels. */

import type { MarkerCause } from '#core/inspect/views/log-views.ts';
import type { FencingView } from '#core/lab-api/views/client-views.ts';
import { formatFencing } from '../../drawings/fencing-label.ts';
import { formatRelativeTime } from '../../i18n/format-units.ts';
import type { Translator } from '../../i18n/use-text.svelte.ts';
import { createMonoRow, type KeyValueRow } from '../../ui/key-value-row.ts';

/** Returns the row for a producer ID and epoch. */
export function createProducerRow(producerId: number, epoch: number, text: Translator): KeyValueRow {
  const value = text.t('inspector.pidEpoch', { pid: producerId, epoch });
  return createMonoRow(text.t('inspector.producer'), value);
}

/** Returns the row for a timestamp, relative to the start of the run. */
export function createTimeRow(atMs: number, runStartMs: number, text: Translator): KeyValueRow {
  const value = atMs < 0 ? text.t('ui.notKnown') : formatRelativeTime(atMs, runStartMs);
  return createMonoRow(text.t('inspector.time'), value);
}

/** Returns the row that shows why a transaction marker was written. */
export function createMarkerCauseRow(
  cause: MarkerCause | null,
  text: Translator,
  fencing?: FencingView,
): KeyValueRow {
  const fencingLabel =
    cause === 'fence' && fencing !== undefined ? formatFencing(text.t, fencing) : undefined;
  return {
    label: text.t('markerCause.label'),
    value: fencingLabel ?? text.t(`markerCause.${cause ?? 'unknown'}`),
  };
}
