import fs from 'node:fs';
import path from 'pathe';
import { describe, expect, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { FaultRule } from '#core/protocol/fault-rule.ts';
import type { SimClock } from '#core/sim/sim-clock.ts';
import { getBroker } from '../../../support/lab/embedded-broker.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';
import { listRecursively } from '../../../support/system/files.ts';

const topic = 'orders';
const NOT_IDEMPOTENT = { 'enable.idempotence': 'false' };

async function start(config: { readonly [key: string]: string } = {}) {
  const sim = await SimLab.start();
  const { lab } = sim;
  await sim.settle(lab.createTopic(topic, 1));
  const producer = new KafkaProducer({
    platform: lab.platform,
    config: {
      'bootstrap.servers': lab.cluster.bootstrap,
      'client.id': 'app',
      'request.timeout.ms': '300',
      ...config,
    },
  });
  const settle = <T>(result: T | Promise<T>) => sim.settle(Promise.resolve(result));
  return {
    sim,
    lab,
    producer,
    settle,
    calls: createLabHandlers(lab),
    send: () => settle(producer.send({ topic, value: 'v' })),
    inject: (action: FaultRule['action']) => lab.faults.add({ match: { api: 'Produce', topic }, action }),
    async countOffsets() {
      await settle(sleep(lab.clock, 50));
      return lab.cluster.metadata.partitions(topic)[0]?.logEndOffset;
    },
  };
}

function readFiles(directory: string) {
  return listRecursively(directory)
    .map((name) => path.join(directory, name))
    .filter((file) => fs.statSync(file).isFile() && !file.endsWith('lock'))
    .map((file) => [file, fs.readFileSync(file, 'hex')]);
}

describe('faults', () => {
  test.each<[FaultRule['action'], number]>([
    [{ kind: 'loseRequest' }, 1],
    [{ kind: 'loseResponse' }, 2],
    [{ kind: 'delay', delayMs: 350 }, 2],
    [{ kind: 'error', error: 'NOT_ENOUGH_REPLICAS' }, 1],
    [{ kind: 'error', error: 'REQUEST_TIMED_OUT', phase: 'response' }, 2],
  ])('%j stores a retried record %i times', async (action, copies) => {
    const { lab, inject, send, countOffsets } = await start(NOT_IDEMPOTENT);
    inject(action);
    await send();
    expect([await countOffsets(), lab.faults.rules]).toEqual([copies, []]);
    const frame = lab.journal.since(0).find((event) => event.type === 'fault.applied')?.data.frame ?? 0;
    expect(lab.frames.get(frame)?.lostResponse !== undefined).toBe(action.kind === 'loseResponse');
  });

  test('closes the connection after a lost ACK if the client does not', async () => {
    const { inject, send } = await start({ ...NOT_IDEMPOTENT, retries: '0', 'request.timeout.ms': '30000' });
    inject({ kind: 'loseResponse' });
    await expect(send()).rejects.toMatchObject({ error: 'NETWORK_EXCEPTION' });
  });

  test('a lost acks=0 request does not block the next one', async () => {
    const { inject, send, countOffsets } = await start({ ...NOT_IDEMPOTENT, acks: '0' });
    inject({ kind: 'loseRequest' });
    await send();
    await send();
    expect(await countOffsets()).toBe(1);
  });

  test('a held request is readable, and is handled after its client has disconnected', async () => {
    const { lab, inject, send, countOffsets } = await start(NOT_IDEMPOTENT);
    inject({ kind: 'hold' });
    await send();
    const frame = lab.faults.held[0]?.exchange.frame ?? 0;
    expect(lab.frames.get(frame)).toBeDefined();
    lab.faults.release(frame, 'released');
    expect(await countOffsets()).toBe(2);
  });

  test("the user's rules never apply to the demo or the lab's own clients", async () => {
    const { sim, lab, settle } = await start();
    lab.faults.add({ match: {}, action: { kind: 'delay', delayMs: 1 }, when: { kind: 'always' } });
    await settle(lab.createTopic('other', 1));
    await sim.settle(lab.demo.act({ kind: 'start', producer: 'A' }));
    const applied = lab.journal.since(0).filter((event) => event.type === 'fault.applied');
    expect(applied.filter(({ data }) => data.action === 'delay' && data.clientId !== 'app')).toEqual([]);
  });
});

describe('broker restarts', () => {
  test.each(['broker.stop', 'broker.crash'] as const)(
    'an open transaction stays visible after %s and commits later',
    async (call) => {
      const { lab, calls, producer, settle, send, countOffsets } = await start({ 'transactional.id': 'pay' });
      await settle(producer.initTransactions());
      producer.beginTransaction();
      await send();
      await settle(calls[call](null));
      expect(lab.cluster.metadata.transaction('pay')?.state).toBe('Ongoing');
      expect(
        (await settle(calls['lanes.list']({ topics: [topic], recordsMax: 9 }))).value[0]?.batches,
      ).toHaveLength(1);
      await expect(lab.createTopic('other', 1)).rejects.toThrow('not running');
      const snapshot = await lab.cluster.files?.snapshot(() => true);
      snapshot?.release();
      expect(snapshot?.checks).toContainEqual(expect.objectContaining({ check: 'openTransactions' }));
      const committed = producer.commitTransaction();
      await settle(Promise.all([calls['broker.start'](null), calls['broker.start'](null), committed]));
      expect(getBroker(lab).logs.wasCleanlyShutDown).toBe(call === 'broker.stop');
      expect(await countOffsets()).toBe(2);
      const numbers = lab.journal.since(0).flatMap(({ type, data }) => {
        if (type === 'connection.opened') return `connection ${data.connection}`;
        return type === 'frame.exchanged' ? `frame ${data.frame}` : [];
      });
      expect([...new Set(numbers)]).toEqual(numbers);
    },
  );

  test('a crash writes nothing and leaves no timers or held requests', async () => {
    const { lab, calls, producer, settle, send, inject } = await start();
    inject({ kind: 'hold' });
    inject({ kind: 'delay', delayMs: 60_000 });
    await send();
    await settle(producer.close());
    const files = readFiles(lab.directory);
    await settle(calls['broker.crash'](null));
    await settle(sleep(lab.clock, 1000));
    // The only timer is that of the run's background save.
    expect([(lab.clock as SimClock).pendingCount, lab.faults.held]).toEqual([1, []]);
    await settle(lab.stop());
    expect(readFiles(lab.directory)).toEqual(files);
  });

  test('stays down while its port is taken, and a reset starts it and clears the faults', async () => {
    const { lab, calls, settle, inject } = await start();
    inject({ kind: 'hold' });
    await settle(calls['broker.crash'](null));
    const other = await settle(lab.platform.network.listen(lab.cluster.port, (socket) => socket.destroy()));
    await expect(settle(calls['broker.start'](null))).rejects.toThrow('could not start');
    expect(lab.cluster.control?.state()).toBe('crashed');
    await settle(other.close());
    await settle(lab.reset({ includeProgress: false }));
    expect([lab.cluster.control?.state(), lab.faults.rules]).toEqual(['running', []]);
  });

  test("a restart does not turn the demo's topic into the user's", async () => {
    const { lab, calls, settle } = await start();
    const { values } = await settle(lab.demo.reset());
    await settle(Promise.all([calls['broker.crash'](null), calls['broker.start'](null)]));
    await settle(lab.writeSeedRecords(values.topic, [{ partition: 0, key: 'k', value: 'v' }]));
    await settle(lab.workspaces.clear('demo'));
    expect(lab.topicNames()).toEqual([topic]);
  });
});
