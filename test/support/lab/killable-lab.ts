import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { requireNonNull } from '#core/base/assert.ts';
import { createSocketTransport } from '#core/host/loopback-host.ts';
import { LabClient } from '#core/lab-api/client.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { CLI_PATH } from '../system/cli.ts';
import { toNativePath } from '../system/files.ts';
import { LabUser } from './lab-user.ts';

/** A lab in an OS process of its own. */
export type KillableLab = Awaited<ReturnType<typeof launchKillableLab>>;

/** Starts `fencepost lab` with its own temporary folder, and connects to it as a window does. The end of the test kills it. */
export async function launchKillableLab(data: string, temporary: string) {
  const folder = toNativePath(temporary);
  const child = spawn(
    process.execPath,
    [CLI_PATH, 'lab', '--no-open', '--json', '--port', '0', '--data', data],
    {
      env: { ...process.env, TMPDIR: folder, TEMP: folder, TMP: folder },
      stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
    },
  );
  const exited = once(child, 'exit');
  const kill = () => {
    child.kill('SIGKILL');
    return exited;
  };
  onTestFinished(async () => void (await kill()));
  const [line] = await once(createInterface(requireNonNull(child.stdout, 'a pipe')), 'line');
  const { host, hash } = new URL(JSON.parse(line).open);
  const socket = new WebSocket(`ws://${host}/socket?token=${hash.slice(1)}`).on('error', () => undefined);
  await once(socket, 'open');
  const client = new LabClient(createSocketTransport(socket));
  const user = new LabUser({
    platform: createNodePlatform(),
    call: (name, input) => client.call(name, input),
    waitFor: (assertion) => vi.waitFor(assertion, { timeout: 60_000 }),
    settle: (promise) => promise,
    relaunch: () => Promise.reject(new Error('The test relaunches the lab')),
  });
  return { child, exited, kill, client, user };
}
