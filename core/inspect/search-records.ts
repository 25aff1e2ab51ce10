/** Searches the keys, values and headers of stored records for text. */
import { describeError, type Message } from '#core/base/message.ts';
import { type Task, TaskCancelledError } from '#core/base/task.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import { type ScannedTransaction, TransactionTracker } from '#core/format/transaction-tracker.ts';
import type { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import { isInLog, type PartitionReader } from './pages/partition-reader.ts';
import { readScannedRecords } from './pages/scanned-records.ts';
import { decodePayload, mayHaveSchema, previewPayload, toPayloadContexts } from './payload/decode-payload.ts';
import type { InspectedRecord } from './read/inspected-batch.ts';
import { compileSearch, type SearchPattern } from './search-pattern.ts';
import type { SearchMatch, SearchView } from './views/record-views.ts';

/** The text to find and where to look. */
export interface SearchRequest<Partition> {
  /** Matched against the stored UTF-8 bytes and their displayed form, ignoring case. */
  readonly text: string;
  readonly matchesMax: number;
  /** In search order. `sizeBytes` is negative if unknown. */
  readonly partitions: readonly (Partition & { readonly sizeBytes: number })[];
  readonly open: (partition: Partition) => PartitionReader | Promise<PartitionReader>;
  /** Previews the key and the value of a match. Defaults to the form of `inspect --json`. */
  readonly preview?: typeof previewPayload;
}

const EXCERPT_BYTES_BEFORE = 24;
const EXCERPT_BYTES = 160;

/**
 * Returns the first matching records with their transaction status. Corrupt regions are skipped, and a partition that
 * cannot be read is reported in the result.
 * @throws {TaskCancelledError}
 */
export async function searchRecords<Partition extends TopicPartition>(
  { text, matchesMax, partitions, open, preview = previewPayload }: SearchRequest<Partition>,
  task: Task,
): Promise<SearchView> {
  const isSizeKnown = partitions.every(({ sizeBytes }) => sizeBytes >= 0);
  task.beginPhase('read', isSizeKnown ? partitions.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) : -1);
  const pattern = compileSearch(text);
  const matches: SearchMatch[] = [];
  const failures: SearchView['failures'][number][] = [];
  for (const source of partitions) {
    const { topic, partition } = source;
    // Request one match more than the limit, to detect that the result is truncated.
    const limit = matchesMax + 1 - matches.length;
    if (limit === 0) break;
    try {
      const { found, failure } = await searchPartition(await open(source), { pattern, limit, preview }, task);
      for (const match of found) matches.push({ topic, partition, ...match });
      if (failure !== undefined) failures.push({ topic, partition, reason: failure });
    } catch (error) {
      if (error instanceof TaskCancelledError) throw error;
      failures.push({ topic, partition, reason: describeError(error) });
    }
  }
  return { matches: matches.slice(0, matchesMax), isTruncated: matches.length > matchesMax, failures };
}

async function searchPartition(
  reader: PartitionReader,
  {
    pattern,
    limit,
    preview,
  }: { readonly pattern: SearchPattern; readonly limit: number; readonly preview: typeof previewPayload },
  task: Task,
) {
  const tracker = new TransactionTracker();
  const found = new Map<
    Omit<SearchMatch, 'topic' | 'partition' | 'verdict'>,
    ScannedTransaction | undefined
  >();
  const awaitingMarker = new Set<ScannedTransaction>();
  let failure: Message | undefined;
  let change: Message | undefined;
  // File and remote readers measure progress differently, so `scanTask` discards the progress that the reader reports.
  // The loop below reports the size of each batch instead.
  const scanTask = { yieldIfDue: () => task.yieldIfDue(), race: task.race.bind(task) };
  const mayMatch = (cursor: RecordCursor) => {
    // The field names and numbers of an Avro value are not in its bytes.
    while (reader.schemas && cursor.next()) if (mayHaveSchema(cursor)) return true;
    return pattern.mayMatch(cursor.bytes);
  };
  for await (const batch of reader.scan(reader.logStartOffset, scanTask).batches) {
    const { head, marker } = batch;
    const transaction = tracker.add(head, head.count, marker);
    if (marker && transaction) awaitingMarker.delete(transaction);
    await task.yieldIfDue(head.size);
    if (found.size === limit) {
      if (awaitingMarker.size === 0) break;
      continue;
    }
    const records = await readScannedRecords(batch, mayMatch);
    if (batch.restore && !head.isControl)
      change ??= corruptionMessage('search.changedLog', { offset: head.baseOffset });
    else if (records === undefined && head.count > 0)
      failure ??= corruptionMessage('search.unreadableBatch', { offset: head.baseOffset });
    for (const record of records ?? []) {
      await task.yieldIfDue();
      const match = isInLog(reader, batch, record.offset) && matchRecord(record, pattern, reader, preview);
      if (!match) continue;
      if (transaction) awaitingMarker.add(transaction);
      if (found.set(match, transaction).size === limit) break;
    }
  }
  return {
    found: Array.from(found, ([match, transaction]) => ({
      ...match,
      verdict: transaction?.outcome ?? ('plain' as const),
    })),
    failure: failure ?? change,
  };
}

function matchRecord(
  record: InspectedRecord,
  pattern: SearchPattern,
  reader: PartitionReader,
  preview: typeof previewPayload,
) {
  const { offset, key, value, headers } = record;
  const contexts = toPayloadContexts(reader, headers);
  const toMatch = (field: SearchMatch['field'], excerpt: string) => ({
    offset,
    field,
    excerpt,
    key: preview(key, contexts.key),
    value: preview(value, contexts.value),
  });
  for (const field of ['value', 'key'] as const) {
    const bytes = record[field];
    if (bytes === null) continue;
    const json = decodePayload(bytes, contexts[field])?.json;
    const text = [json ? Buffer.from(json) : bytes, bytes].find((each) => pattern.find(each) >= 0);
    const excerpt = pattern.matchBinary(bytes) ?? (text && createExcerpt(text, pattern));
    if (excerpt !== undefined) return toMatch(field, excerpt);
  }
  for (const header of headers) {
    const binary = header.value && pattern.matchBinary(header.value);
    if (binary) return toMatch('header', `${header.key}=${binary}`);
    const text = Buffer.concat([Buffer.from(`${header.key}=`), header.value ?? Buffer.alloc(0)]);
    if (pattern.find(text) >= 0) return toMatch('header', createExcerpt(text, pattern));
  }
  return undefined;
}

function createExcerpt(bytes: Buffer, { find }: SearchPattern): string {
  const start = Math.max(0, find(bytes) - EXCERPT_BYTES_BEFORE);
  const end = start + EXCERPT_BYTES;
  // Slicing can split a character at either end.
  const text = bytes
    .toString('utf8', start, end)
    .replaceAll(/^\ufffd+|\ufffd+$/g, '')
    .replaceAll(/\p{Cc}/gu, ' ');
  return `${start > 0 ? '…' : ''}${text}${end < bytes.length ? '…' : ''}`;
}
