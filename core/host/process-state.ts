import { readProcessState } from '#core/platform/node/process-info.ts';

const POLL_MS = 2;
const WAIT_MS = 1_000;

/** Resolves when the state is as wanted, when it cannot be read, or after a second. */
export async function waitForProcessState(pid: number, isWanted: (state: string) => boolean): Promise<void> {
  for (let waitedMs = 0; waitedMs < WAIT_MS; waitedMs += POLL_MS) {
    const state = readProcessState(pid);
    if (state === null || isWanted(state)) return;
    await new Promise((resolve) => {
      setTimeout(resolve, POLL_MS);
    });
  }
}
