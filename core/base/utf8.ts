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

/** C0 control characters except tabs and line breaks, and DEL. */
const BINARY_CHARACTER = /[^\t\n\r -~\u0080-\uffff]/;
const lenientDecoder = new TextDecoder('utf-8', { ignoreBOM: true });

/**
 * Decodes UTF-8 text. Returns undefined if it is invalid, or has control characters other than tabs and line breaks.
 * @param end The last bytes, if `start` is not the whole content. `…` then stands for those in between.
 */
export function decodeText(start: Uint8Array, end?: Uint8Array): string | undefined {
  const first = lenientDecoder.decode(start);
  // Either cut can split a character.
  const text = end
    ? `${first.replace(/\ufffd$/, '')}…${lenientDecoder.decode(end).replace(/^\ufffd{1,3}/, '')}`
    : first;
  if (BINARY_CHARACTER.test(text)) return undefined;
  return !text.includes('\ufffd') || (!end && isUtf8(start)) ? text : undefined;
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
