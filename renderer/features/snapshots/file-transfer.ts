/** Chunked uploads and downloads for browsers, which cannot use file paths. */
import type { TransferChunk } from '#core/lab-api/views/snapshot-views.ts';
import type { JobProgress } from '../../app/connection/background-job.svelte.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import { saveAs } from '../../ui/save-as.ts';

const CHUNK_BYTES = 256 * 1024;
/** Maximum number of chunk requests in flight. */
const PREFETCH_CHUNKS = 4;
/** Chunks are combined into blobs, which the browser can spill to disk. */
const CHUNKS_PER_BLOB = 64;

/** Receives progress updates. Throws to cancel the transfer. */
type ProgressCallback = (progress: JobProgress) => void;

/**
 * Uploads a file to the lab and returns its upload ID.
 * @throws {LabError} If a call fails. Errors from `report` also propagate.
 */
export async function uploadFile(session: LabSession, file: File, report: ProgressCallback): Promise<string> {
  const { upload } = await session.call('snapshots.startUpload', { name: file.name, sizeBytes: file.size });
  try {
    for (let position = 0; position < file.size; position += CHUNK_BYTES) {
      const chunk = new Uint8Array(await file.slice(position, position + CHUNK_BYTES).arrayBuffer());
      const { receivedBytes } = await session.call('snapshots.uploadChunk', {
        upload,
        position,
        base64: chunk.toBase64(),
      });
      report({ phase: 'receive', doneBytes: receivedBytes, totalBytes: file.size });
    }
  } catch (error) {
    await session.call('snapshots.releaseTransfer', { download: upload });
    throw error;
  }
  return upload;
}

/**
 * Fetches a file from the lab and saves it as a browser download.
 * @throws {LabError} If a call fails. Errors from `report` also propagate.
 */
export async function downloadFile(
  session: LabSession,
  { download, name }: { readonly download: string; readonly name: string },
  report: ProgressCallback,
): Promise<void> {
  const parts: Blob[] = [];
  let chunks: Uint8Array<ArrayBuffer>[] = [];
  try {
    let doneBytes = 0;
    for await (const chunk of fetchChunks(session, download)) {
      const bytes = Uint8Array.fromBase64(chunk.base64);
      doneBytes += bytes.length;
      report({ phase: 'fetch', doneBytes, totalBytes: chunk.sizeBytes });
      chunks.push(bytes);
      if (chunks.length < CHUNKS_PER_BLOB) continue;
      parts.push(new Blob(chunks));
      chunks = [];
    }
  } finally {
    await session.call('snapshots.releaseTransfer', { download });
  }
  saveAs(new Blob([...parts, ...chunks]), name);
}

/** Yields a download's chunks in order, prefetching the next few. */
async function* fetchChunks(session: LabSession, download: string): AsyncGenerator<TransferChunk, void> {
  const fetch = (position: number): Promise<TransferChunk> => {
    const pending = session.call('snapshots.downloadChunk', { download, position });
    // Prevents an unhandled rejection: after one request fails, the later ones are never awaited.
    pending.catch(() => undefined);
    return pending;
  };
  const pending = [fetch(0)];
  let position = CHUNK_BYTES;
  for (let next = pending.shift(); next !== undefined; next = pending.shift()) {
    const chunk = await next;
    for (; pending.length < PREFETCH_CHUNKS && position < chunk.sizeBytes; position += CHUNK_BYTES) {
      pending.push(fetch(position));
    }
    yield chunk;
  }
}
