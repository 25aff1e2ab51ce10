import { expect, test } from 'vitest';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { CallName, InputOf, OutputOf } from '#core/lab-api/contract.ts';
import { DEFAULT_SETTINGS } from '../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';
import { copyRecursively, createTestDirectory } from '../../../support/system/files.ts';

const A = { process: 'A' };

async function start(options: { readonly directory?: string } = {}) {
  const sim = await SimLab.start(1, options);
  const call = <N extends CallName>(name: N, input: InputOf<N>) =>
    sim.settle(Promise.resolve(createLabHandlers(sim.lab)[name](input as never))) as Promise<OutputOf<N>>;
  const send = async ({ id: processId }: { readonly id: string }, count = 1) => {
    await sim.waitFor(() => expect(sim.lab.processes.get(processId).state).toBe('running'));
    await call('producers.setRecords', { process: processId, count });
    await call('producers.send', { process: processId });
    await call('producers.flush', { process: processId });
  };
  const add = (transactionalId: string | null, topic = 'payments') =>
    call('producers.start', { ...DEFAULT_SETTINGS, transactionalId, topic });
  const listKeys = async (topic = 'payments') =>
    (await call('lanes.list', { topics: [topic], recordsMax: 50 })).value.map(({ batches }) =>
      batches.flatMap((batch) => (batch.marker ? [] : batch.records.map((record) => record.key))),
    );
  const readKeys = async (topic?: string) => (await listKeys(topic)).flat().sort().join(' ');
  return { sim, call, send, add, listKeys, readKeys };
}

test('gives each producer of a topic its own keys, also after the others were removed', async () => {
  const { sim, add, send, listKeys, readKeys } = await start();
  for (let count = 1; count <= 10; count++) {
    const producer = await add(count % 2 === 0 ? null : `id-${count}`);
    await send(producer, 2);
    await sim.settle(sim.lab.processes.remove(sim.lab.processes.get(producer.id)));
    const partitions = await listKeys();
    expect(new Set(partitions.flat()).size).toBe(2 * count);
    if (count <= 4) expect(partitions.map((keys) => keys.at(-1)?.at(-1))).toEqual(['1', '2']);
    if (count <= 4) expect(partitions[1]).toHaveLength(count);
    if (count === 3) await sim.relaunch();
  }
  await send(await add('other', 'invoices'), 2);
  expect(await readKeys('invoices')).toBe('x-1 x-2');
  await sim.settle(sim.lab.reset({ includeProgress: false }));
  await send(await add(null));
  expect(await readKeys()).toBe('x-1');
});

test.each([
  ['id', 'x-1 x-1 x-1 x-1'],
  [null, 'g-1 n-1 x-1 x-2'],
])('repeats only aborted work in the new instances of transactional.id %s', async (id, keys) => {
  const { sim, call, add, send, readKeys } = await start();
  await send(await add(id));
  await call('producers.kill', A);
  await send(await call('producers.restart', A));
  await send(await call('producers.startSecondInstance', A));
  await sim.relaunch();
  await send(await call('producers.restart', A));
  expect(await readKeys()).toBe(keys);
});

test('auto-sends other keys from a second instance without a transactional.id', async () => {
  const { sim, call, add, send, readKeys } = await start();
  await send(await add(null));
  await call('producers.startAuto', A);
  await call('producers.startSecondInstance', A);
  await sim.waitFor(async () => expect(await readKeys()).toBe('g-1 x-1 x-2'));
});

test('does not repeat a record that was committed just before the lab was killed', async () => {
  const first = await start();
  await first.send(await first.add('id'));
  await first.call('producers.commit', A);
  const directory = createTestDirectory({ prefersMemory: true });
  copyRecursively(first.sim.lab.directory, directory, (name) => !name.endsWith('lock'));
  const { call, send, readKeys } = await start({ directory });
  await send(await call('producers.restart', A));
  expect(await readKeys()).toBe('g-1 x-1');
});

test('starts a new letter at 1', async () => {
  const { call, add, send, readKeys } = await start();
  const producer = await add('id');
  await send(producer, 2);
  await call('producers.commit', A);
  await send(
    await call('producers.configure', { ...A, settings: { ...producer.settings, transactionalId: null } }),
  );
  expect(await readKeys()).toBe('g-1 x-1 x-2');
});
