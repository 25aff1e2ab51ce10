/** Compression and digests for archives, implemented natively by the platform. */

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

/** An entry of an archive, as stored. Its name is not validated. */
export interface ArchiveEntry {
  readonly name: string;
  readonly type: 'file' | 'directory' | 'link' | 'special';
  readonly sizeBytes: number;
  /** The contents, which are available until the next entry is requested. */
  readonly chunks: AsyncIterable<Buffer>;
}

/** A factory for compressors, decompressors and digests. */
export interface ArchiveCodecs {
  /** A raw deflate `CompressionStream` that accepts a zlib level, 1 (fastest) to 9. */
  readonly DeflateStream: new (
    format: string,
    options?: { readonly level?: number },
  ) => TransformStream;
  /** Compresses a few KiB as raw deflate, without the round trips to another thread that a stream makes. */
  deflate(bytes: Buffer, level: number): Buffer;
  /** The inverse of `deflate`. Throws where an `Inflater` rejects. */
  inflate(bytes: Buffer): Buffer;
  inflater(): Inflater;
  /** Yields the entries of a tar archive. Throws the error of `input`, or a plain `Error` if the archive is malformed. */
  readTar(input: AsyncIterable<Buffer>, isGzip: boolean): AsyncIterable<ArchiveEntry>;
  sha256(): Digest;
  hmacSha256(key: Buffer): Digest;
}
