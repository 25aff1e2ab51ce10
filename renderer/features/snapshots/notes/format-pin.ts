import type { NotePin } from '#core/lab-api/views/story-views.ts';
import type { LabWindow } from '../../../app/lab-window.svelte.ts';
import { formatRelativeTime } from '../../../i18n/format-units.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';
import { formatHeadline } from '../../story/moments/format-moment.ts';

/** Returns a function that labels a pin: a record by its offset, and a position by the latest moment before it. */
export function createPinFormatter(
  { timeline, runStartMs }: LabWindow,
  t: Translator['t'],
): (pin: NotePin) => string {
  return (pin) => {
    if (!('seq' in pin))
      return t(pin.endSeq === undefined ? 'notes.pin.record' : 'notes.pin.replaced', {
        partition: `${pin.topic}-${pin.partition}`,
        offset: String(pin.offset),
      });
    if (pin.isStepLost) return t('replay.lostStep');
    const moment = timeline.moments.findLast(({ startSeq }) => startSeq <= pin.seq);
    if (moment === undefined) return t('notes.pin.start');
    return `${formatRelativeTime(moment.atMs, runStartMs)} ${formatHeadline(moment, t)}`;
  };
}
