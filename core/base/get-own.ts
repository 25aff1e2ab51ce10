/**
 * Returns an object's own property, or undefined. Use it for untrusted keys, where `object[key]` would also find
 * inherited properties such as `constructor`, `toString` and `__proto__`.
 */
export function getOwn<V>(object: { readonly [key: string]: V }, key: string): V | undefined {
  return Object.hasOwn(object, key) ? object[key] : undefined;
}
