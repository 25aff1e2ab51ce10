import { describe, expect, it } from 'vitest';
import { type AnyEvent, EventBus } from '#core/events/event-bus.ts';
import { Journal } from '#core/events/journal.ts';
import { SimClock } from '#core/sim/sim-clock.ts';

function publish(bus: EventBus, count: number): void {
  for (let i = 0; i < count; i++) bus.publish('connection.closed', { connection: i });
}

describe('the event journal', () => {
  it('retains the newest events and returns them in order from any sequence number', () => {
    const bus = new EventBus(new SimClock());
    const journal = new Journal(bus, { eventsMax: 10 });
    expect(journal.since(0)).toEqual([]);
    for (let total = 1; total <= 35; total++) {
      publish(bus, 1);
      const first = Math.max(1, total - 9);
      expect(journal.hasAllSince(first - 1)).toBe(true);
      if (first > 1) expect(journal.hasAllSince(first - 2)).toBe(false);
      for (let since = 0; since <= total + 1; since++) {
        const expected = Array.from({ length: total }, (_, i) => i + 1).filter(
          (n) => n > since && n >= first,
        );
        expect(journal.since(since).map((event) => event.seq)).toEqual(expected);
      }
    }
  });

  it('evicts the oldest events when they are large', () => {
    const bus = new EventBus(new SimClock());
    const journal = new Journal(bus);
    const reason = 'x'.repeat(1024 * 1024);
    for (let i = 0; i < 200; i++) bus.publish('connection.rejected', { connection: i, reason });
    const { length } = journal.since(0);
    expect(length).toBeLessThan(50);
    expect(journal.since(199)).toHaveLength(1);
    expect([journal.hasAllSince(199 - length), journal.hasAllSince(200 - length)]).toEqual([false, true]);
  });

  it('looks up by sequence number when a filter leaves gaps', () => {
    const bus = new EventBus(new SimClock());
    const accepts = (event: AnyEvent): boolean => event.seq % 3 === 0;
    const journal = new Journal(bus, { eventsMax: 4, accepts });
    publish(bus, 20);
    expect(journal.since(0).map((event) => event.seq)).toEqual([9, 12, 15, 18]);
    expect(journal.since(12).map((event) => event.seq)).toEqual([15, 18]);
    expect(journal.since(13).map((event) => event.seq)).toEqual([15, 18]);
    expect([5, 6].map((seq) => journal.hasAllSince(seq))).toEqual([false, true]);
  });

  it('unsubscribes on close', () => {
    const bus = new EventBus(new SimClock());
    const journal = new Journal(bus);
    journal.close();
    publish(bus, 3);
    expect(journal.since(0)).toEqual([]);
    expect(bus.isObserved).toBe(false);
  });
});
