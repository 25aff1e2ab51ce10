/** Maximum number of keys. The rest of the dirty range is left for the next round. */
const KEYS_MAX = 1_000_000;
/** Maximum total size of the keys. */
const KEY_BYTES_MAX = 67_108_864;

/**
 * Maps each key in the dirty range to its latest offset. Kafka stores key hashes in a fixed-size buffer; this map
 * stores the keys and limits their count and total size.
 * @see Kafka's `SkimpyOffsetMap`
 */
export class OffsetMap {
  readonly #keysMax: number;
  readonly #offsets = new Map<string, number>();
  #keyBytes = 0;
  #latestOffset = -1;

  /** @param keysMax The capacity, at least 1. */
  constructor(keysMax = KEYS_MAX) {
    this.#keysMax = keysMax;
  }

  /** The last offset that the map covers, or −1 if none. */
  get latestOffset(): number {
    return this.#latestOffset;
  }

  /** Whether the map is full. As in Kafka, a full map accepts no updates to existing keys either. */
  get isFull(): boolean {
    return this.#offsets.size >= this.#keysMax || this.#keyBytes >= KEY_BYTES_MAX;
  }

  /** Returns the latest offset of `key`, or −1 if it is absent. */
  get(key: Buffer): number {
    return this.#offsets.get(key.toString('latin1')) ?? -1;
  }

  /** Sets the offset of `key`. The map must not be full. */
  put(key: Buffer, offset: number): void {
    const text = key.toString('latin1');
    const before = this.#offsets.size;
    this.#offsets.set(text, offset);
    if (this.#offsets.size > before) this.#keyBytes += key.length;
  }

  updateLatestOffset(offset: number): void {
    this.#latestOffset = offset;
  }
}
