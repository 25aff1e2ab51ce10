import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import { SandboxLab } from './sandbox-lab.ts';

/** Starts a `server` lab with an open transaction of `theirs-1` in topic `theirs`, and connects another lab to it read-only. */
export async function startRemoteLab(version: TransactionVersion = 2) {
  const server = await SandboxLab.start(version);
  await server.openTransaction('sandbox', 'theirs', 'theirs-1');
  const local = await SandboxLab.start();
  const lab = await local.lab.remote.connect({ bootstrap: server.lab.cluster.bootstrap });
  return { server, local, lab, calls: createLabHandlers(lab) };
}
