import path from 'pathe';
import { InlineScanWorker } from '#core/inspect/scan/scan-worker.ts';

/** An `InlineScanWorker` that records its offset summary requests. */
export class RecordingScanWorker extends InlineScanWorker {
  readonly asked: { readonly name: string; readonly fromSegment: number | undefined }[] = [];

  override startSummary(...args: Parameters<InlineScanWorker['startSummary']>) {
    const [{ path: requestedPath, fromSegment }] = args;
    this.asked.push({ name: path.basename(requestedPath), fromSegment });
    return super.startSummary(...args);
  }
}
