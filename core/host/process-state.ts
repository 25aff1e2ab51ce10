import { readProcessState } from '#core/platform/node/process-info.ts';

const POLL_MS = 2;
const TIMEOUT_MS = 1_000;

/** Polls until the OS process state matches the predicate or cannot be read. Gives up after about a second. */
export async function waitForProcessState(pid: number, predicate: (state: string) => boolean): Promise<void> {
  for (let waitedMs = 0; waitedMs < TIMEOUT_MS; waitedMs += POLL_MS) {
    const state = readProcessState(pid);
    if (state === null || predicate(state)) return;
    await new Promise((resolve) => {
      setTimeout(resolve, POLL_MS);
    });
  }
}
