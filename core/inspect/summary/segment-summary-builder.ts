import { formatCodec } from '#core/protocol/compression/compression.ts';
import type { MutableBatchHeader } from '../scan/mutable-batch-header.ts';
import type { SegmentSummaryView } from '../views/summary-views.ts';

/** Accumulates the batch, record and codec statistics of one segment. */
export class SegmentSummaryBuilder {
  readonly #baseOffset: number;
  readonly #totalsByCodec = new Map<number, { batches: number; bytes: number }>();
  readonly #magics = new Set<number>();
  #nextOffset: number;
  #records = 0;
  #maxTimestamp = -1;

  constructor(baseOffset: number) {
    this.#baseOffset = baseOffset;
    this.#nextOffset = baseOffset;
  }

  add(head: MutableBatchHeader): void {
    const { codec } = head;
    const sum = this.#totalsByCodec.get(codec) ?? { batches: 0, bytes: 0 };
    this.#totalsByCodec.set(codec, sum);
    sum.batches++;
    sum.bytes += head.size;
    this.#magics.add(head.magic);
    this.#records += head.count;
    this.#nextOffset = head.lastOffset + 1;
    if (head.maxTimestamp > this.#maxTimestamp) this.#maxTimestamp = head.maxTimestamp;
  }

  build(sizeBytes: number): SegmentSummaryView {
    const codecs = [...this.#totalsByCodec].map(([codec, sum]) => ({ codec: formatCodec(codec), ...sum }));
    return {
      baseOffset: this.#baseOffset,
      nextOffset: this.#nextOffset,
      sizeBytes,
      batches: codecs.reduce((sum, { batches }) => sum + batches, 0),
      records: this.#records,
      magics: [...this.#magics].sort(),
      codecs,
      maxTimestampMs: this.#maxTimestamp,
    };
  }
}
