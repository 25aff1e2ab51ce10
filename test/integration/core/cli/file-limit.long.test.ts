import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test, vi } from 'vitest';
import { NodeNetwork } from '#core/platform/node/node-network.ts';
import {
  buildValueBatch,
  createTopic,
  produceTo,
  TestClient,
} from '../../../support/broker/broker-harness.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

test('serves 300 partitions and survives 300 connections with 256 file handles', async (context) => {
  requireFeature(context, 'shell');
  const data = createTestDirectory();
  const command = [process.execPath, 'dist/cli.cjs', 'broker', '--port', '0', '--data', data];
  const broker = spawn('sh', ['-c', 'ulimit -n 256 && exec "$@"', 'sh', ...command]);
  onTestFinished(() => {
    broker.kill('SIGKILL');
    removeRecursively(data);
  });
  const port = Number(String(await once(broker.stdout, 'data')).split(':')[1]);
  const connect = async () => new TestClient(await new NodeNetwork().connect('127.0.0.1', port));
  const client = await connect();
  await createTopic(client, 't', { partitions: 300 });
  for (let partition = 0; partition < 300; partition++)
    expect((await produceTo(client, 't', buildValueBatch(['a']), partition)).errorCode).toBe(0);

  const flood = await Promise.all(Array.from({ length: 300 }, connect));
  expect(await Promise.race(flood.map((other) => other.next()))).toBe('closed');
  for (const other of flood) other.close();
  await vi.waitFor(async () => createTopic(await connect(), 'later'), { timeout: 20_000 });
  expect(await produceTo(client, 't', buildValueBatch(['b']))).toMatchObject({
    errorCode: 0,
    baseOffset: 1,
  });
  broker.kill('SIGTERM');
  const [exit, errors] = await Promise.all([once(broker, 'exit'), text(broker.stderr)]);
  expect(exit, errors).toEqual([0, null]);
});
