/** The input and the output of one run, whether they are in Kafka or outside it. */
import type { StoredRecord } from '#core/checks/stored-records.ts';
import type { RecordLocation } from '#core/lab-api/views/verify-views.ts';

/** The `topic` of the rows that `--read` prints. No Kafka topic can have this name. */
export const ROWS = '(read)';

/** An input that was written to a topic or passed to `--send`. */
export interface SubmittedInput {
  readonly id: string;
  readonly step: number;
  /**
   * - `accepted`: it is committed in its topic, or its command succeeded. It must cause output.
   * - `aborted`: its transaction aborts. It must cause no output.
   * - `indeterminate`: its command failed or is still running. As with Jepsen's `:info`, it may or may not take effect.
   */
  readonly outcome: 'accepted' | 'aborted' | 'indeterminate';
  /** Undefined if a command submitted it. */
  readonly record?: RecordLocation & { readonly key: Buffer | null; readonly value: Buffer | null };
}

/** A committed record or a row. The offset of a row is its line number, from 0. */
export type OutputRecord = Pick<
  StoredRecord,
  'topic' | 'partition' | 'offset' | 'key' | 'value' | 'isTombstone'
>;

/** Everything on which a verdict about a run depends. */
export interface Observation {
  readonly inputs: readonly SubmittedInput[];
  readonly output: readonly OutputRecord[];
  readonly deadLetters: readonly OutputRecord[];
}

/** Returns whether an output is a row that `--read` printed. */
export function isRow({ topic }: Pick<OutputRecord, 'topic'>): boolean {
  return topic === ROWS;
}
