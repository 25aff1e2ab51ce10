import { describe, expect, it, vi } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { SequenceLab } from '../../../../../support/lab/sequence-lab.ts';

const NO_IDEMPOTENCE = { 'enable.idempotence': 'false' };

/** A real socket reports no close while the broker has stopped reading it, but a simulated one does. */
function delayCloseEvents({ sim: { lab } }: SequenceLab): void {
  const publish = lab.bus.publish.bind(lab.bus);
  vi.spyOn(lab.bus, 'publish').mockImplementation((...event) => {
    if (event[0] === 'connection.closed') lab.clock.schedule(5000, () => publish(...event));
    else publish(...event);
  });
}

describe('sequence view', () => {
  it.each([
    ['loseResponse', 'false', 'appended response:lost noResponse request appended response', 'duplicated'],
    [
      'loseResponse',
      'true',
      'appended response:lost noResponse request deduplicated response',
      'deduplicated',
    ],
    ['loseRequest', 'false', 'request:lost noResponse request appended response', 'retried'],
  ] as const)(
    'draws the retry after %s with enable.idempotence=%s',
    async (kind, idempotence, steps, outcome) => {
      const lab = await SequenceLab.start();
      const producer = await lab.startProducer({ config: { 'enable.idempotence': idempotence } });
      await lab.addFault('Produce', { kind });
      await lab.send(producer, 'A');
      const view = await lab.view(producer);
      expect(await lab.outline(producer)).toContain(steps);
      expect(view.items.find((item) => item.kind === 'noResponse')?.isTimeout).toBe(true);
      expect(view.logs[0]?.outcome?.kind).toBe(outcome);
      expect(view.logs[0]?.cells.map(({ duplicate }) => duplicate)).toEqual(
        outcome === 'duplicated' ? [null, 'certain'] : [null],
      );
      expect(await lab.readLaneDuplicates()).toEqual(
        outcome === 'duplicated'
          ? { 1: { confidence: 'certain', count: 1, original: { partition: 0, offset: 0 } } }
          : {},
      );
    },
  );

  it.each([
    ['loseRequest', true],
    ['disconnect', false],
  ] as const)('reports whether an EndTxn timed out after %s', async (kind, isTimeout) => {
    const lab = await SequenceLab.start();
    const producer = await lab.startProducer({ transactionalId: 'pay' });
    await lab.run(producer, 'begin');
    await lab.send(producer, 'A');
    await lab.addFault('EndTxn', { kind });
    await lab.run(producer, 'commit');
    const { items } = await lab.view(producer);
    expect(items.filter((item) => item.kind === 'noResponse')).toMatchObject([{ api: 'EndTxn', isTimeout }]);
  });

  it('draws what commands observed outside Kafka, with one row for the failures of a starting instance', async () => {
    const lab = await SequenceLab.start();
    const producer = await lab.startProducer({});
    const observe = (id: string, ...kinds: readonly ('sent' | 'accepted' | 'failed' | 'stored')[]) => {
      for (const kind of kinds)
        lab.sim.lab.bus.publish('command.observed', { kind, id, clientId: producer.clientId });
    };
    for (const id of ['a', 'b', 'c']) observe(id, 'sent', 'failed');
    observe('d', 'sent');
    await lab.send(producer, 'd');
    observe('d', 'failed', 'stored');
    observe('e', 'stored', 'stored');
    const { items } = await lab.view(producer);
    expect(items.filter((item) => 'ids' in item)).toMatchObject([
      { outcome: 'failed', count: 3 },
      { outcome: 'sent', ids: ['d'] },
      { outcome: 'failed', ids: ['d'] },
      { kind: 'rowsRead', ids: ['d', 'e'], isRepeated: false },
      { kind: 'rowsRead', ids: ['e'], isRepeated: true },
    ]);
  });

  it('draws a database fault between the requests before and after it', async () => {
    const lab = await SequenceLab.start();
    const producer = await lab.startProducer({});
    lab.sim.lab.bus.publish('database.changed', { change: 'down' });
    await lab.send(producer, 'A');
    lab.sim.lab.bus.publish('database.changed', { change: 'up' });
    const { items } = await lab.view(producer);
    expect(items.filter(({ kind }) => kind === 'database' || kind === 'appended')).toMatchObject([
      { change: 'down' },
      { kind: 'appended' },
      { change: 'up' },
    ]);
  });

  it('draws a timeout before the retries if the broker does not read the close', async () => {
    const lab = await SequenceLab.start();
    const producer = await lab.startProducer({});
    await lab.addFault('Produce', { kind: 'loseRequest' });
    delayCloseEvents(lab);
    await lab.sendPipelined(producer, 3);
    expect(await lab.outline(producer)).toContain('request:lost noResponse request appended');
    await lab.sim.settle(sleep(lab.sim.lab.clock, 6000));
    const timeouts = (await lab.view(producer)).items.filter((item) => item.kind === 'noResponse');
    expect(timeouts).toMatchObject([{ isTimeout: true, waitedMs: expect.closeTo(300, -2) }]);
  });

  it("does not attribute a restarted producer's timeout to the request of the killed one", async () => {
    const lab = await SequenceLab.start();
    const producer = await lab.startProducer({});
    await lab.addFault('Produce', { kind: 'loseResponse' });
    lab.send(producer, 'A').catch(() => undefined);
    await lab.sim.settle(lab.waitForEvent('fault.applied'));
    await lab.sim.settle(producer.kill());
    const { process: restarted, ready } = await lab.sim.settle(lab.sim.lab.processes.restart(producer));
    await lab.sim.settle(ready);
    await lab.addFault('Produce', { kind: 'loseRequest' });
    delayCloseEvents(lab);
    await lab.sendPipelined(restarted, 3);
    const { items } = await lab.view(restarted);
    expect(items.filter((item) => item.kind === 'noResponse')).toMatchObject([
      { isTimeout: false },
      { isTimeout: true },
    ]);
  });

  it('notes the PID and epoch of a killed producer', async () => {
    const lab = await SequenceLab.start();
    const producer = await lab.startProducer({ transactionalId: 'pay' });
    await lab.sim.settle(producer.kill());
    const { items } = await lab.view(producer);
    expect(items.at(-1)).toMatchObject({
      change: 'killed',
      lastProducerIdAndEpoch: { producerId: 0, producerEpoch: 0 },
    });
  });

  it('draws a closed connection before the failed send(), even if the producer reports first', async () => {
    const lab = await SequenceLab.start();
    const producer = await lab.startProducer({ config: { ...NO_IDEMPOTENCE, retries: '0' } });
    await lab.addFault('Produce', { kind: 'loseRequest' });
    const closed = lab.waitForEvent('connection.closed');
    await expect(lab.send(producer, 'A')).rejects.toThrow();
    await lab.sim.settle(closed);
    expect(await lab.outline(producer)).toBe('request:lost noResponse sendFailed');
  });

  it("marks another client's duplicate after a response that was delayed beyond its timeout", async () => {
    const lab = await SequenceLab.start();
    const [other, producer] = [
      await lab.startProducer({}),
      await lab.startProducer({ config: NO_IDEMPOTENCE }),
    ];
    await lab.send(other, 'A');
    await lab.addFault('Produce', { kind: 'delay', delayMs: 320, phase: 'response' });
    await lab.send(producer, 'B');
    for (const client of [producer, other])
      expect((await lab.view(client)).logs[0]?.cells.map(({ duplicate }) => duplicate)).toEqual([
        null,
        null,
        'certain',
      ]);
  });

  it('draws an injected error as a rejection although acks=0 gets no response', async () => {
    const lab = await SequenceLab.start();
    const producer = await lab.startProducer({ config: { ...NO_IDEMPOTENCE, acks: '0' } });
    await lab.addFault('Produce', { kind: 'error', error: 'NOT_LEADER_OR_FOLLOWER' });
    const closed = lab.waitForEvent('connection.closed');
    await lab.send(producer, 'A');
    await lab.sim.settle(closed);
    expect(await lab.outline(producer)).toBe('request rejected');
    expect((await lab.view(producer)).logs[0]?.outcome?.kind).toBe('rejected');
  });

  it('folds acknowledged equal records and does not mark them as duplicates', async () => {
    const lab = await SequenceLab.start();
    const producer = await lab.startProducer({ config: NO_IDEMPOTENCE });
    for (let i = 0; i < 6; i++) await lab.send(producer, 'A');
    const { items, logs } = await lab.view(producer);
    expect(logs[0]?.cells.filter(({ duplicate }) => duplicate !== null)).toEqual([]);
    expect(await lab.readLaneDuplicates()).toEqual({});
    const folds = items.filter((item) => item.kind === 'fold');
    expect(folds.map(({ counts }) => counts)).toEqual([{ Produce: 4 }]);
    expect((await lab.view(producer, { expanded: folds.map(({ range }) => range) })).items).toHaveLength(18);
    expect((await lab.view(producer, { at: items[1]?.seq })).logs[0]?.cells).toHaveLength(1);
  });

  it('draws a broker crash, which loses a held ACK, and the deduplicated retry after recovery', async () => {
    const lab = await SequenceLab.start();
    const producer = await lab.startProducer({ config: { 'request.timeout.ms': '30000' } });
    await lab.addFault('Produce', { kind: 'hold', phase: 'response' });
    const held = lab.waitForEvent('fault.applied');
    const sent = producer.command({ kind: 'send', count: 1, records: null });
    await lab.sim.settle(held);
    for (const call of ['broker.crash', 'broker.start'] as const)
      await lab.sim.settle(Promise.resolve(lab.calls[call](null)));
    await lab.sim.settle(sent);
    expect(await lab.outline(producer)).toMatch(
      /appended response:lost .*broker broker request deduplicated response$/,
    );
    expect((await lab.view(producer)).heldFrames).toEqual([]);
  });

  it('draws the fetched partition and the offset commit of a consumer', async () => {
    const lab = await SequenceLab.start();
    const producer = await lab.startProducer({});
    await lab.send(producer, 'A');
    const { topic } = producer.settings;
    const committed = lab.waitForEvent('group.offsetCommitted');
    const starting = lab.calls['consumers.start']({
      topic,
      groupId: 'billing',
      isolation: 'read_committed',
      commitMode: 'auto',
      output: null,
    });
    const [consumer] = await lab.sim.settle(Promise.all([starting, committed]));
    const { items, logs } = await lab.view(consumer);
    expect(items.find((item) => item.kind === 'offsetCommitted')).toMatchObject({
      offset: 1,
      isPending: false,
    });
    expect(logs).toMatchObject([{ topic, cells: [{ record: { value: 'A' } }] }]);
  });

  it('does not present a later record as stored once', async () => {
    const lab = await SequenceLab.start();
    const producer = await lab.startProducer({});
    await lab.addFault('Produce', { kind: 'loseResponse' });
    await lab.send(producer, 'A');
    await lab.send(producer, 'A');
    expect((await lab.view(producer)).logs[0]?.outcome).toBeNull();
  });

  it('counts live times from the start of the lab, like the request list', async () => {
    const lab = await SequenceLab.start();
    const producer = await lab.startProducer({ config: NO_IDEMPOTENCE });
    await lab.send(producer, 'A');
    expect((await lab.view(producer)).startedAtMs).toBe(lab.sim.lab.startedAtMs);
  });

  it('counts the offsets and the rows that it leaves out', async () => {
    const lab = await SequenceLab.start();
    const producer = await lab.startProducer({});
    for (let i = 0; i < 40; i++) {
      await lab.addFault('Produce', { kind: 'loseResponse' });
      await lab.send(producer, `m${i}`);
    }
    const { logs, omittedItems, isComplete } = await lab.view(producer);
    expect(logs).toMatchObject([{ earlierCount: 28, cells: { length: 12 } }]);
    expect(omittedItems).toBeGreaterThan(0);
    expect(isComplete).toBe(true);
  });

  it('reports evicted events', async () => {
    const lab = await SequenceLab.start();
    const producer = await lab.startProducer({});
    expect((await lab.view(producer)).isComplete).toBe(true);
    const { bus, history } = lab.sim.lab;
    while (history.isComplete) bus.publish('demo.changed', {});
    expect((await lab.view(producer)).isComplete).toBe(false);
  });

  it('marks a held original that is appended after its retry', async () => {
    const lab = await SequenceLab.start();
    const producer = await lab.startProducer({ config: NO_IDEMPOTENCE });
    await lab.addFault('Produce', { kind: 'hold' });
    await lab.send(producer, 'A');
    const [frame = 0] = (await lab.view(producer)).heldFrames;
    await lab.calls['faults.release']({ frame, outcome: 'released' });
    await lab.send(producer, 'B');
    expect(await lab.outline(producer)).toContain('request:released appended response:lost');
    expect(await lab.readLaneDuplicates()).toEqual({
      1: { confidence: 'certain', count: 1, original: { partition: 0, offset: 0 } },
    });
    expect(await lab.view(producer)).toMatchObject({
      heldFrames: [],
      logs: [{ outcome: { kind: 'duplicated', offset: 1, originalOffset: 0 } }],
    });
  });

  it.each([
    [1, 'request verification verified appended response'],
    [2, 'request verification state verified appended response'],
  ] as const)('draws verification and fencing with transaction.version %i', async (version, steps) => {
    const lab = await SequenceLab.start(version);
    const zombie = await lab.startProducer({ transactionalId: 'pay' });
    await lab.run(zombie, 'begin');
    await lab.send(zombie, 'A');
    const successor = await lab.startProducer({ transactionalId: 'pay' });
    await expect(lab.send(zombie, 'B')).rejects.toThrow();
    const { clients, items, logs } = await lab.view(zombie);
    expect(await lab.outline(zombie)).toContain(steps);
    expect(items.flatMap((item) => (item.kind === 'state' && item.fencing) || [])).toMatchObject([
      { fenced: zombie.id, by: successor.id },
    ]);
    expect(clients.map(({ processId }) => processId)).toEqual([zombie.id, successor.id]);
    expect(logs[0]?.cells.map(({ status }) => status)).toEqual(['aborted', 'marker-abort']);
    expect(items.find((item) => item.kind === 'rejected')?.producers).toMatchObject([
      { producerEpoch: 1, lastSequence: -1 },
    ]);
  });
});
