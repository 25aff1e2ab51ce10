/** Labels for a producer's state, as reported by the client or the coordinator. */

import type { ProcessView, ProducerStatusView } from '#core/lab-api/views/lab-views.ts';
import type { GlyphName } from '../../../drawings/glyphs/glyph-name.ts';
import type { Translate } from '../../../i18n/use-text.svelte.ts';

/** Client and coordinator states in which a transaction is open. */
const OPEN_STATES: ReadonlySet<string> = new Set(['IN_TRANSACTION', 'Ongoing']);
/** Client and coordinator states with no transaction in progress and no error. */
const IDLE_STATES: ReadonlySet<string> = new Set([
  'UNINITIALIZED',
  'READY',
  'Empty',
  'CompleteCommit',
  'CompleteAbort',
]);

/** Returns `transaction open`, `COMMIT, offset 10` or `no transaction`, or the raw name of any other state. */
export function formatProducerState(producerState: ProducerStatusView, t: Translate): string {
  if (OPEN_STATES.has(producerState.transaction)) return t('process.transactionOpen');
  if (!IDLE_STATES.has(producerState.transaction)) return producerState.transaction;
  const marker = producerState.lastMarker;
  if (marker === null) return t('process.noTransaction');
  return t(marker.type === 'COMMIT' ? 'process.committedAt' : 'process.abortedAt', {
    offset: marker.offset,
  });
}

/** Returns whether the client's producer ID or epoch differs from the coordinator's. */
export function hasEpochMismatch(
  client: ProducerStatusView | null,
  coordinator: ProducerStatusView | null,
): boolean {
  if (client === null || coordinator === null) return false;
  return client.epoch !== coordinator.epoch || client.producerId !== coordinator.producerId;
}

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
  { state, fatalException, fencing }: Pick<ProcessView, 'state' | 'fatalException' | 'fencing'>,
  t: Translate,
): { readonly glyph: GlyphName; readonly label: string } {
  return fatalException === undefined ||
    (FENCING_EXCEPTIONS.includes(fatalException) && fencing?.cause !== 'timeout')
    ? { glyph: state, label: t(`glyph.${state}`) }
    : { glyph: 'fails', label: t('process.fatalError') };
}
