import { BoundedMap } from '#core/base/bounded-map.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { Copy, Request, Transaction } from '#core/history/entities.ts';
import type { Entry } from '#core/history/entry.ts';
import type { History } from '#core/history/history.ts';
import { getCallerOutcome } from '#core/history/request.ts';
import type { Seq } from '#core/history/timeline.ts';

const PROCESSORS_MAX = 1_000;
/** The number of markers and aborted batches that are skipped at the start of a Fetch response. */
const SKIPPED_MAX = 100;

/** The number of times that the same record of an input topic was fetched and turned into output. */
type Reads = { readonly topic: string; readonly readCount: number };
type Range = TopicPartition & { readonly fromOffset: number; readonly toOffset: number };

/** A processor's work since its last commit. */
interface Uncommitted {
  /** The offset of the first record that it fetched, by partition. */
  readonly firstOffsets: Map<number, number>;
  reads: Reads;
  /** True if it has begun its input, or begun it again, since its latest output. */
  isAtStart: boolean;
}

/** Counts how often each lab processor, across its instances, has read the input that it has not committed. */
export class InputReads {
  readonly #history: History;
  /** By transactional ID or, without one, process ID. */
  readonly #processors = new BoundedMap<string | undefined, Uncommitted>(PROCESSORS_MAX);
  readonly #results = new WeakMap<Copy | Transaction, Reads>();

  constructor(history: History) {
    this.#history = history;
  }

  /** Returns the reads before the first batch that repeats output: 2 if a processor wrote, died before its commit and writes again. */
  findRepeat(copy: Copy): Reads | undefined {
    return this.#results.get(copy);
  }

  /** Returns the reads of the input that a processor's transaction committed. */
  findCommitted(transaction: Transaction): Reads | undefined {
    return this.#results.get(transaction);
  }

  /** Adds the next entry. */
  add(entry: Entry): void {
    if (entry.kind === 'requestCompleted' && entry.completion.fetched) this.#onFetched(entry);
    else if (entry.kind === 'appended') this.#onAppended(entry.copy);
    else if (entry.kind === 'offsetCommitted' && !entry.isPending)
      this.#processors.delete(this.#findKey(entry.request));
    else if (entry.kind === 'transactionChanged' && entry.change.to === 'PrepareCommit') {
      const key = this.#findKey(entry.request);
      const reads = this.#processors.get(key)?.reads;
      if (reads?.readCount && entry.transaction) this.#results.set(entry.transaction, reads);
      this.#processors.delete(key);
    }
  }

  #onFetched({ seq, request, completion }: Entry<'requestCompleted'>): void {
    const key = this.#findKey(request);
    if (key === undefined || getCallerOutcome(request, seq) !== 'ok') return;
    const { ranges = [], isReadCommitted = false } = completion.fetched ?? {};
    for (const range of ranges) {
      const { topic, partition } = range;
      const offset = this.#findFirstRecord(range, isReadCommitted, seq);
      if (offset === undefined) continue;
      const work = this.#processors.get(key) ?? {
        firstOffsets: new Map(),
        reads: { topic, readCount: 0 },
        isAtStart: true,
      };
      if (work.firstOffsets.get(partition) === offset) work.isAtStart = true;
      if (!work.firstOffsets.has(partition)) work.firstOffsets.set(partition, offset);
      this.#processors.set(key, work);
    }
  }

  /** A processor does not commit after fetching only markers and aborted records, so it fetches those again after a restart. */
  #findFirstRecord(range: Range, isReadCommitted: boolean, at: Seq): number | undefined {
    const partition = this.#history.partitions.find(range, at);
    let offset = range.fromOffset;
    for (let skipped = 0; offset < range.toOffset && skipped < SKIPPED_MAX; skipped++) {
      const copy = partition?.findCopy(offset, at);
      if (copy === undefined) return offset;
      const isHidden = isReadCommitted && copy.partition.getStatus(copy, at) === 'aborted';
      if (copy.append.marker === '' && !isHidden) return offset;
      offset = copy.append.lastOffset + 1;
    }
    return undefined;
  }

  #onAppended(copy: Copy): void {
    const work = this.#processors.get(this.#findKey(copy.attempt?.request));
    if (!work?.isAtStart) return;
    work.isAtStart = false;
    work.reads = { ...work.reads, readCount: work.reads.readCount + 1 };
    if (work.reads.readCount > 1) this.#results.set(copy, work.reads);
  }

  #findKey(request: Request | undefined): string | undefined {
    const process = request && this.#history.processes.find(request.processId ?? '', request.seq);
    return process?.settings.consumer?.role === 'processor'
      ? (process.settings.transactionalId ?? process.id)
      : undefined;
  }
}
