import type { Trial } from './trial.ts';

/** The harm that a piece of advice promises to prevent. */
export type Harm =
  | 'lost'
  | 'duplicate'
  | 'reordered'
  | 'aborted-read'
  | 'stall'
  | 'running-zombie'
  | 'fenced-peer'
  | 'no-effect';

/** One piece of advice and its fault. The check runs twice: with the advice it must find no harm, and without it `harm`. */
export interface AdviceCheck {
  readonly name: string;
  /** The lesson IDs and message keys that give the advice. */
  readonly covers: readonly string[];
  readonly harm: Harm;
  /** Set if the program has fixed topic names or IDs. Such checks run one at a time. */
  readonly hasFixedNames?: boolean;
  /** Injects the fault and returns the observed harm. Only the program may depend on `trial.isAdvised`, and not the judgement. */
  run(trial: Trial): Promise<Harm | 'none'>;
}

/** Compares an output with the values that it must hold once each, in any order. A loss takes precedence. */
export function findHarm(output: readonly string[], expected: readonly string[]): Harm | 'none' {
  if (expected.some((value) => !output.includes(value))) return 'lost';
  if (new Set(output).size < output.length) return 'duplicate';
  return output.length > expected.length ? 'aborted-read' : 'none';
}
