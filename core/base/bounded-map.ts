/**
 * A map that evicts its first-inserted entry when it exceeds a size. Replacing a value does not change its position. Add entries only
 * with `set`, because `getOrInsert` does not call it.
 */
export class BoundedMap<K, V> extends Map<K, V> {
  readonly #sizeMax: number;

  constructor(sizeMax: number) {
    super();
    this.#sizeMax = sizeMax;
  }

  override set(key: K, value: V): this {
    super.set(key, value);
    if (this.size > this.#sizeMax) this.delete(this.keys().next().value as K);
    return this;
  }
}
