/** Input schemas shared by several calls. */

import {
  boolean,
  integer,
  maxLength,
  maxValue,
  minLength,
  minValue,
  number,
  optional,
  pipe,
  regex,
  string,
} from 'valibot';
import { TOPIC_NAME } from '#core/base/topic-partition.ts';

/** The largest offset, position or timestamp that a call accepts. */
export const OFFSET_MAX = Number.MAX_SAFE_INTEGER;

/** Returns a schema for an integer from `min` to `max`, inclusive. */
export const integerBetween = (min: number, max: number) =>
  pipe(number(), integer(), minValue(min), maxValue(max));
/** The characters and length allowed by Kafka's `Topic.validate`. */
export const topic = pipe(string(), regex(TOPIC_NAME, 'is not a legal topic name'));
export const partitionNumber = integerBetween(0, 2 ** 31 - 1);
export const transactionalId = pipe(string(), minLength(1), maxLength(32_767));

/** The ID of an opened directory, file or log snapshot (`o1`), or of the temporary cluster of a lesson (`l1`) or a scenario (`r1`). */
export const sourceId = pipe(string(), regex(/^[lor][1-9][0-9]{0,9}$/, 'is not a source ID'));
/** A source as it is now. Defaults to the lab's cluster. */
export const presentSourceRef = { source: optional(sourceId) };
/** A source as it was after its event with the sequence number `at`, or as it is now if `at` is omitted. */
export const sourceRef = { ...presentSourceRef, at: optional(integerBetween(0, OFFSET_MAX)) };

/** The source and position that a call reads. */
export type SourceRef = { readonly source?: string | undefined; readonly at?: number | undefined };

/** The input of a call that restarts the lab. If the run cannot be saved first, the call fails with NOT_SAVED unless `discardsRun` is set. */
export const restartOptions = { discardsRun: optional(boolean()) };
