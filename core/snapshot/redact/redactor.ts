import type { ArchiveCodecs } from '#core/base/archive-codecs.ts';
import type { Random } from '#core/base/random.ts';
import type { EventRedactor } from '#core/events/event-fields.ts';

const SECRET_BYTES = 32;
/** 64 bits: among 100 million distinct keys, two share a token with a probability of 0.03%. */
const TOKEN_DIGITS = 16;
const HEX_PREVIEW = /^0x((?:[0-9a-f]{2})*)$/;

/**
 * Replaces record contents with tokens such as `#3fa2c1d09b7e4a55`. A token is an HMAC under a random secret that is never
 * stored, so equal contents get equal tokens within one export, and even a short key cannot be found by trying candidates.
 */
export class Redactor implements EventRedactor {
  readonly #codecs: ArchiveCodecs;
  readonly #secret: Buffer;

  constructor(codecs: ArchiveCodecs, random: Random) {
    this.#codecs = codecs;
    this.#secret = random.nextBytes(SECRET_BYTES);
  }

  /** Returns the token of a key or value. Null and empty ones are unchanged. */
  redactBytes(bytes: Buffer): Buffer;
  redactBytes(bytes: Buffer | null): Buffer | null;
  redactBytes(bytes: Buffer | null): Buffer | null {
    return bytes === null || bytes.length === 0 ? bytes : Buffer.from(`#${this.#hash(bytes)}`);
  }

  /** Returns the token of a string's UTF-8 bytes. */
  redactText(text: string): string {
    return this.redactBytes(Buffer.from(text)).toString();
  }

  /** Returns the token that the record has in the log, unless the preview is truncated. */
  redactPreview(preview: string): string {
    const hex = HEX_PREVIEW.exec(preview)?.[1];
    if (hex !== undefined) return this.redactBytes(Buffer.from(hex, 'hex')).toString();
    return this.redactText(preview);
  }

  redactChecksum(checksum: number): number {
    return Number.parseInt(this.#hash(Buffer.from(`checksum ${checksum}`)).slice(0, 8), 16);
  }

  #hash(bytes: Buffer): string {
    const digest = this.#codecs.hmacSha256(this.#secret);
    digest.update(bytes);
    return digest.hex().slice(0, TOKEN_DIGITS);
  }
}
