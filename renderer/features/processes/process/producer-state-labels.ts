/** Labels for a producer's state, as reported by the client or the coordinator. */

import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import type { GlyphName } from '../../../drawings/glyphs/glyph-name.ts';
import type { Translate } from '../../../i18n/use-text.svelte.ts';

/** Compares a producer's ID and epoch with the coordinator's. A process that is dead or still starting holds no epoch. */
export function compareEpoch({
  state,
  clientState: client,
  coordinatorState: coordinator,
}: ProcessView): 'current' | 'stale' | 'unknown' {
  if (state === 'dead' || state === 'starting' || client === null || coordinator === null) return 'unknown';
  return client.epoch === coordinator.epoch && client.producerId === coordinator.producerId
    ? 'current'
    : 'stale';
}

/** Returns whether a producer runs with an old epoch, unless only a transaction timeout has raised the epoch. */
export function isZombie(process: ProcessView): boolean {
  const { state, fencing, clientState, coordinatorState } = process;
  const epochLag = (coordinatorState?.epoch ?? 0) - (clientState?.epoch ?? 0);
  const isTimedOut = fencing?.cause === 'timeout' && epochLag === 1;
  return state === 'running' && compareEpoch(process) === 'stale' && !isTimedOut;
}

/** Returns the glyph and label of the outcome of a producer's own latest transaction, or undefined if none is known. */
export function describeOutcome(
  { openTransaction, coordinatorState }: ProcessView,
  t: Translate,
): { readonly glyph: GlyphName; readonly label: string } | undefined {
  if (openTransaction !== null) return { glyph: 'open', label: t('process.transactionOpen') };
  const marker = coordinatorState?.lastMarker;
  if (!marker) return undefined;
  const glyph = marker.type === 'COMMIT' ? 'committed' : 'aborted';
  return { glyph, label: t(`process.outcome.${glyph}`) };
}

const FENCING_EXCEPTIONS = ['ProducerFencedException', 'InvalidProducerEpochException'];

/** Returns the glyph and label of a process's state. A fatal error is shown as fencing only if another instance caused it. */
export function describeProcessState(
  { state, fatalException, fencing, osPid }: Pick<ProcessView, 'state'> & Partial<ProcessView>,
  t: Translate,
): { readonly glyph: GlyphName; readonly label: string } {
  if (state === 'dead' && osPid === null) return { glyph: 'notStarted', label: t('process.stopped') };
  return fatalException === undefined ||
    (FENCING_EXCEPTIONS.includes(fatalException) && fencing?.cause !== 'timeout')
    ? { glyph: state, label: t(`glyph.${state}`) }
    : { glyph: 'fails', label: t('process.fatalError') };
}
