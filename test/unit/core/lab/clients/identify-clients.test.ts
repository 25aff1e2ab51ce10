import { expect, it } from 'vitest';
import { EventBus } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import { identifyClients } from '#core/lab/clients/external/identify-clients.ts';
import type { LabContext } from '#core/lab/runs/lab-context.ts';
import { SimClock } from '#core/sim/sim-clock.ts';

it.each([
  { misses: 1, osPids: [4711], lookupCount: 2 },
  { misses: Infinity, osPids: [], lookupCount: 3 },
])(
  'looks again for an owner that is missed $misses times, but not for ever',
  async ({ misses, ...expected }) => {
    const clock = new SimClock();
    const bus = new EventBus(clock);
    const workspaces = { isLabClient: () => false } as unknown as LabContext['workspaces'];
    const seen = { osPids: [] as number[], lookupCount: 0 };
    bus.subscribe(({ type, data }) => type === 'connection.identified' && seen.osPids.push(data.osPid));
    identifyClients(
      { bus, clock, workspaces },
      async () => new Map(++seen.lookupCount > misses ? [[50_123, 4711]] : []),
    );
    bus.publish('connection.opened', { connection: 1, remoteAddress: '127.0.0.1:50123' });
    bus.publish('frame.exchanged', { connection: 1, clientId: 'billing' } as EventPayload<'frame.exchanged'>);
    await clock.advance(60_000);
    expect(seen).toEqual(expected);
  },
);
