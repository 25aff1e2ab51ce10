import { describe, expect, expectTypeOf, it, vi } from 'vitest';
import { verbatim } from '#core/base/message.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { type EventBatch, EventFeed } from '#core/events/event-feed.ts';
import type { Json } from '#core/events/events.ts';
import { Journal } from '#core/events/journal.ts';
import { LabClient } from '#core/lab-api/client.ts';
import type { CallName, LabHandlers, OutputOf } from '#core/lab-api/contract.ts';
import { createLabFailure, LabError, labError } from '#core/lab-api/lab-error.ts';
import { serveLab } from '#core/lab-api/server.ts';
import type { LabView } from '#core/lab-api/views/lab-views.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { createTransportPair } from '../../../support/lab/transport-pair.ts';

function setUp(handlers: Partial<LabHandlers>) {
  const clock = new SimClock();
  const bus = new EventBus(clock);
  const journal = new Journal(bus);
  const [windowEnd, labEnd] = createTransportPair();
  const stop = serveLab({
    transport: labEnd,
    getHandlers: () => handlers as LabHandlers,
    openFeed: (send) => new EventFeed({ clock, bus, journal, send }),
    describeFailure: (error) =>
      createLabFailure({ code: 'FAILED', exception: null, message: verbatim(String(error)), hint: null }),
  });
  return { clock, bus, windowEnd, stop, client: new LabClient(windowEnd) };
}

describe('lab API calls (INV-15)', () => {
  it("returns the handler's result with the contract's type", async () => {
    const { client } = setUp({
      'topics.create': () => undefined,
      'producers.send': async ({ process: processId }) => createProcessView(processId),
    });
    await expect(client.call('topics.create', { topic: 'orders', partitions: 2 })).resolves.toBeNull();
    const sent = await client.call('producers.send', { process: 'A' });
    expect(sent.id).toBe('A');
    expectTypeOf<OutputOf<'lab.describe'>>().toEqualTypeOf<LabView>();
  });

  it("rejects with the handler's LabError, or with FAILED for any other error", async () => {
    const { client } = setUp({
      'producers.kill': () => {
        throw labError('NO_SUCH_PROCESS', verbatim('There is no process Z.'), 'hint.selectAnother');
      },
      'producers.pause': () => Promise.reject(new TypeError('oops')),
    });
    const rejection = await client.call('producers.kill', { process: 'Z' }).catch((error: unknown) => error);
    expect(rejection).toBeInstanceOf(LabError);
    expect((rejection as LabError).failure).toMatchObject({
      code: 'NO_SUCH_PROCESS',
      exception: null,
      message: 'There is no process Z.',
      hint: 'Select a different one.',
    });
    await expect(client.call('producers.pause', { process: 'Z' })).rejects.toMatchObject({
      failure: { code: 'FAILED', message: 'TypeError: oops' },
    });
  });

  it.each(['constructor', 'toString', '__proto__', 'lab.destroy', ''])(
    'rejects the unknown call name %j',
    async (name) => {
      const { client } = setUp({});
      await expect(client.call(name as CallName, null)).rejects.toMatchObject({
        failure: { code: 'UNKNOWN_CALL' },
      });
    },
  );

  it.each<[CallName, Json]>([
    ['producers.setRecords', { process: 'A', count: -1 }],
    ['producers.send', {}],
    ['topics.create', { topic: '../etc', partitions: 1 }],
    ['lab.setTransactionVersion', { transactionVersion: 3 }],
    ['lab.describe', {}],
    ['logs.batches', { topic: 'a', partition: 0, fromOffset: 1.5, direction: 'up', recordsMax: 10 }],
  ])('rejects %s with the invalid input %j before calling the handler', async (name, input) => {
    const handler = vi.fn();
    const { client } = setUp({ [name]: handler });
    await expect(client.call(name, input as never)).rejects.toMatchObject({ failure: { code: 'BAD_INPUT' } });
    expect(handler).not.toHaveBeenCalled();
  });

  it('rejects pending and later calls when the lab disconnects', async () => {
    const { client, stop } = setUp({ 'producers.kill': () => new Promise(() => undefined) });
    const pending = client.call('producers.kill', { process: 'A' });
    const closed = new Promise<void>((resolve) => client.onClose(resolve));
    stop();
    await expect(pending).rejects.toMatchObject({ failure: { code: 'DISCONNECTED' } });
    await closed;
    expect(client.isClosed).toBe(true);
    await expect(client.call('demo.reset', null)).rejects.toMatchObject({
      failure: { code: 'DISCONNECTED' },
    });
  });
});

describe('malformed messages', () => {
  it.each([null, 'hello', { kind: 'call' }, { kind: 'fly' }, []])(
    'disconnects a client that sends %j',
    async (message) => {
      const { client, windowEnd } = setUp({});
      const closed = new Promise<void>((resolve) => client.onClose(resolve));
      windowEnd.send(message as Json);
      await closed;
    },
  );
});

describe('event subscriptions', () => {
  it('delivers events in batches, with at most two batches unacknowledged', async () => {
    const { client, bus, clock } = setUp({});
    const batches: EventBatch[] = [];
    let draw: () => void = () => undefined;
    const drawn = new Promise<void>((resolve) => {
      draw = resolve;
    });
    client.subscribe({
      sinceSeq: 0,
      onBatch: (batch) => {
        batches.push(batch);
        return drawn;
      },
    });
    for (let i = 0; i < 1_100; i++) bus.publish('connection.closed', { connection: i });
    await clock.advance(1_000);
    expect(batches).toHaveLength(2);
    draw();
    await clock.advance(1_000);
    expect(batches.flatMap((batch) => batch.events)).toHaveLength(1_100);
  });

  it('stops delivering events after the client unsubscribes', async () => {
    const { client, bus, clock } = setUp({});
    const onBatch = vi.fn();
    const cancel = client.subscribe({ sinceSeq: 0, onBatch });
    bus.publish('connection.closed', { connection: 1 });
    await clock.advance(1_000);
    expect(onBatch).toHaveBeenCalledOnce();
    cancel();
    await clock.advance(1_000);
    bus.publish('connection.closed', { connection: 2 });
    await clock.advance(1_000);
    expect(onBatch).toHaveBeenCalledOnce();
  });
});

function createProcessView(id: string): Awaited<ReturnType<LabHandlers['producers.send']>> {
  return {
    id,
    name: 'p',
    outputTopics: [],
    osPid: 1,
    status: 'running',
    heldEpoch: null,
    state: 'running',
    sinceMs: 0,
    startedAtMs: 0,
    endedAtMs: null,
    exit: null,
    settings: {
      name: 'p',
      transactionalId: null,
      topic: 't',
      recordsPerTransaction: 1,
      transactionsPerSecond: 0,
      transactionTimeoutMs: 60_000,
      config: {},
    },
    pendingRecords: 0,
    clientState: null,
    coordinatorState: null,
    openTransaction: null,
    workspace: 'sandbox',
    role: 'producer',
    clientId: 'orders-A',
    pauseMethod: 'signal',
    output: [],
    availableCommands: [],
  };
}
