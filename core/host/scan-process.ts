/** Entry point of the log scan process. Handles requests from `ProcessScanWorker` and exits when the lab does. */

import { ScanControl } from '#core/inspect/scan/scan-control.ts';
import { computeOffsetSummary } from '#core/inspect/summary/offset-summary.ts';
import { NodeClock } from '#core/platform/node/node-clock.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import type { ScanProcessRequest, ScanReport } from './scan-messages.ts';

/** Time slices can be long here: the event loop only handles cancellation and disconnection. */
const SLICE_MS = 20;

const platform = { clock: new NodeClock(), disk: new NodeDisk() };
const running = new Map<number, ScanControl>();

function report(message: ScanReport): void {
  process.send?.(message);
}

async function run({ id, options }: Extract<ScanProcessRequest, { kind: 'census' }>): Promise<void> {
  const control = new ScanControl({
    clock: platform.clock,
    sliceMs: SLICE_MS,
    onProgress: (progress) => report({ kind: 'progress', id, progress }),
  });
  running.set(id, control);
  try {
    report({ kind: 'done', id, census: await computeOffsetSummary(platform, options, control) });
  } catch (error) {
    const { name, message } = error instanceof Error ? error : new Error(String(error));
    report({ kind: 'failed', id, name, message });
  } finally {
    running.delete(id);
  }
}

process.on('message', (message) => {
  const request = message as ScanProcessRequest;
  if (request.kind === 'cancel') running.get(request.id)?.cancel();
  else void run(request);
});
process.on('disconnect', () => process.exit(0));
