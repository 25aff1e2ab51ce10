import { createServer } from 'node:net';
import path from 'pathe';
import { expect, it } from 'vitest';
import { findPortOwner, formatStartFailure } from '#core/host/start-failure.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

it('identifies the process that listens on a port', async (context) => {
  requireFeature(context, 'procfs');
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as { readonly port: number };
  expect(findPortOwner(port)).toEqual({ pid: process.pid, name: path.basename(process.execPath) });
  const taken = Object.assign(new Error('listen EADDRINUSE'), { code: 'EADDRINUSE' });
  expect(formatStartFailure(taken, { port })).toMatch(
    new RegExp(
      `^Port ${port} is already in use by .+ \\(OS process ${process.pid}\\). Stop it or use another port.$`,
    ),
  );
  await new Promise((resolve) => server.close(resolve));
  expect(findPortOwner(port)).toBeUndefined();
});
