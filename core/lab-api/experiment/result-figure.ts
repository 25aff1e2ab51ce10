/** The drawing of a run's result, or of two. It is plain data that outlives its lab, and can come from a file. */
import * as v from 'valibot';
import {
  flag,
  integer,
  list,
  metadata,
  name,
  nullable,
  oneOf,
  optional,
  struct,
  textOf,
} from '#core/events/event-fields.ts';
import { integerBetween, OFFSET_MAX } from '../common-schemas.ts';

/** The limits of one panel, and of one of its rows. `label` is in UTF-16 code units. */
export const RESULT_LIMITS = { producers: 100, rows: 6, cells: 30, label: 1000 };

/**
 * The finding about one cell.
 * - `again`: an earlier cell of the log, or of this group, has the same record.
 * - `late`: it follows a record that its producer sent later, or it is the marker of a late EndTxn.
 * - `split`: its key is also in another partition.
 * - `waiting`: an open transaction or replication keeps it from consumers.
 */
const CELL_MARKS = ['again', 'late', 'split', 'waiting', 'lost', 'notStored', 'notReceived'] as const;

const count = metadata(integerBetween(0, OFFSET_MAX));
const sentence = v.pipe(v.string(), v.maxLength(4000));
const text = metadata(v.object({ en: sentence, ko: sentence }));

/** The schema of `ResultProducer`. */
export const RESULT_PRODUCER = struct({
  /** Its letter. */
  id: name,
  transactionalId: nullable(name),
  epoch: nullable(integer),
  /** As its latest write had them. */
  writes: optional(struct({ acks: integer, isIdempotent: flag })),
  isKilled: flag,
  outcome: nullable(oneOf('open', 'committed', 'aborted', 'writeRejected', 'fenced')),
});

const cell = struct({
  /** The record's name. It is empty for a marker. */
  label: textOf(RESULT_LIMITS.label),
  status: oneOf('plain', 'open', 'committed', 'aborted', 'marker-commit', 'marker-abort', 'absent'),
  mark: optional(oneOf(...CELL_MARKS)),
});

const row = struct({
  /** `absent` has the records that no partition has. `group` has what a group received, and `anyConsumer` what one would. */
  kind: oneOf('partition', 'absent', 'group', 'anyConsumer'),
  /** The partition's, or the group's ID. */
  name,
  isolation: optional(name),
  cells: list(cell, RESULT_LIMITS.cells),
  /** The numbers of cells that there is no room for. */
  earlierCount: count,
  laterCount: count,
});

const verdict = struct({ tone: oneOf('holds', 'fails', 'plain'), text });

const panel = struct({
  title: text,
  verdict: nullable(verdict),
  /** The last ones are drawn. */
  producers: list(RESULT_PRODUCER, RESULT_LIMITS.producers),
  rows: list(row, RESULT_LIMITS.rows),
  omittedPartitions: count,
  omittedGroups: count,
});

/** The schema of `ResultFigure`. */
export const RESULT_FIGURE = struct({
  /** One run, or the run without a change and the one with it. */
  panels: list(panel, 2),
  /** Where the results come from, and what they leave out. */
  footnote: optional(text),
  /** The topics that the figure or its text can quote. A name that was used again has a position for each of its topics. */
  quotedTopics: list(struct({ topic: name, seq: count })),
  /** True if it can quote records or a topic that this run's exports cannot select. */
  quotesDeletedRecords: flag,
});

/** A producer's card in a diagram of a whole run. */
export type ResultProducer = v.InferOutput<typeof RESULT_PRODUCER>;
/** A record or a marker in a result. */
export type ResultCell = v.InferOutput<typeof cell>;
/** A partition's log, or the records of a consumer. */
export type ResultRow = v.InferOutput<typeof row>;
/** A clause about a result, and whether it is good or bad. */
export type ResultVerdict = v.InferOutput<typeof verdict>;
/** One run in one topic. */
export type ResultPanel = v.InferOutput<typeof panel>;
/** The figure of a result step. */
export type ResultFigure = v.InferOutput<typeof RESULT_FIGURE>;

/** The room of a label, in monospace characters. */
export const LABEL_COLUMNS = 22;

/** Estimates the width of a text in monospace characters. */
export function countColumns(label: string): number {
  return [...label].reduce((sum, character) => sum + (character >= '\u1100' && character !== '…' ? 2 : 1), 0);
}

/** Estimates the width of a cell with its padding and its mark, in monospace characters. */
export function measureCell({ label, status, mark }: ResultCell): number {
  if (status.startsWith('marker')) return mark ? 17 : 8;
  return Math.min(LABEL_COLUMNS, countColumns(label)) + (status === 'aborted' ? 5 : 3) + (mark ? 9 : 0);
}
