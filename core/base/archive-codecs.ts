/** Compression and digests for archives, implemented natively by the platform. */

/** A streaming raw deflate compressor. The output for a chunk may be returned by a later call. */
export interface Deflater {
  push(bytes: Buffer): Promise<Buffer>;
  end(): Promise<Buffer>;
}

/** A streaming raw deflate decompressor. Push a few KiB at a time, because input can expand a thousandfold. */
export interface Inflater {
  /** Rejects if the input is not raw deflate or continues after the end of the stream. */
  push(bytes: Buffer): Promise<Buffer>;
  /** Rejects if the stream is truncated. */
  end(): Promise<Buffer>;
  /** Frees memory when the stream is abandoned early. */
  close(): void;
}

export interface Digest {
  update(bytes: Buffer): void;
  /** Finalises the digest and returns it as lower-case hexadecimal. */
  hex(): string;
}

/** A factory for compressors, decompressors and digests. */
export interface ArchiveCodecs {
  /** @param level zlib compression level, 1 (fastest) to 9. */
  deflater(level: number): Deflater;
  inflater(): Inflater;
  sha256(): Digest;
}
