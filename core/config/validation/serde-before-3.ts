import { ConfigException } from '../definition/config-exception.ts';

/**
 * Reproduces the NullPointerException that clients before 3.0 throw for a null serializer or deserializer. Ignores
 * other keys.
 * @throws {ConfigException} If `key` is a setting of the specified `kind` and its value is null.
 */
export function checkSerdeBefore3(
  key: string,
  values: { readonly [key: string]: unknown },
  kind: 'Serializer' | 'Deserializer',
): void {
  const [side, suffix] = key.split('.');
  if ((side !== 'key' && side !== 'value') || suffix !== kind.toLowerCase() || values[key] !== null) return;
  throw new ConfigException(
    `Cannot invoke "org.apache.kafka.common.serialization.${kind}.configure(java.util.Map, boolean)" ` +
      `because "this.${side}${kind}" is null`,
    key,
    { javaClass: 'java.lang.NullPointerException', isWrapped: true },
  );
}
