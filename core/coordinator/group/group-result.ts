import type { ErrorName } from '#core/protocol/errors.ts';
import type { GroupRecord } from './group-records.ts';

/** The result of a group operation: records to append, a response and deferred effects. */
export interface GroupResult<A> {
  readonly records: readonly GroupRecord[];
  readonly response: A;
  /**
   * Effects, such as scheduling timeouts or completing requests, to run after the records are appended and replayed.
   */
  readonly afterAppend: readonly (() => void)[];
}

/** The error and Kafka error message of a rejected group request. Returned, not thrown. */
export class GroupError {
  readonly error: Exclude<ErrorName, 'NONE'>;
  readonly message: string | null;

  constructor(error: Exclude<ErrorName, 'NONE'>, message: string | null = null) {
    this.error = error;
    this.message = message;
  }
}

/** Accumulates the records and deferred effects of a group operation. */
export class GroupResultDraft {
  readonly records: GroupRecord[] = [];
  readonly #effects: (() => void)[] = [];

  add(...records: readonly GroupRecord[]): void {
    this.records.push(...records);
  }

  /** Defers `effect` until the records are appended. */
  afterAppend(effect: () => void): void {
    this.#effects.push(effect);
  }

  build<A>(response: A): GroupResult<A> {
    return { records: this.records, response, afterAppend: this.#effects };
  }
}

/** Creates a result with no records or effects. */
export function responseOnly<A>(response: A): GroupResult<A> {
  return { records: [], response, afterAppend: [] };
}
