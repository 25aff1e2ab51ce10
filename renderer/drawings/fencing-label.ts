import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { FencingView } from '#core/lab-api/views/client-views.ts';
import type { Translate } from '../i18n/use-text.svelte.ts';

/** Returns a phrase such as `pay-new fenced pay-old`. A timeout is not described as fencing. */
export function formatFencing(t: Translate, { cause, fenced, by }: FencingView): string {
  const params = {
    fenced: toProcessLabel(fenced),
    by: toProcessLabel(by) ?? t('epochHistory.unknownClient'),
  };
  return t(by === fenced ? 'fencing.sameName' : `fencing.${cause}`, params);
}
