import { expect, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { validateProducer } from '#core/lab/clients/producers/validate-producer.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { getBroker } from '../../../../../support/lab/embedded-broker.ts';
import { createProducerSettings } from '../../../../../support/lab/running-lab.ts';
import { SimLab } from '../../../../../support/lab/sim-lab.ts';

test.each<[Partial<ProducerSettings>, string]>([
  [{ config: { 'compression.type': 'brotli' } }, 'Invalid value brotli'],
  [{ config: { 'linger.ms': 'soon' } }, 'linger.ms'],
  [{ config: { 'delivery.timeout.ms': '1' } }, 'delivery.timeout.ms'],
  [{ config: { 'partitioner.class': 'com.example.Mine' } }, 'com.example.Mine'],
  [{ config: { 'security.protocol': 'SSL' } }, 'only PLAINTEXT'],
  [{ config: { acks: '1' } }, 'idempotence'],
  [{ topic: '..' }, 'not allowed'],
  [{ topic: 'a_b' }, 'collides'],
  [{ topic: '__consumer_offsets' }, 'internal topic'],
])('rejects %j', async (overrides, message) => {
  const sim = await SimLab.start();
  getBroker(sim.lab).topicCreation.create({ name: 'a.b', partitions: 1, overrides: {} });
  const { errors } = await validateProducer(sim.lab, createProducerSettings(overrides));
  expect(errors).toEqual([expect.stringContaining(message)]);
  await sim.settle(sleep(sim.lab.clock, 50));
  expect(getBroker(sim.lab).connectionCount).toBe(0);
});

test.each([
  [{ retries: '0' }, /^ConfigException: Must set retries/],
  [{ 'linger.ms': 'soon' }, /^ConfigException: Invalid value soon/],
  [{ 'retry.backoff.ms': '-1' }, /^ConfigException: Invalid value -1/],
  [{ 'security.protocol': 'SSL' }, /^Invalid value SSL/],
])('names the exception only if Java throws one for %j', async (config, message) => {
  const sim = await SimLab.start();
  const settings = createProducerSettings({ config: { 'enable.idempotence': 'true', ...config } });
  expect((await validateProducer(sim.lab, settings)).errors).toEqual([expect.stringMatching(message)]);
});

test('reports silent changes to valid settings without contacting the broker', async () => {
  const sim = await SimLab.start();
  const { seq } = sim.lab.bus;
  const validate = (config: ProducerSettings['config']) =>
    validateProducer(sim.lab, createProducerSettings({ transactionalId: null, config }));
  expect(await validate({})).toEqual({ errors: [], notes: [], ignored: [] });
  expect((await validate({ retries: '0' })).notes).toEqual([
    expect.stringContaining('Idempotence will be disabled'),
  ]);
  await sim.settle(sleep(sim.lab.clock, 50));
  expect(sim.lab.journal.since(seq)).toEqual([]);
});

test('applies the rules of the exact client release instead of the profile', async () => {
  const sim = await SimLab.start();
  const settings = createProducerSettings({
    transactionalId: null,
    profile: '4.x',
    config: { retries: '0' },
  });
  // Idempotence is off by default in 2.8, so retries=0 does not disable it.
  expect(await validateProducer(sim.lab, { ...settings, release: '2.8' })).toEqual({
    errors: [],
    notes: [],
    ignored: [],
  });
});

test('names the settings that the producer ignores', async () => {
  const sim = await SimLab.start();
  const config = { 'lingr.ms': '5', 'group.id': 'billing', 'batch.size': '100' };
  expect((await validateProducer(sim.lab, createProducerSettings({ config }))).ignored).toEqual([
    { key: 'lingr.ms', nearest: 'linger.ms' },
    { key: 'group.id', nearest: null },
  ]);
});
