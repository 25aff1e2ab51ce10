/** Applies the rule for labels to records. A stored record that no text can tell from its neighbours is labelled with its offset. */
import { formatContent, formatRecordName } from '#core/format/record-content.ts';
import type { RecordPosition } from '#core/lab-api/views/sequence-views.ts';
import { measureText, type TextStyle } from '../marks/text-width.ts';
import { isTombstone, stripPadding } from '../record-facts.ts';
import { COLUMNS, Labels } from './labels.ts';

/** The previews of a record, and its position if it is stored. */
export interface DrawnRecord {
  readonly key: string | null;
  readonly value: string | null;
  /** True if the lab has compared the whole record with its neighbours, so that equal previews mean equal records. */
  readonly isCompared?: boolean | undefined;
  readonly partition?: number | undefined;
  readonly offset?: number | undefined;
  /** Its number within its producer, for a diagram of records that need not be stored yet. */
  readonly number?: number;
  /** For a marked duplicate, the record that it repeats. */
  readonly original?: RecordPosition | undefined;
}

/** No preview is cut before this length, so a shorter one is a whole text even if it has an ellipsis. */
const CUT_LENGTH_MIN = 32;
/** The part of a label that a long value leaves to its key. */
const KEY_SHARE_MIN = 0.5;

/** The labels of records that are shown together. */
export class RecordLabels {
  readonly #list: () => readonly DrawnRecord[];
  #index: ReturnType<typeof indexRecords> | undefined;

  /** @param list Called at most once, and not at all while every text fits. */
  constructor(list: () => readonly DrawnRecord[]) {
    this.#list = list;
  }

