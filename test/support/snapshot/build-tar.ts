import { buffer } from 'node:stream/consumers';
import { type Header, pack } from 'tar-stream';

/** An entry of a tar archive. It is a regular file unless it has a `type`. */
export type TarEntry = Partial<Header> & { readonly name: string; readonly data?: Buffer };

/** Builds an uncompressed tar archive. */
export function buildTar(entries: readonly TarEntry[]): Promise<Buffer> {
  const tar = pack();
  for (const { data = Buffer.alloc(0), ...header } of entries) tar.entry(header, data);
  tar.finalize();
  return buffer(tar as AsyncIterable<Buffer>);
}
