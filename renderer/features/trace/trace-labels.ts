import type { TraceNode, TransactionTraceView } from '#core/lab-api/views/trace-views.ts';
import type { GlyphName } from '../../drawings/glyphs/glyph-name.ts';
import type { Translator } from '../../i18n/use-text.svelte.ts';

/** Glyphs of trace nodes by message key. */
const GLYPHS: { readonly [key: string]: GlyphName } = {
  'process.started': 'running',
  'process.paused': 'paused',
  'process.running': 'running',
  'process.fenced': 'fenced',
  'process.ended': 'dead',
  'process.killed': 'dead',
  'requests.rejected': 'rejected',
  'requests.noResponse': 'waiting',
  'coordinator.rejected': 'rejected',
  'coordinator.offsets': 'open',
  'partition.wroteNonTransactional': 'plain',
  'partition.commitMarker': 'marker-commit',
  'partition.abortMarker': 'marker-abort',
  'partition.rejected': 'rejected',
  'partition.duplicate': 'duplicate',
  'partition.abortedIndex': 'aborted',
  'partition.noAbortedIndex': 'fails',
  'consumer.committedReceives': 'holds',
  'consumer.committedSkips': 'gap',
  'consumer.committedReceivesAborted': 'fails',
  'consumer.committedWaits': 'waiting',
  'consumer.uncommittedReceives': 'holds',
  'consumer.belowLogStart': 'gap',
  'consumer.aboveHighWatermark': 'waiting',
};

/**
 * Returns a node's glyph: by outcome for a write, by state for a coordinator record, and otherwise by message
 * key.
 */
export function getNodeGlyph(
  { description, tone }: TraceNode,
  outcome: TransactionTraceView['outcome'],
): GlyphName {
  if (description.key === 'partition.wrote') return outcome;
  if (description.key === 'coordinator.recorded') {
    const state = String(description.params['state'] ?? '');
    if (state.endsWith('Commit')) return 'committed';
    if (state.endsWith('Abort')) return 'aborted';
    return state === 'Ongoing' ? 'open' : 'notRun';
  }
  return GLYPHS[description.key] ?? (tone === 'rejected' ? 'rejected' : 'notRun');
}

/** Returns the localised description of a trace node. */
export function formatTraceNode({ description }: TraceNode, text: Translator): string {
  return text.t(`trace.${description.key}`, description.params);
}
