import { expect, test, vi } from 'vitest';
import { EventBus } from '#core/events/event-bus.ts';
import { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import type { ProcessConnection } from '#core/lab/clients/producers/producer-messages.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { createProducerSettings } from '../../../../../support/lab/running-lab.ts';

/** Launches a process that ignores every signal. */
async function launch(pauseMethod: 'signal' | 'pipe') {
  const clock = new SimClock();
  const bus = new EventBus(clock);
  const process = new LabProcess({
    id: 'A',
    workspace: 'sandbox',
    clientId: 'producer-A',
    connection: {} as ProcessConnection,
    settings: createProducerSettings({}),
    clock,
    bus,
    lists: { find: () => undefined },
    findFrame: () => null,
    getPlaying: () => undefined,
    takeOver: () => ({ letter: 'x', number: 0 }),
  });
  const stuck = { osPid: 1, send: vi.fn(), pause: vi.fn(), resume: vi.fn(), kill: vi.fn() };
  await process.launch({ pauseMethod, launch: async () => stuck, close: vi.fn() });
  return { clock, bus, process };
}

test.each([
  ['signal', 'SIGCONT'],
  ['pipe', 'resume'],
] as const)('times a pause by %s, unless the lab did not cause it', async (method, trigger) => {
  const { clock, bus, process } = await launch(method);
  const lines: string[] = [];
  bus.subscribe(({ type, data }) => void (type === 'process.output' && lines.push(data.text)));
  await clock.advance(1_000);
  await Promise.all([process.pause(), process.onMessage({ kind: 'paused' })]);
  await clock.advance(2_500);
  await Promise.all([process.resume(), process.onMessage({ kind: 'resumed' })]);
  process.onMessage({ kind: 'resumed' });
  expect(lines).toEqual([`${trigger}: paused for 2.50 s`, `${trigger}: resumed`]);
});

test.each(['signal', 'pipe'] as const)(
  'stays fenced after a pause by %s if the fatal error was reported before the process stopped',
  async (method) => {
    const { process } = await launch(method);
    const pausing = process.pause();
    process.onMessage({ kind: 'fatal', exception: 'ProducerFencedException' });
    process.onMessage({ kind: 'paused' });
    await pausing;
    expect(process.state).toBe('paused');
    await Promise.all([process.resume(), process.onMessage({ kind: 'resumed' })]);
    expect(process.state).toBe('fenced');
  },
);

test('reports a producer that the operating system does not kill', async () => {
  const { clock, process } = await launch('pipe');
  const killed = process.kill();
  await clock.advance(60_000);
  await expect(killed).rejects.toThrow('Producer A was killed but is still running');
  expect(process.state).not.toBe('dead');
});
