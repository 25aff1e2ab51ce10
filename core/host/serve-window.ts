import type { Cancel } from '#core/base/clock.ts';
import { serveWindow as serve } from '#core/lab/serve-window.ts';
import type { LabTransport } from '#core/lab-api/transport.ts';
import type { RunningLab } from './start-lab.ts';

/** Serves one window's calls until it disconnects or the returned function is called. */
export function serveWindow({ lab }: RunningLab, transport: LabTransport): Cancel {
  return serve(lab, transport);
}
