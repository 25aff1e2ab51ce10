const decoder = new TextDecoder('utf-8', { fatal: true });

/** Returns true if the bytes are valid UTF-8. */
export function isUtf8(bytes: Uint8Array): boolean {
  try {
    decoder.decode(bytes);
    return true;
  } catch {
    return false;
  }
}

/** With the `u` flag, this matches only unpaired surrogates. */
const LONE_SURROGATE = /\p{Surrogate}/gu;

/**
 * Replaces unpaired surrogates with `?`, as Java's `String.getBytes` does; JavaScript would write U+FFFD. Kafka encodes
 * this way in `StringSerializer`, record headers and request strings.
 */
export function replaceLoneSurrogates(text: string): string {
  return text.isWellFormed() ? text : text.replace(LONE_SURROGATE, '?');
}

/** Encodes text like Java's `String.getBytes(UTF_8)`. */
export function encodeJavaUtf8(text: string): Buffer {
  return Buffer.from(replaceLoneSurrogates(text), 'utf8');
}
