import type { GlyphName } from './glyph-name.ts';

/** The colour and shape of a transaction coordinator state. */
export interface StateStyle {
  /** Colour token. */
  readonly colour: string;
  readonly shape: 'ring' | 'dashed' | 'outlined' | 'filled' | 'slashed' | 'dash' | 'dotted';
}

const STATE_STYLES: Readonly<Record<string, StateStyle>> = {
  Empty: { colour: 'text-3', shape: 'ring' },
  Ongoing: { colour: 'status-open', shape: 'dashed' },
  PrepareCommit: { colour: 'status-committed', shape: 'outlined' },
  CompleteCommit: { colour: 'status-committed', shape: 'filled' },
  PrepareAbort: { colour: 'status-aborted', shape: 'outlined' },
  CompleteAbort: { colour: 'status-aborted', shape: 'slashed' },
  PrepareEpochFence: { colour: 'status-rejected', shape: 'dotted' },
  Dead: { colour: 'process-dead', shape: 'dash' },
};

const UNKNOWN: StateStyle = { colour: 'text-3', shape: 'dash' };

/** Returns the style for a Kafka transaction state name, or a neutral dash if the name is unknown. */
export function getStateStyle(state: string): StateStyle {
  return STATE_STYLES[state] ?? UNKNOWN;
}

/** Returns the status glyph for a transaction coordinator state. */
export function getStateGlyph(state: string): GlyphName {
  if (state === 'Ongoing') return 'open';
  if (state === 'PrepareCommit' || state === 'CompleteCommit') return 'committed';
  if (state === 'PrepareAbort' || state === 'CompleteAbort') return 'aborted';
  return state === 'PrepareEpochFence' ? 'fenced' : 'notRun';
}
