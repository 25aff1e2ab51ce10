import { previewEnds } from '#core/base/preview.ts';
import { recordSequence, recordTimestamp } from '#core/protocol/records/batch-reader.ts';
import type { LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import type { RecordHeader } from '#core/protocol/records/record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import { type PayloadContext, toPayloadContexts } from './payload/decode-payload.ts';
import { type Content, previewAlone, previewContents, readContent } from './payload/preview-contents.ts';
import { openBoundedRecords, readBoundedLegacyRecords } from './read/bounded-records.ts';
import { findRecordSchemas } from './stored/decode-coordinator-record.ts';
import { summarizeCoordinatorRecord } from './stored/summarize-coordinator-record.ts';
import type { BatchView, RecordSlice } from './views/log-views.ts';
import type { RecordView } from './views/record-views.ts';

/** Batches with more records are returned in slices. */
export const UNSLICED_RECORDS_MAX = 500;
/** Limits on the header count and header key length shown in a record list. */
const HEADERS_MAX = 16;
const HEADER_KEY_LENGTH_MAX = 256;
/** Numbers of displayed and of skipped records between checks for yielding to the event loop. */
const SHOWN_PER_YIELD = 64;
const SKIPPED_PER_YIELD = 4096;

/** The offset range and maximum number of records to return from a large batch. */
export interface RecordSliceRequest {
  /** Inclusive offset range, which may extend beyond the batch. */
  readonly fromOffset: number;
  readonly untilOffset: number;
  /** At least 1. */
  readonly recordsMax: number;
  /** If the range exceeds `recordsMax`, return its last records instead of its first. */
  readonly takesFromEnd: boolean;
}

export interface RecordViewOptions extends PayloadContext {
  /** Called periodically to yield to the event loop. */
  readonly yieldIfDue: () => Promise<void> | undefined;
}

/** The displayed records of a batch and, for a large batch, the slice that they cover. */
export type ShownRecords = Pick<BatchView, 'records' | 'slice'>;

type BatchOffsets = Pick<BatchView, 'baseOffset' | 'lastOffset' | 'recordCount'>;

/** The fields of a view that depend on its batch's format. */
type RecordFields = Omit<RecordView, 'key' | 'value' | 'keySize' | 'valueSize' | 'stored'>;
type CreateView = (record: KeyAndValue, fields: RecordFields) => RecordView;

/** The contents of the records whose previews are cut. They are not a field of a view, which is sent to the window and exported. */
const cutContents = new WeakMap<RecordView, Readonly<Record<'key' | 'value', Content | null>>>();
/** The last comparison that began with a record. A window asks for the same cached lanes many times per second. */
const lastCompared = new WeakMap<RecordView, ReadonlyMap<RecordView, RecordView>>();

function createViewFactory(context: PayloadContext): CreateView {
  const schemas = findRecordSchemas(context.topic);
  return (record, fields) => {
    const contexts = toPayloadContexts(context, record.headers);
    const key = record.key && readContent(record.key, contexts.key);
    const value = record.value && readContent(record.value, contexts.value);
    const stored = schemas && summarizeCoordinatorRecord(schemas, record);
    const view = {
      ...fields,
      key: key && previewAlone(key),
      value: value && previewAlone(value),
      keySize: record.key?.length ?? -1,
      valueSize: record.value?.length ?? -1,
      ...(stored && { stored }),
    };
    if (!stored && [view.key, view.value].some((text) => text?.includes('…')))
      cutContents.set(view, { key, value });
    return view;
  };
}

/** Returns true if the preview of a record in a batch depends on its neighbours. */
export function hasCutPreview({ records }: BatchView): boolean {
  return records.some((record) => cutContents.has(record));
}

/**
 * Returns a function that previews the records of one of these batches among those of all of them, so that the previews have the parts
 * in which the whole records differ. The records must be those that were read, and not copies.
 */
export function previewTogether(batches: readonly BatchView[]): (batch: BatchView) => BatchView {
  const cut = batches.flatMap(({ records }) => records.filter((record) => cutContents.has(record)));
  const [first] = cut;
  if (first === undefined) return (batch) => batch;
  const last = lastCompared.get(first);
  const views =
    last?.size === cut.length && cut.every((record) => last.has(record)) ? last : compareRecords(cut);
  lastCompared.set(first, views);
  const toView = (record: RecordView) => views.get(record) ?? record;
  return (batch) => (hasCutPreview(batch) ? { ...batch, records: batch.records.map(toView) } : batch);
}

/** Returns the view of each record with its previews among the others. */
function compareRecords(records: readonly RecordView[]): ReadonlyMap<RecordView, RecordView> {
  const compare = (part: 'key' | 'value') => {
    const previews = previewContents(records.flatMap((record) => cutContents.get(record)?.[part] ?? []));
    const uncertain = [...Map.groupBy(previews.keys(), (content) => previews.get(content)).values()].filter(
      (group) => group.some(({ text, isWhole }) => !isWhole || text !== group[0]?.text),
    );
    return { previews, uncertain: new Set<Content | null>(uncertain.flat()) };
  };
  const [keys, values] = [compare('key'), compare('value')];
  return new Map(
    records.map((record) => {
      const { key = null, value = null } = cutContents.get(record) ?? {};
      const view = {
        ...record,
        key: (key && keys.previews.get(key)) ?? record.key,
        value: (value && values.previews.get(value)) ?? record.value,
        isCompared: !keys.uncertain.has(key) && !values.uncertain.has(value),
      };
      return [record, view];
    }),
  );
}

interface KeyAndValue {
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers?: readonly RecordHeader[];
}

/**
 * Returns display views of a batch's records, or of a slice if the batch is large. Returns no records if any is
 * corrupt; the hex view shows the error. The batch's buffer must not change until the promise settles.
 */
export async function readRecordViews(
  batch: RecordBatch,
  request: RecordSliceRequest,
  { yieldIfDue, ...context }: RecordViewOptions,
): Promise<ShownRecords> {
  const createView = createViewFactory(context);
  const views: RecordView[] = [];
  try {
    const firstPass = await openBoundedRecords(batch);
    const range = new SliceRange(batch, request);
    while (firstPass.next()) {
      range.count(batch.baseOffset + firstPass.offsetDelta);
      const pause = firstPass.index % SKIPPED_PER_YIELD === SKIPPED_PER_YIELD - 1 ? yieldIfDue() : undefined;
      if (pause !== undefined) await pause;
    }
    const cursor = new RecordCursor(firstPass.bytes, batch.recordCount);
    while (cursor.index + 1 < range.end && cursor.next()) {
      const isShown = cursor.index >= range.first;
      if (isShown) views.push(toRecordView(batch, cursor, createView));
      const pause =
        (cursor.index + 1) % (isShown ? SHOWN_PER_YIELD : SKIPPED_PER_YIELD) === 0 ? yieldIfDue() : undefined;
      if (pause !== undefined) await pause;
    }
    return range.toShownRecords(views);
  } catch (error) {
    if (error instanceof RangeError) return { records: [] };
    throw error;
  }
}

function toRecordView(batch: RecordBatch, cursor: RecordCursor, createView: CreateView): RecordView {
  const record = cursor.record();
  return createView(record, {
    offset: batch.baseOffset + record.offsetDelta,
    timestampMs: recordTimestamp(batch, record),
    headers: record.headers
      .slice(0, HEADERS_MAX)
      .map(({ key, value }) => [key.slice(0, HEADER_KEY_LENGTH_MAX), previewEnds(value)] as const),
    ...(record.headers.length > HEADERS_MAX && { omittedHeaders: record.headers.length - HEADERS_MAX }),
    sequence: recordSequence(batch, record),
  });
}

/** Returns display views of a legacy message or its inner messages, or no records if they are corrupt. */
export function readLegacyRecordViews(
  message: LegacyMessage,
  request: RecordSliceRequest,
  context: PayloadContext,
): ShownRecords {
  const createView = createViewFactory(context);
  try {
    const records = readBoundedLegacyRecords(message);
    const baseOffset = records[0]?.offset ?? message.offset;
    const range = new SliceRange(
      { baseOffset, lastOffset: message.offset, recordCount: records.length },
      request,
    );
    for (const { offset } of records) range.count(offset);
    const views = records.slice(range.first, range.end).map((record) =>
      createView(record, {
        offset: record.offset,
        timestampMs: record.timestamp,
        headers: [],
        sequence: -1,
      }),
    );
    return range.toShownRecords(views);
  } catch (error) {
    if (error instanceof RangeError) return { records: [] };
    throw error;
  }
}

/** Computes the index range of the records to display. Valid once `count` has been called for every record. */
class SliceRange {
  readonly #batch: BatchOffsets;
  readonly #request: RecordSliceRequest;
  /** `#before` counts the records below the requested offset range. `#upTo` also counts those within it. */
  #before = 0;
  #upTo = 0;

  constructor(batch: BatchOffsets, request: RecordSliceRequest) {
    this.#batch = batch;
    this.#request = request;
  }

  get #isUnsliced(): boolean {
    return this.#batch.recordCount <= UNSLICED_RECORDS_MAX;
  }

  count(offset: number): void {
    if (offset < this.#request.fromOffset) this.#before++;
    if (offset <= this.#request.untilOffset) this.#upTo++;
  }

  get first(): number {
    const { takesFromEnd, recordsMax } = this.#request;
    if (this.#isUnsliced) return 0;
    return takesFromEnd ? Math.max(this.#before, this.#upTo - recordsMax) : this.#before;
  }

  /** The index after the last record to display. */
  get end(): number {
    const { takesFromEnd, recordsMax } = this.#request;
    if (this.#isUnsliced) return this.#batch.recordCount;
    return takesFromEnd ? this.#upTo : Math.min(this.#upTo, this.#before + recordsMax);
  }

  toShownRecords(records: readonly RecordView[]): ShownRecords {
    return this.#isUnsliced ? { records } : { records, slice: this.#computeSlice(records) };
  }

  #computeSlice(records: readonly RecordView[]): RecordSlice {
    const { baseOffset, lastOffset } = this.#batch;
    const low = Math.max(baseOffset, this.#request.fromOffset);
    const high = Math.min(lastOffset, this.#request.untilOffset);
    // Corrupt records can have arbitrary offsets, so clamp the slice to the requested range.
    const clamp = (offset: number) => Math.max(low, Math.min(high, offset));
    const from = this.first > this.#before ? clamp(records[0]?.offset ?? low) : low;
    const to = this.end < this.#upTo ? Math.max(from, clamp(records.at(-1)?.offset ?? high)) : high;
    return { from, to, index: this.first };
  }
}