  get #indexed() {
    this.#index ??= indexRecords(this.#list());
    return this.#index;
  }

  /** Returns the label of a record's key or, without one, of its value. */
  fitName(record: DrawnRecord, width: number, style: TextStyle): string {
    const name = formatRecordName(record);
    if (!isCut(name) && measureText(name, style) <= width) return name;
    const { names, byName } = this.#indexed;
    // If their values may differ, `distinguish` tells equal keys apart.
    const readsAlike = (other: DrawnRecord) =>
      (record.key === null || !this.#mayDiffer(record, other)) && this.#isAnother(record, other);
    if (isCut(name) && byName.get(name)?.some(readsAlike))
      return this.#fitWithPosition(record, name, names, width, style);
    const { label, isDistinct } = names.shorten(name, width, style);
    return isDistinct ? label : (this.#formatPosition(record) ?? label);
  }

  /** Returns the label of the value of a record that has a key. */
  fitValue(record: DrawnRecord, width: number, style: TextStyle): string {
    const value = formatContent(record.value);
    if (!isCut(value) && measureText(value, style) <= width) return value;
    const { values } = this.#indexed;
    const readsAlike = (other: DrawnRecord) => other.value === record.value && this.#mayDiffer(record, other);
    if (this.#listSameKey(record).some(readsAlike))
      return this.#fitWithPosition(record, value, values, width, style);
    const { label, isDistinct } = values.shorten(value, width, style);
    return isDistinct || !this.isKeyAmbiguous(record) ? label : (this.#formatPosition(record) ?? label);
  }

  /**
   * Returns true if a record's key alone would make it seem a duplicate of another record.
   * @param drawn Limits the other records.
   */
  isKeyAmbiguous(record: DrawnRecord, drawn = this.#listSameKey(record)): boolean {
    return (
      record.key !== null && drawn.some((other) => other.key === record.key && this.#mayDiffer(record, other))
    );
  }

  /**
   * Returns `=value` for a tombstone and for a key that is ambiguous among `drawn`, and otherwise an empty text.
   * @param width The room for both the key and the value.
   */
  distinguish(record: DrawnRecord, width: number, style: TextStyle, drawn?: readonly DrawnRecord[]): string {
    if (!isTombstone(record) && !this.isKeyAmbiguous(record, drawn)) return '';
    const keyWidth = Math.min(KEY_SHARE_MIN * width, measureText(`${formatContent(record.key)}=`, style));
    return `=${this.fitValue({ ...record, value: stripPadding(record.value) }, width - keyWidth, style)}`;
  }

  /** Returns a record's name, or `key=value` as `distinguish` decides, in at most `columns` monospace characters. */
  format(record: DrawnRecord, columns: number): string {
    const suffix = this.distinguish(record, columns, COLUMNS);
    const shown = { ...record, value: stripPadding(record.value) };
    return this.fitName(shown, columns - measureText(suffix, COLUMNS), COLUMNS) + suffix;
  }

  /**
   * Labels a record whose preview is cut and equals another record's. The two may be the same order sent twice, so the words that tell
   * them from the rest stay before the position.
   */
  #fitWithPosition(
    record: DrawnRecord,
    text: string,
    labels: Labels,
    width: number,
    style: TextStyle,
  ): string {
    const position = this.#formatPosition(record) ?? '';
    const { label, isDistinct } = labels.shorten(text, width - measureText(position, style), style);
    return isDistinct && labels.hasVariants ? label + position : position;
  }

  #listSameKey({ key }: DrawnRecord): readonly DrawnRecord[] {
    return this.#indexed.byKey.get(key) ?? [];
  }

  /** Equal previews that are cut can belong to different values. */
  #mayDiffer(record: DrawnRecord, other: DrawnRecord): boolean {
    const { value } = record;
    return other.value !== value || (isCut(stripPadding(value) ?? '') && this.#isAnother(record, other));
  }

  /** Returns true for two records whose equal previews could hide a difference. */
  #isAnother(record: DrawnRecord, other: DrawnRecord): boolean {
    if (record.isCompared && other.isCompared) return false;
    const [own, others] = [this.#formatPosition(record), this.#formatPosition(other)];
    return own !== undefined && others !== undefined && own !== others;
  }

  /** Returns `@5`, `p1@5` among several partitions, or `#3`. A marked duplicate has the offset of its original. */
  #formatPosition(record: DrawnRecord): string | undefined {
    if (record.number !== undefined) return `#${record.number}`;
    const { originals, hasPartitions } = this.#indexed;
    const { partition, offset } = originals.get(toId(record)) ?? record;
    return offset === undefined ? undefined : `${hasPartitions ? `p${partition}` : ''}@${offset}`;
  }
}

/** Returns a function that gives the labels of a view's records, and builds them only once for each view. */
export function cacheLabels<View extends object>(listRecords: (view: View) => readonly DrawnRecord[]) {
  const labelsByView = new WeakMap<View, RecordLabels>();
  return (view: View): RecordLabels => {
    const labels = labelsByView.get(view) ?? new RecordLabels(() => listRecords(view));
    labelsByView.set(view, labels);
    return labels;
  };
}

/** Returns a record of which only the key is known. It has that name, but does not count as another value of the key. */
export function toNamed(key: string | null | undefined): DrawnRecord {
  return { key: null, value: key ?? null };
}

function indexRecords(records: readonly DrawnRecord[]) {
  const byName = Map.groupBy(records, formatRecordName);
  const values = records.flatMap(({ key, value }) => (key === null ? [] : formatContent(value)));
  return {
    byName,
    byKey: Map.groupBy(records, ({ key }) => key),
    names: new Labels([...byName.keys()], 'content'),
    values: new Labels(values, 'content'),
    originals: new Map(records.flatMap((each) => (each.original ? [[toId(each), each.original]] : []))),
    hasPartitions: new Set(records.flatMap(({ partition }) => partition ?? [])).size > 1,
  };
}

function toId({ partition, offset }: DrawnRecord): string {
  return `${partition} ${offset}`;
}

function isCut(text: string): boolean {
  return text.length >= CUT_LENGTH_MIN && text.includes('…');
}
