import type { LabWindow } from '../../../app/lab-window.svelte.ts';
import { formatRelativeTime } from '../../../i18n/format-units.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';
import { listMoments } from '../../timeline/moments.ts';
import { formatMoment } from '../../timeline/timeline-labels.ts';
import type { NotePin } from './note-pin.ts';

/** Returns a function that labels a pin: a record by its offset, and a position by the latest moment before it. */
export function createPinFormatter(
  { timeline, runStartMs }: LabWindow,
  t: Translator['t'],
): (pin: NotePin) => string {
  const moments = listMoments(timeline.items);
  return (pin) => {
    if (!('seq' in pin))
      return t('notes.pin.record', {
        partition: `${pin.topic}-${pin.partition}`,
        offset: String(pin.offset),
      });
    const item = moments.findLast((moment) => moment.item.seq <= pin.seq)?.item;
    if (item === undefined) return t('notes.pin.start');
    return `${formatRelativeTime(item.atMs, runStartMs)} ${formatMoment(item, t)}`;
  };
}
