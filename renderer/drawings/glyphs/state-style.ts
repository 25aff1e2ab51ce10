/** The colour and shape of a transaction coordinator state. */
export interface StateStyle {
  /** Colour token. */
  readonly colour: string;
  readonly shape: 'ring' | 'dashed' | 'outlined' | 'filled' | 'slashed' | 'dash' | 'dotted';
}

const STATE_STYLES: Readonly<Record<string, StateStyle>> = {
  Empty: { colour: 'text-3', shape: 'ring' },
  Ongoing: { colour: 'v-open', shape: 'dashed' },
  PrepareCommit: { colour: 'v-committed', shape: 'outlined' },
  CompleteCommit: { colour: 'v-committed', shape: 'filled' },
  PrepareAbort: { colour: 'v-aborted', shape: 'outlined' },
  CompleteAbort: { colour: 'v-aborted', shape: 'slashed' },
  PrepareEpochFence: { colour: 'v-rejected', shape: 'dotted' },
  Dead: { colour: 's-dead', shape: 'dash' },
};

const UNKNOWN: StateStyle = { colour: 'text-3', shape: 'dash' };

/** Returns the style for a Kafka transaction state name, or a neutral dash if the name is unknown. */
export function getStateStyle(state: string): StateStyle {
  return STATE_STYLES[state] ?? UNKNOWN;
}
