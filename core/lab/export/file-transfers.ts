import type { Disk } from '#core/base/disk.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { TransferChunk } from '#core/lab-api/views/snapshot-views.ts';

const CHUNK_BYTES = 256 * 1024;
/** Maximum pending transfers in each direction, so that abandoned transfers cannot fill the disk. */
const TRANSFERS_MAX = 8;

interface Upload {
  readonly name: string;
  readonly path: string;
  readonly folder: string;
  readonly sizeBytes: number;
  receivedBytes: number;
}

interface Download {
  readonly path: string;
  readonly folder: string;
}

/**
 * Downloads and uploads temporary files in chunks of at most 256 KiB, for browser windows without file system access.
 */
export class FileTransfers {
  readonly #disk: Disk;
  readonly #createTempDirectory: () => string;
  readonly #downloads = new Map<string, Download>();
  readonly #uploads = new Map<string, Upload>();
  #lastId = 0;

  /** @param createTempDirectory Creates an empty temporary directory and returns its path. */
  constructor(disk: Disk, createTempDirectory: () => string) {
    this.#disk = disk;
    this.#createTempDirectory = createTempDirectory;
  }

  /** Registers a download and returns its ID and the path to which the caller must write the file. */
  createDownload(name: string): { readonly download: string; readonly path: string } {
    if (this.#downloads.size >= TRANSFERS_MAX) {
      throw labError(
        'TOO_MANY_FILES',
        labMessage('lab.tooManyDownloads', { count: TRANSFERS_MAX }),
        'hint.finishDownloads',
      );
    }
    const folder = this.#createTempDirectory();
    const download = `d${++this.#lastId}`;
    const path = `${folder}/${name}`;
    this.#downloads.set(download, { path, folder });
    return { download, path };
  }

  fetch(download: string, position: number): TransferChunk {
    const entry = this.#downloads.get(download);
    if (entry === undefined)
      throw labError('NO_SUCH_FILE', labMessage('lab.noDownload', { download }), 'hint.exportAgain');
    using file = this.#disk.open(entry.path, 'read');
    const sizeBytes = file.size();
    const bytes = Buffer.allocUnsafe(Math.max(0, Math.min(CHUNK_BYTES, sizeBytes - position)));
    const chunk = bytes.subarray(0, file.read(position, bytes, 0, bytes.length));
    const isLast = position + chunk.length >= sizeBytes;
    return { position, base64: chunk.toString('base64'), sizeBytes, isLast };
  }

  /** Deletes an upload or a download. */
  drop(transfer: string): void {
    const entry = this.#uploads.get(transfer) ?? this.#downloads.get(transfer);
    this.#uploads.delete(transfer);
    this.#downloads.delete(transfer);
    if (entry !== undefined) this.#disk.removeDirectory(entry.folder);
  }

  /** Starts an upload and returns its ID. `name` is only used for display. */
  startUpload({ name, sizeBytes }: { readonly name: string; readonly sizeBytes: number }): string {
    if (this.#uploads.size >= TRANSFERS_MAX) {
      throw labError(
        'TOO_MANY_FILES',
        labMessage('lab.tooManyUploads', { count: TRANSFERS_MAX }),
        'hint.waitForUploads',
      );
    }
    const folder = this.#createTempDirectory();
    const { usableBytes } = this.#disk.statVolume(folder);
    if (sizeBytes > usableBytes) {
      this.#disk.removeDirectory(folder);
      throw labError(
        'DISK_FULL',
        labMessage('lab.uploadTooLarge', { size: sizeBytes, free: usableBytes }),
        'hint.freeSpace',
      );
    }
    const upload = `u${++this.#lastId}`;
    this.#uploads.set(upload, { name, path: `${folder}/upload`, folder, sizeBytes, receivedBytes: 0 });
    return upload;
  }

  /** Appends the next chunk of an upload and returns the total bytes received. */
  appendChunk(upload: string, position: number, bytes: Buffer): number {
    const entry = this.#getUpload(upload);
    if (position !== entry.receivedBytes || position + bytes.length > entry.sizeBytes) {
      throw labError(
        'INVALID_CHUNK',
        labMessage('lab.invalidChunk', { upload, position: entry.receivedBytes, size: entry.sizeBytes }),
      );
    }
    const file = this.#disk.open(entry.path, 'write');
    try {
      file.write(position, bytes);
    } finally {
      file.close();
    }
    entry.receivedBytes += bytes.length;
    return entry.receivedBytes;
  }

  /**
   * Returns the path and display name of an upload.
   * @throws {LabError} If the upload is unknown or incomplete.
   */
  getCompletedUpload(upload: string): { readonly path: string; readonly name: string } {
    const entry = this.#getUpload(upload);
    if (entry.receivedBytes !== entry.sizeBytes) {
      throw labError(
        'UPLOAD_INCOMPLETE',
        labMessage('lab.uploadIncomplete', { received: entry.receivedBytes, size: entry.sizeBytes }),
      );
    }
    return { path: entry.path, name: entry.name };
  }

  close(): void {
    for (const transfer of [...this.#downloads.keys(), ...this.#uploads.keys()]) this.drop(transfer);
  }

  #getUpload(upload: string): Upload {
    const entry = this.#uploads.get(upload);
    if (entry === undefined)
      throw labError('NO_SUCH_FILE', labMessage('lab.noUpload', { upload }), 'hint.selectFileAgain');
    return entry;
  }
}
