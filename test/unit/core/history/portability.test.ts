import { runInNewContext } from 'node:vm';
import { build, type Rolldown } from 'vite';
import { expect, it } from 'vitest';

it('builds a history in a context without Node.js', async () => {
  const [bundle] = (await build({
    configFile: false,
    logLevel: 'silent',
    build: {
      write: false,
      minify: false,
      lib: { entry: 'core/history/history.ts', formats: ['iife'], name: 'bundle' },
      rolldownOptions: { treeshake: false },
    },
  })) as Rolldown.RolldownOutput[];
  const code = bundle?.output[0].code ?? '';
  expect(code.match(/\b(Buffer\.|require\().*/g)).toBeNull();

  const { History } = runInNewContext(`${code}; bundle`);
  const history = new History(() => null);
  const data = { topic: 'orders', partition: 0, logStartOffset: 3 };
  history.add({ seq: 1, atMs: 0, type: 'log.startRaised', data }, false);
  expect(history.partitions.find(data).getReplica(undefined).getOffsets(1).logStartOffset).toBe(3);
});
