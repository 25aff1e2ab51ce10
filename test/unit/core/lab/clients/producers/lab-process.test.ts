import { expect, test, vi } from 'vitest';
import { EventBus } from '#core/events/event-bus.ts';
import { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import type { ProcessConnection } from '#core/lab/clients/producers/producer-messages.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { createProducerSettings } from '../../../../../support/lab/running-lab.ts';

test('reports a producer that the operating system does not kill', async () => {
  const clock = new SimClock();
  const process = new LabProcess({
    id: 'A',
    workspace: 'sandbox',
    clientId: 'producer-A',
    connection: {} as ProcessConnection,
    settings: createProducerSettings({}),
    clock,
    bus: new EventBus(clock),
    findFrame: () => null,
  });
  const stuck = { osPid: 1, send: vi.fn(), pause: vi.fn(), resume: vi.fn(), kill: vi.fn() };
  await process.launch({ pauseMethod: 'pipe', launch: async () => stuck, close: vi.fn() });
  const killed = process.kill();
  await clock.advance(60_000);
  await expect(killed).rejects.toThrow('Producer A was killed but is still running');
  expect(process.state).not.toBe('dead');
});
