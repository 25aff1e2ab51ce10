/** Entry point of the log scan process. Handles requests from `ProcessScanWorker` and exits when the lab does. */

import { describeError } from '#core/base/message.ts';
import { Task } from '#core/base/task.ts';
import { computeOffsetSummary } from '#core/inspect/summary/offset-summary.ts';
import { NodeClock } from '#core/platform/node/node-clock.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import type { ScanProcessRequest, ScanReport } from './process-scan-worker.ts';

/** Time slices can be long here: the event loop only handles cancellation and disconnection. */
const SLICE_MS = 20;

const platform = { clock: new NodeClock(), disk: new NodeDisk() };
const running = new Map<number, AbortController>();

function report(message: ScanReport): void {
  process.send?.(message);
}

async function run({ id, options }: Extract<ScanProcessRequest, { kind: 'summary' }>): Promise<void> {
  const abort = new AbortController();
  const task = new Task({
    signal: abort.signal,
    clock: platform.clock,
    sliceMs: SLICE_MS,
    onProgress: (progress) => report({ kind: 'progress', id, progress }),
  });
  running.set(id, abort);
  try {
    report({ kind: 'done', id, summary: await computeOffsetSummary(platform, options, task) });
  } catch (error) {
    const { name } = error instanceof Error ? error : new Error(String(error));
    report({ kind: 'failed', id, name, message: describeError(error) });
  } finally {
    running.delete(id);
  }
}

process.on('message', (message) => {
  const request = message as ScanProcessRequest;
  if (request.kind === 'cancel') running.get(request.id)?.abort();
  else void run(request);
});
process.on('disconnect', () => process.exit(0));
