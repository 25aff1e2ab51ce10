/** Unparsed configuration properties: string values by config key. */
export type RawConfig = { readonly [key: string]: string };

/** Unparsed properties set from code, where a value can also be null. */
export type NullableRawConfig = { readonly [key: string]: string | null };

/** A message that the Java client logs about an overridden or questionable setting. */
export type ConfigNote = {
  readonly level: 'info' | 'warn';
  readonly sentence: string;
  /** The settings involved. */
  readonly keys: readonly string[];
};
