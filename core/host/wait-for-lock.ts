import { setTimeout as delay } from 'node:timers/promises';
import { isDiskError } from '#core/base/disk-error.ts';
import { acquireLock } from '#core/platform/node/lock-file.ts';

const RETRY_MS = 200;

/**
 * Takes a lock file as soon as its holder has released it or has exited.
 * @returns Undefined if the file cannot be written, as on a read-only or full disk.
 */
export async function waitForLock(path: string): Promise<{ release(): void } | undefined> {
  for (;;) {
    try {
      return acquireLock(path);
    } catch (error) {
      if (!isDiskError(error)) throw error;
      if (error.code !== 'ELOCKED') return undefined;
    }
    await delay(RETRY_MS);
  }
}
