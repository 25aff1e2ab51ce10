/** Produces each finding and a near miss on the broker, in simulated time. */

import { statSync, truncateSync } from 'node:fs';
import { join } from 'pathe';
import { describe, expect, it, vi } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { Task, TaskCancelledError } from '#core/base/task.ts';
import { AdminDriver } from '#core/client/admin/admin-driver.ts';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { segmentFileName } from '#core/format/file-names.ts';
import { RemoteCluster } from '#core/lab/backends/remote/remote-cluster.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { withAdmin } from '#core/lab/clients/lab-clients.ts';
import { planAbort } from '#core/lab/cluster/transactions/plan-abort.ts';
import type { DiagnosisOptions } from '#core/lab/diagnosis/collect-evidence.ts';
import { diagnose } from '#core/lab/diagnosis/diagnose.ts';
import { readExpiry } from '#core/lab/diagnosis/read-expiry.ts';
import type { Lab } from '#core/lab/lab.ts';
import { toLogSource } from '#core/lab/recording/cluster-source.ts';
import { createPresentState } from '#core/lab/recording/lab-state.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { DeleteRecords } from '#core/protocol/messages/21-delete-records.ts';
import { EndTxn } from '#core/protocol/messages/26-end-txn.ts';
import { getPartitionLog } from '../../../support/lab/embedded-broker.ts';
import { createRejection, rejectAppends } from '../../../support/lab/reject-appends.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';

const PARTITION = { topic: 'payments', partition: 0 };
const SHIPPING = { 'group.id': 'shipping', 'auto.offset.reset': 'earliest', 'enable.auto.commit': 'false' };
const RECORD = { ...PARTITION, key: 'card', value: 'paid' };
const TARGET = { ...PARTITION, startOffset: 0 };
const GROUP = { groupId: 'billing', generationId: -1, memberId: '', groupInstanceId: null };

function createDriver(lab: Lab) {
  const source = toLogSource(createPresentState(lab));
  const run = (options?: Partial<DiagnosisOptions>) => diagnose({ source, clock: lab.clock, ...options });
  const createProducer = (config = {}) =>
    new KafkaProducer({
      platform: lab.platform,
      config: { 'bootstrap.servers': lab.cluster.bootstrap, ...config },
    });
  return {
    lab,
    source,
    run,
    createProducer,
    /** Starts a consumer of the group `shipping`, and waits for its first record. */
    async receive(config: Record<string, string>, isAssigned = false) {
      const consumer = new KafkaConsumer({
        platform: lab.platform,
        config: { 'bootstrap.servers': lab.cluster.bootstrap, ...SHIPPING, ...config },
      });
      if (isAssigned) consumer.assign([PARTITION]);
      else consumer.subscribe([PARTITION.topic]);
      while ((await consumer.poll(1_000)).length === 0);
      return consumer;
    },
    wait: (ms: number) => sleep(lab.clock, ms),
    /** Lets pending markers be written, then returns the severity and code of each finding. */
    async list(options?: Partial<DiagnosisOptions>) {
      await sleep(lab.clock, 50);
      return (await run(options)).findings.map(({ severity, code, cause = '' }) =>
        `${severity} ${code} ${cause}`.trim(),
      );
    },
    /** Returns the status and ID of each cause of a pasted error. */
    async explain(errorText: string, options?: Partial<DiagnosisOptions>) {
      const { explanation } = await run({ ...options, errorText });
      return (explanation?.causes ?? []).map(({ status, cause }) => `${status} ${cause}`);
    },
    /** Starts a new instance of `pay-tx` and leaves a transaction open. Its record has an old event time. */
    async begin(config = {}) {
      const producer = createProducer({ 'transactional.id': 'pay-tx', ...config });
      await producer.initTransactions();
      producer.beginTransaction();
      await producer.send({ ...RECORD, timestamp: lab.clock.nowMs() - 3_600_000 });
      return producer;
    },
  };
}

/** Sends an EndTxn request for the first epoch of `pay-tx`, without the producer's knowledge. */
async function sendEndTxn(lab: Lab, committed: boolean): Promise<void> {
  const { producerId = -1 } = lab.cluster.metadata.transaction('pay-tx') ?? {};
  const config = { 'bootstrap.servers': lab.cluster.bootstrap, 'client.id': 'sink' };
  const driver = new AdminDriver({ platform: lab.platform, config });
  const body = { transactionalId: 'pay-tx', producerId, producerEpoch: 0, committed };
  await driver.requestAny({ api: EndTxn, body, versions: { max: 4 } });
  driver.close();
}

function simulate(
  title: string,
  body: (driver: ReturnType<typeof createDriver>) => Promise<void>,
  version: 1 | 2 = 2,
): void {
  it(title, async () => {
    const sim = await SimLab.start();
    sim.lab.cluster.control?.setTransactionVersion(version);
    await sim.settle(sim.lab.createTopic(PARTITION.topic, 3));
    await sim.settle(body(createDriver(sim.lab)));
  });
}

simulate(
  'warns of a blocked LSO and pending offsets only once the transaction is old',
  async ({ begin, explain, list, run, wait }) => {
    const producer = await begin();
    await producer.sendOffsetsToTransaction([{ ...PARTITION, offset: 0 }], GROUP);
    expect(await list()).toEqual(['info lso-blocked', 'info pending-offsets']);
    await wait(30_000);
    expect((await run()).findings).toMatchObject([
      {
        severity: 'warning',
        isWithinTimeout: true,
        ...PARTITION,
        transactionalId: 'pay-tx',
        evidence: [{ offset: 0 }, { label: { text: 'Ongoing' } }],
      },
      { severity: 'warning', code: 'pending-offsets', groupId: 'billing' },
    ]);
    expect(await explain('UNSTABLE_OFFSET_COMMIT')).toEqual(['confirmed pending-offsets']);
    expect(await explain('TimeoutException')).toContain('confirmed pending-offsets');
    await producer.commitTransaction();
    expect(await list()).toEqual([]);
  },
);

simulate('finds and aborts a transaction that completed without its marker', async ({ lab, begin, list }) => {
  const producer = await begin();
  const restore = rejectAppends(lab, PARTITION, 'UNSUPPORTED_FOR_MESSAGE_FORMAT');
  await producer.commitTransaction();
  expect(await list()).toEqual(['error hanging-transaction', 'warning lso-blocked']);
  restore();

  const { bootstrap } = lab.cluster;
  const cluster = await RemoteCluster.connect({ platform: lab.platform, settings: { bootstrap } });
  expect(await list({ cluster, source: toLogSource(cluster) })).toEqual(await list());
  await cluster.close();
  const { failure } = labError('BROKER_DOWN', labMessage('lab.brokerDown'));
  expect(await list({ cluster: { ...lab.cluster, bootstrap, failure } })).toEqual(['warning lso-blocked']);

  const calls = createLabHandlers(lab);
  expect(await calls['doctor.planAbort'](TARGET)).toMatchObject({
    method: 'marker',
    effects: expect.arrayContaining([expect.objectContaining({ key: 'abort.twoPhaseSink' })]),
  });
  await calls['doctor.abort']({ ...TARGET, method: 'marker' });
  expect(await list()).toEqual([]);
});

simulate('does not offer a marker while a coordinator is offline', async ({ lab, begin }) => {
  await begin();
  await withAdmin(lab, async (admin) => {
    const topics = await admin.describeTopics(['__transaction_state']);
    vi.spyOn(admin, 'listTransactions').mockResolvedValue([]);
    expect((await planAbort(admin, TARGET)).view.method).toBe('marker');
    vi.spyOn(admin, 'describeTopics').mockResolvedValue(topics.map((topic) => ({ ...topic, available: [] })));
    await expect(planAbort(admin, TARGET)).rejects.toThrow('has no leader');
  });
});

simulate('suggests --command-config only on a secured cluster', async ({ lab, begin, run }) => {
  await begin();
  const clientPlatform = { ...lab.platform, security: { tls: { verifiesHostName: true } } };
  const secured = await run({ cluster: { ...lab.cluster, bootstrap: 'kafka:9093', clientPlatform } });
  expect(secured.findings[0]?.command).toContain('kafka:9093 --command-config client.properties');
  expect((await run({ cluster: lab.cluster })).findings[0]?.command).not.toContain('--command-config');
});

simulate('aborts a tracked transaction only through its coordinator', async ({ lab, begin, list }) => {
  const producer = await begin();
  const abort = createLabHandlers(lab)['doctor.abort'];
  await expect(abort({ ...TARGET, method: 'marker' })).rejects.toMatchObject({
    failure: { code: 'NOT_ABORTED' },
  });
  await abort({ ...TARGET, method: 'coordinator' });
  expect(await list()).toEqual(['warning producer-fenced new-instance']);
  await expect(producer.commitTransaction()).rejects.toThrow();
});

simulate(
  'does not report transactions that end and begin during the diagnosis as hanging',
  async ({ source, begin, list, wait }) => {
    const producer = await begin();
    const listTransactions: typeof source.listTransactions = async (task) => {
      await producer.commitTransaction();
      await wait(50);
      const completed = await source.listTransactions(task);
      producer.beginTransaction();
      await producer.send(RECORD);
      return completed;
    };
    expect(await list({ source: { ...source, listTransactions } })).toEqual([]);
  },
);

simulate(
  'reports a prepared transaction only once its markers are overdue',
  async ({ lab, begin, explain, list, wait }) => {
    const producer = await begin();
    rejectAppends(lab, PARTITION, 'KAFKA_STORAGE_ERROR');
    await producer.commitTransaction();
    expect(await list()).toEqual(['info lso-blocked']);
    await wait(10_000);
    expect(await list()).toEqual(['error stuck-in-prepare', 'info lso-blocked']);
    expect(await explain('ConcurrentTransactionsException')).toEqual(['confirmed stuck-in-prepare']);
  },
);

simulate(
  'does not report a stuck transaction from outdated state',
  async ({ lab, source, begin, list, wait }) => {
    const producer = await begin();
    const restore = rejectAppends(lab, PARTITION, 'KAFKA_STORAGE_ERROR');
    await producer.commitTransaction();
    const task = new Task({ clock: lab.clock });
    let polled = await source.listTransactions(task);
    restore();
    await wait(20_000);
    const outdated = { ...source, listTransactions: async () => polled };
    const { cluster } = lab;
    expect(await list({ source: outdated, cluster })).toEqual(['error stuck-in-prepare']);

    const { failure } = labError('BROKER_DOWN', labMessage('lab.brokerDown'));
    expect(await list({ source: outdated, cluster: { ...cluster, failure } })).toEqual([]);
    const refresh = async () => {
      polled = await source.listTransactions(task);
    };
    expect(await list({ source: outdated, cluster: { ...cluster, refresh } })).toEqual([]);
  },
);

simulate('rates a fencing by its harm, however old it is', async ({ lab, begin, list }) => {
  await begin();
  await (await begin()).commitTransaction();
  const stoppedAtMs = lab.clock.nowMs() + 7_200_000;
  expect(await list({ stoppedAtMs })).toEqual(['warning producer-fenced new-instance']);
});

simulate(
  'reports nothing for a job that reuses its transactional ID after each commit',
  async ({ lab, begin, list }) => {
    for (let checkpoint = 0; checkpoint < 6; checkpoint++) {
      const producer = await begin({ 'linger.ms': '0' });
      for (let i = 0; i < 20; i++) await producer.send({ ...RECORD, key: null });
      await producer.commitTransaction();
    }
    expect(await list()).toEqual([]);
    expect(await list({ history: lab.history })).toEqual([]);
  },
);

describe.each([1, 2] as const)('under transaction version %i', (version) => {
  simulate(
    'distinguishes an abort and restart, a fencing and a fencing loop',
    async ({ begin, explain, list, wait }) => {
      await (await begin()).abortTransaction();
      await wait(3_000);
      await (await begin()).commitTransaction();
      await begin();
      expect(await list()).toEqual(['info lso-blocked']);
      await begin();
      expect(await list()).toEqual(['warning producer-fenced new-instance', 'info lso-blocked']);
      await begin();
      expect(await list()).not.toContain('error fencing-loop');
      await begin();
      expect(await list()).toEqual(['error fencing-loop', 'info lso-blocked']);
      expect(await explain('PRODUCER_FENCED')).toContain('confirmed fencing-loop');
    },
    version,
  );

  simulate(
    'reports fencing by timeout',
    async ({ begin, list, wait }) => {
      await begin({ 'transaction.timeout.ms': '1000' });
      await wait(12_000);
      expect(await list()).toEqual(['warning producer-fenced timeout']);
    },
    version,
  );

  simulate(
    'reports nothing for many small commits and aborts',
    async ({ createProducer, list }) => {
      const producer = createProducer({ 'transactional.id': 'pay-tx', 'linger.ms': '0' });
      await producer.initTransactions();
      for (let i = 0; i < 110; i++) {
        producer.beginTransaction();
        await producer.send({ ...RECORD, key: `card-${i}` });
        await (i % 3 === 0 ? producer.abortTransaction() : producer.commitTransaction());
      }
      expect(await list()).toEqual([]);
    },
    version,
  );
});

simulate(
  'prefers the causes that the lab observed to those inferred from the log',
  async ({ lab, begin, list, run }) => {
    await (await begin()).abortTransaction();
    await begin();
    lab.cluster.control?.skipToTimeout('pay-tx');
    expect(await list({ history: lab.history })).toEqual(['warning producer-fenced timeout']);
    const { findings } = await run({ history: lab.history });
    expect(findings[0]?.observation.text).toContain('the lab skipped to its timeout');
  },
);

simulate(
  'reports lag only while it contains no committed record',
  async ({ begin, createProducer, list, run, wait }) => {
    const producer = await begin();
    await producer.sendOffsetsToTransaction([{ ...PARTITION, offset: 1 }], { ...GROUP, groupId: "it's; rm" });
    await producer.commitTransaction();
    producer.beginTransaction();
    await producer.send(RECORD);
    await producer.abortTransaction();
    await wait(50);
    expect((await run()).findings).toMatchObject([
      {
        code: 'lag-without-records',
        observation: { params: { lag: 3, markers: 2, aborted: 1 } },
        command: expect.stringContaining("--group 'it'\\''s; rm'"),
      },
    ]);
    await createProducer().send(RECORD);
    expect(await list()).toEqual([]);
  },
);

simulate(
  'reports offsets that were deleted before a group committed them',
  async ({ lab, createProducer, explain, list, receive, run }) => {
    const producer = createProducer();
    await producer.send(RECORD);
    const consumer = await receive({});
    await consumer.commitSync();
    await consumer.close();
    for (let i = 0; i < 5; i++) await producer.send(RECORD);
    const config = { 'bootstrap.servers': lab.cluster.bootstrap };
    const driver = new AdminDriver({ platform: lab.platform, config });
    const deleteBefore = (offset: number) =>
      driver.requestAny({
        api: DeleteRecords,
        body: {
          topics: [{ name: PARTITION.topic, partitions: [{ partitionIndex: 0, offset }] }],
          timeoutMs: 1_000,
        },
      });
    await deleteBefore(1);
    expect(await list()).toEqual([]);
    expect(await explain('OffsetOutOfRangeException')).toEqual(['ruled-out offset-below-log-start']);
    await deleteBefore(4);
    driver.close();
    expect((await run()).findings).toMatchObject([
      {
        code: 'offset-below-log-start',
        ...PARTITION,
        groupId: 'shipping',
        observation: { params: { committedOffset: 1, logStartOffset: 4, deleted: 3, retained: 2 } },
      },
    ]);
    expect(await explain('OffsetOutOfRangeException')).toEqual(['confirmed offset-below-log-start']);
    const ofTopic = (topic: string) =>
      explain(`org.apache.kafka.clients.consumer.OffsetOutOfRangeException: for partitions: {${topic}-0=9}`);
    expect(await ofTopic('payments')).toEqual(['confirmed offset-below-log-start']);
    expect(await ofTopic('refunds')).toEqual(['ruled-out offset-below-log-start']);
  },
);

simulate('shows every finding that can cause a pasted error', async ({ lab, begin, run }) => {
  const ids = ['a-tx', 'b-tx', 'c-tx', 'd-tx', 'e-tx'];
  for (const id of ids) {
    const zombie = await begin({ 'transactional.id': id });
    await (await begin({ 'transactional.id': id })).commitTransaction();
    if (id === 'a-tx') await expect(zombie.commitTransaction()).rejects.toThrow();
  }
  const { findings, explanation } = await run({ history: lab.history, errorText: 'PRODUCER_FENCED' });
  expect(findings).toHaveLength(ids.length);
  const shown = explanation?.causes.filter(({ cause }) => cause === 'new-instance') ?? [];
  expect(shown.map(({ status, transactionalId }) => `${status} ${transactionalId}`).sort()).toEqual(
    ids.map((id) => `${id === 'a-tx' ? 'confirmed' : 'possible'} ${id}`),
  );
});

simulate('reports an imbalance only if a frequent key causes it', async ({ createProducer, list }) => {
  const producer = createProducer();
  const send = (partition: number, key: string | null) =>
    Promise.all(Array.from({ length: 200 }, () => producer.send({ ...RECORD, partition, key })));
  await send(0, null);
  expect(await list()).toEqual([]);
  await send(0, 'hot');
  expect(await list()).toEqual(['warning key-skew']);
  await Promise.all([send(1, 'a'), send(2, 'b')]);
  expect(await list()).toEqual([]);
});

simulate(
  'reports a failed read as a skipped check, and can be cancelled during a read',
  async ({ source, begin, run }) => {
    await begin();
    const reason = labMessage('lab.brokerDown');
    const listGroups = () => Promise.reject(labError('BROKER_DOWN', reason));
    const { findings, skipped } = await run({ source: { ...source, listGroups } });
    expect(findings).toHaveLength(1);
    expect(skipped).toContainEqual({ codes: ['offset-below-log-start', 'lag-without-records'], reason });

    const abort = new AbortController();
    const stalled = { ...source, listGroups: () => new Promise<null>(() => abort.abort()) };
    await expect(run({ source: stalled, signal: abort.signal })).rejects.toThrow(TaskCancelledError);
  },
);

describe.each([1, 2] as const)('errors under transaction version %i', (version) => {
  const FENCED = 'ProducerFencedException';
  const ENDED = `${version === 2 ? 'possible' : 'ruled-out'} ended-transaction`;

  simulate(
    'names both clients when an idle producer is fenced, and infers less from the records alone',
    async ({ lab, begin, createProducer, explain, list, run }) => {
      const staging = await begin({ 'client.id': 'staging' });
      await staging.commitTransaction();
      const production = createProducer({ 'client.id': 'production', 'transactional.id': 'pay-tx' });
      await production.initTransactions();
      expect(await list({ history: lab.history })).toEqual([]);
      expect(await explain(FENCED)).toEqual(
        expect.arrayContaining(['possible new-instance', 'ruled-out timeout', ENDED]),
      );

      await lab.createTopic('journal', 1);
      production.beginTransaction();
      await production.send({ ...RECORD, topic: 'journal' });
      await production.commitTransaction();
      expect(await list()).toEqual(['info producer-fenced new-instance']);

      staging.beginTransaction();
      await expect(staging.send(RECORD)).rejects.toThrow();
      const { findings, unobservable } = await run({ history: lab.history });
      expect(findings).toMatchObject([{ severity: 'warning', code: 'producer-fenced' }]);
      expect(findings[0]?.observation.text).toMatch(
        new RegExp(
          `^production \\(B\\) took over pay-tx at epoch ${version}\\. .* of staging .*was rejected`,
        ),
      );
      expect(unobservable.flatMap(({ codes }) => codes)).toEqual(['redelivery']);
      expect((await run()).unobservable[0]?.codes).toContain('producer-error');
      expect(await explain(FENCED, { history: lab.history })).toEqual([
        'confirmed new-instance',
        'ruled-out timeout',
        'ruled-out ended-transaction',
      ]);
    },
    version,
  );

  simulate(
    'attributes an error to the timeout although the application has restarted',
    async ({ lab, begin, explain, list, wait }) => {
      const slow = await begin({ 'transaction.timeout.ms': '1000' });
      await wait(12_000);
      await (await begin()).commitTransaction();
      await expect(slow.commitTransaction()).rejects.toThrow();
      expect(await list({ history: lab.history })).toEqual(['warning producer-fenced timeout']);
      expect(await explain(FENCED, { history: lab.history })).toEqual([
        'confirmed timeout',
        'ruled-out new-instance',
        'ruled-out ended-transaction',
      ]);
      expect(await explain(FENCED)).toEqual(
        expect.arrayContaining(['confirmed timeout', 'ruled-out new-instance', ENDED]),
      );
    },
    version,
  );

  simulate(
    'explains an expired ID, also after the application has created a new producer',
    async ({ lab, begin, explain, list, wait }) => {
      const idle = await begin();
      await idle.commitTransaction();
      await wait(3_000);
      expect(await explain('49')).toEqual(['ruled-out expired', 'ruled-out new-producer-id']);
      await lab.cluster.admin.releaseTransactionalId('pay-tx');
      expect(await list()).toEqual(['info transactional-id-expired expired']);
      expect(await list({ history: lab.history })).toEqual([]);
      expect(await explain('49')).toEqual(['confirmed expired', 'ruled-out new-producer-id']);
      const settings = { bootstrap: lab.cluster.bootstrap };
      expect((await readExpiry(lab.platform, settings, 'pay-tx'))?.observation.text).toContain('after 3 s');
      expect(await readExpiry(lab.platform, settings, 'other')).toBeUndefined();

      idle.beginTransaction();
      await expect(idle.send(RECORD)).rejects.toThrow();
      await (await begin()).commitTransaction();
      expect(await list({ history: lab.history })).toEqual(['warning transactional-id-expired expired']);
      expect(await explain('InvalidPidMappingException')).toEqual([
        'confirmed expired',
        'possible new-producer-id',
      ]);
    },
    version,
  );
});

simulate(
  'explains any other error that a producer does not retry',
  async ({ lab, begin, createProducer, run }) => {
    await expect(begin({ 'transaction.timeout.ms': '9000000' })).rejects.toThrow();
    const large = createProducer({ 'max.request.size': '3000000' });
    await expect(large.send({ ...RECORD, value: 'x'.repeat(2_000_000) })).rejects.toThrow();
    expect((await run({ history: lab.history })).findings).toMatchObject([
      { code: 'producer-error', error: 'MESSAGE_TOO_LARGE', topic: 'payments' },
      { code: 'producer-error', error: 'INVALID_TRANSACTION_TIMEOUT', transactionalId: 'pay-tx' },
    ]);
    await lab.cluster.admin.deleteTopics(['payments']);
    expect((await run({ history: lab.history })).findings).toHaveLength(1);
  },
);

simulate('checks the causes of a client’s timeout against the cluster', async ({ explain }) => {
  const timeout = (topic: string) => explain(`TimeoutException: Topic ${topic} not present in metadata`);
  expect((await timeout('paymnets')).slice(0, 2)).toEqual(['confirmed missing-topic', 'unknown unreachable']);
  expect(await timeout('payments')).toContain('ruled-out missing-topic');
});

simulate(
  'explains a repeated commit in both tabs, after the first one raised the epoch',
  async ({ lab, begin, explain, run }) => {
    await (await begin()).commitTransaction();
    await sendEndTxn(lab, true);

    const errorText = "transactionalId='pay-tx' ProducerFencedException";
    expect(await explain(errorText)).toEqual([
      'possible ended-transaction',
      'ruled-out new-instance',
      'ruled-out timeout',
    ]);
    const { findings, explanation } = await run({ history: lab.history, errorText });
    expect(findings).toMatchObject([
      { cause: 'ended-transaction', advice: { key: 'diagnosis.repeatedCommit' } },
    ]);
    expect(findings[0]?.observation.text).toContain('raised the epoch from 0 to 1');
    expect(explanation?.causes[0]).toMatchObject({
      status: 'confirmed',
      observation: findings[0]?.observation,
    });
  },
);

for (const [state, call, key] of [
  ['CompleteCommit', 'abortTransaction', 'diagnosis.lateAbort.advice'],
  ['CompleteCommit', 'send', 'diagnosis.lateRequest.advice'],
  ['CompleteAbort', 'commitTransaction', 'diagnosis.lateRequest.advice'],
  ['CompleteAbort', 'send', 'diagnosis.lateRequest.advice'],
] as const)
  simulate(
    `reports the outcome when ${call}() meets ${state} after a delayed EndTxn`,
    async ({ lab, begin, run, wait }) => {
      const producer = await begin();
      await sendEndTxn(lab, state === 'CompleteCommit');
      await wait(50);
      await expect(producer[call](RECORD)).rejects.toThrow();
      const { findings, explanation } = await run({ history: lab.history, errorText: 'INVALID_TXN_STATE' });
      const expected = {
        cause: 'late-request',
        observation: { text: expect.stringContaining(state) },
        advice: { key },
      };
      expect(findings).toMatchObject([expected]);
      expect(explanation?.causes[0]).toMatchObject(expected);
    },
    1,
  );

simulate(
  'does not blame a late request for the commit of an empty transaction',
  async ({ lab, createProducer, run }) => {
    await createProducer({ 'transactional.id': 'pay-tx' }).initTransactions();
    await sendEndTxn(lab, true);
    expect((await run({ history: lab.history })).findings).toMatchObject([
      { error: 'INVALID_TXN_STATE', advice: { key: 'diagnosis.emptyTransaction.advice' } },
    ]);
  },
  1,
);

simulate(
  'reads the latest state records, however large the earlier ones are',
  async ({ createProducer, explain, lab }) => {
    const id = 'nightly-settlement-'.repeat(1_500);
    for (let count = 0; count < 40; count++)
      await createProducer({ 'transactional.id': id }).initTransactions();
    await lab.cluster.admin.releaseTransactionalId(id);
    expect(await explain('InvalidPidMappingException')).toContain('confirmed expired');
  },
);

simulate('shows the last states of an ID if no cause fits', async ({ begin, run }) => {
  await begin();
  const { explanation } = await run({ errorText: "transactionalId='pay-tx' ProducerFencedException" });
  expect(new Set(explanation?.causes.map(({ status }) => status))).toEqual(new Set(['ruled-out']));
  expect(explanation).toMatchObject({
    note: { key: 'diagnosis.noCauseFits' },
    facts: [{ evidence: [{ label: { text: 'Empty' } }, { label: { text: 'Ongoing' } }] }],
  });
});

simulate(
  'reports acknowledged records that a sequence gap shows to be lost',
  async ({ lab, createProducer, explain, run }) => {
    const producer = createProducer({ 'client.id': 'meter' });
    const segment = join(
      lab.cluster.control?.brokers()[0]?.directory ?? '',
      'payments-0',
      segmentFileName(0, 'log'),
    );
    for (const value of ['a', 'b']) await producer.send({ ...RECORD, value });
    const { size } = statSync(segment);
    for (const value of ['c', 'd']) await producer.send({ ...RECORD, value });
    await lab.cluster.control?.stop('crash');
    truncateSync(segment, size);
    await lab.cluster.control?.start();
    await producer.send({ ...RECORD, value: 'e' });

    const { findings } = await run({ history: lab.history });
    expect(findings).toMatchObject([{ severity: 'error', cause: 'records-lost', ...PARTITION }]);
    expect(findings[0]?.observation.text).toMatch(
      /^Sequence 4 followed sequence 1 in payments-0\. .*records: 2; first offset: 2/,
    );
    expect((await explain('OutOfOrderSequenceException', { history: lab.history }))[0]).toBe(
      'confirmed records-lost',
    );
    expect(await explain('OutOfOrderSequenceException')).toContain('unknown records-lost');
  },
);

simulate('rates a sequence gap that a retry filled as harmless', async ({ lab, createProducer, list }) => {
  const producer = createProducer({ 'client.id': 'meter', 'linger.ms': '0' });
  const large = { ...RECORD, value: 'x'.repeat(20_000) };
  await producer.send(large);
  const log = getPartitionLog(lab, PARTITION.topic, 0);
  vi.spyOn(log, 'append').mockReturnValueOnce(createRejection('NOT_ENOUGH_REPLICAS'));
  await Promise.all([producer.send(large), producer.send(large)]);
  expect(await list({ history: lab.history })).toEqual(['info producer-error sequence-gap']);
});

simulate(
  'reports a record that two members of a group received, with the rejected commit',
  async ({ lab, createProducer, explain, list, receive, run }) => {
    await createProducer().send(RECORD);
    // Unlike librdkafka, this client sends no commit after it has left its group, so `slow` commits without having joined.
    const slow = await receive({ 'client.id': 'slow' }, true);
    const audit = await receive({ 'client.id': 'audit', 'group.id': 'audit' });
    const fast = await receive({ 'client.id': 'fast' });
    await fast.commitSync();
    expect(await list({ history: lab.history })).toEqual([]);

    await expect(slow.commitSync()).rejects.toThrow();
    const { findings } = await run({ history: lab.history });
    expect(findings).toMatchObject([
      { severity: 'warning', code: 'redelivery', groupId: 'shipping', evidence: [{ offset: 0 }] },
    ]);
    expect(findings[0]?.observation.text).toMatch(
      /^slow \(\w\) received payments-0 from offset 0 .* fast \(\w\) /,
    );
    expect(findings[0]?.advice?.text).toContain('maximum poll interval');
    expect(await explain('CommitFailedException', { history: lab.history })).toEqual([
      'confirmed lost-partitions',
    ]);
    const errorText = 'CommitFailedException';
    expect(await explain(`[groupId=other] ${errorText}`, { history: lab.history })).toEqual([
      'unknown lost-partitions',
    ]);
    expect((await run({ history: lab.history, errorText })).explanation?.note?.key).toBe(
      'diagnosis.scope.all',
    );
    await Promise.all([slow, audit, fast].map((consumer) => consumer.close()));
  },
);

simulate(
  'warns of a record that a member took too long to process, once that member rejoins',
  async ({ lab, createProducer, explain, list, receive }) => {
    const { history } = lab;
    await createProducer().send(RECORD);
    const slow = await receive({ 'client.id': 'slow', 'max.poll.interval.ms': '6000' });
    // Two JVMs have the same default client.id.
    const fast = await receive({ 'client.id': 'slow' });
    await fast.commitSync();
    await fast.close();
    expect(await list({ history })).toEqual(['info redelivery lost-partitions']);
    expect(await explain('CommitFailedException', { history })).toEqual(['possible lost-partitions']);
    await slow.poll(5_000);
    expect(await list({ history })).toEqual(['warning redelivery lost-partitions']);
    await slow.close();
  },
);

for (const [isTransactional, offset, expected] of [
  [false, 1, /without committing them.* maximum poll interval/],
  // A correct consumer that stops with one record left commits the same offset.
  [false, 2, /without committing them.* maximum poll interval\.$/],
  [false, 3, /^$/],
  // The marker at offset 3 is fetched too, but is no record.
  [true, 1, /without committing them.* maximum poll interval/],
  [true, 2, /without committing them.* maximum poll interval\.$/],
  [true, 3, /^$/],
] as const)
  simulate(
    `explains a restart after three records and a commit of offset ${offset} (transactional: ${isTransactional})`,
    async ({ lab, begin, createProducer, receive, run, wait }) => {
      const producer = isTransactional ? await begin() : createProducer();
      for (let count = isTransactional ? 1 : 0; count < 3; count++) await producer.send(RECORD);
      if (isTransactional) await producer.commitTransaction();
      await wait(50);
      const first = await receive({ 'client.id': 'sorter' });
      await first.commitSync([{ ...PARTITION, offset }]);
      await first.close();
      await createProducer().send(RECORD);
      await (await receive({ 'client.id': 'sorter' })).close();
      const { findings } = await run({ history: lab.history });
      const texts = findings.flatMap(({ observation, advice }) => [observation.text, advice?.text]);
      expect(texts.join(' ')).toMatch(expected);
    },
  );

for (const [isolationLevel, offset, expected] of [
  ['read_committed', 0, /number of offsets: 1\).* without committing them/],
  ['read_committed', 1, /^$/],
  ['read_uncommitted', 1, /without committing them/],
] as const)
  simulate(
    `explains a restart with ${isolationLevel} after a commit of offset ${offset}, which an aborted record follows`,
    async ({ lab, begin, createProducer, receive, run, wait }) => {
      const producer = await begin();
      await producer.commitTransaction();
      producer.beginTransaction();
      await producer.send(RECORD);
      await producer.abortTransaction();
      await wait(50);
      const config = { 'client.id': 'sorter', 'isolation.level': isolationLevel };
      const first = await receive(config);
      await first.commitSync([{ ...PARTITION, offset }]);
      await first.close();
      await createProducer().send(RECORD);
      await (await receive(config)).close();
      const { findings } = await run({ history: lab.history });
      const texts = findings.flatMap(({ observation, advice }) => [observation.text, advice?.text]);
      expect(texts.join(' ')).toMatch(expected);
    },
  );

simulate(
  'does not take a new topic’s record for a marker that a consumer of the deleted topic fetched',
  async ({ lab, begin, createProducer, list, receive, wait }) => {
    await (await begin()).commitTransaction();
    await wait(50);
    const first = await receive({ 'client.id': 'sorter' });
    await first.commitSync([{ ...PARTITION, offset: 1 }]);
    await first.close();
    await createProducer().send(RECORD);
    await (await receive({ 'client.id': 'sorter' })).close();
    await withAdmin(lab, (admin) => admin.deleteTopics([PARTITION.topic]));
    await lab.createTopic(PARTITION.topic, 1);
    for (let count = 0; count < 2; count++) await createProducer().send(RECORD);
    expect(await list({ history: lab.history })).toEqual([]);
  },
);

simulate(
  'does not take a new topic’s record for one that was fetched from the deleted topic',
  async ({ lab, createProducer, list, receive }) => {
    await createProducer().send(RECORD);
    await (await receive({ 'client.id': 'sorter' })).close();
    await withAdmin(lab, (admin) => admin.deleteTopics([PARTITION.topic]));
    await lab.createTopic(PARTITION.topic, 1);
    await createProducer().send(RECORD);
    await (await receive({ 'client.id': 'sorter' })).close();
    expect(await list({ history: lab.history })).toEqual([]);
  },
);

for (const hasFailedBefore of [false, true])
  simulate(
    `does not blame a read of a deleted topic for a commit to the new one (failed before: ${hasFailedBefore})`,
    async ({ lab, createProducer, receive, run }) => {
      const observe = async () =>
        (await run({ history: lab.history })).findings.map(({ observation }) => observation.text);
      await createProducer().send(RECORD);
      const slow = await receive({ 'client.id': 'slow' }, true);
      const fast = await receive({ 'client.id': 'fast' });
      if (hasFailedBefore) await expect(slow.commitSync()).rejects.toThrow();
      const before = await observe();
      expect(before).toHaveLength(hasFailedBefore ? 1 : 0);

      await withAdmin(lab, (admin) => admin.deleteTopics([PARTITION.topic]));
      await lab.createTopic(PARTITION.topic, 1);
      await createProducer().send(RECORD);
      const next = await receive({ 'client.id': 'slow' }, true);
      await expect(next.commitSync()).rejects.toThrow();
      expect(await observe()).toEqual(before);
      await Promise.all([slow, fast, next].map((consumer) => consumer.close()));
    },
  );

simulate(
  'keeps a deleted topic’s redelivery when the new topic is fetched twice without a failed commit',
  async ({ lab, createProducer, list, receive }) => {
    for (const isFirstRun of [true, false]) {
      await createProducer().send(RECORD);
      const slow = await receive({ 'client.id': 'slow' }, true);
      const fast = await receive({ 'client.id': 'fast' });
      if (isFirstRun) await expect(slow.commitSync()).rejects.toThrow();
      expect(await list({ history: lab.history })).toEqual(['warning redelivery lost-partitions']);
      await Promise.all([slow.close(), fast.close()]);
      await withAdmin(lab, (admin) => admin.deleteTopics([PARTITION.topic]));
      await lab.createTopic(PARTITION.topic, 1);
    }
  },
);

for (const isDeleted of [false, true])
  simulate(
    `keeps a redelivery when only aborted records are fetched twice later (topic deleted: ${isDeleted})`,
    async ({ lab, begin, createProducer, list, receive }) => {
      await createProducer().send(RECORD);
      const slow = await receive({ 'client.id': 'slow' }, true);
      const fast = await receive({ 'client.id': 'fast' });
      await fast.commitSync();
      await expect(slow.commitSync()).rejects.toThrow();
      await Promise.all([slow.close(), fast.close()]);
      if (isDeleted) {
        await withAdmin(lab, (admin) => admin.deleteTopics([PARTITION.topic]));
        await lab.createTopic(PARTITION.topic, 1);
      }
      await (await begin()).abortTransaction();
      const config = { ...SHIPPING, 'client.id': 'slow', 'isolation.level': 'read_committed' };
      for (let count = 0; count < 2; count++) {
        const consumer = new KafkaConsumer({
          platform: lab.platform,
          config: { 'bootstrap.servers': lab.cluster.bootstrap, ...config },
        });
        consumer.subscribe([PARTITION.topic]);
        expect(await consumer.poll(10_000)).toEqual([]);
        await consumer.close();
      }
      // The group's committed offset is deleted with the topic, and its lag with it.
      const lag = isDeleted ? [] : ['info lag-without-records'];
      expect(await list({ history: lab.history })).toEqual(['warning redelivery lost-partitions', ...lag]);
    },
  );

simulate(
  'warns of a redelivery whose consumer rejoins its group after the topic was deleted',
  async ({ lab, createProducer, list, receive }) => {
    await createProducer().send(RECORD);
    const slow = await receive({ 'client.id': 'slow', 'max.poll.interval.ms': '6000' });
    await (await receive({ 'client.id': 'fast' })).close();
    await withAdmin(lab, (admin) => admin.deleteTopics([PARTITION.topic]));
    await lab.createTopic(PARTITION.topic, 1);
    expect(await list({ history: lab.history })).toEqual(['info redelivery lost-partitions']);
    await slow.poll(5_000);
    expect(await list({ history: lab.history })).toEqual(['warning redelivery lost-partitions']);
    await slow.close();
  },
);

simulate(
  'reports the latest redelivery when an experiment is repeated with a new topic of the same name',
  async ({ lab, createProducer, receive, run }) => {
    for (const client of ['first', 'second']) {
      await createProducer().send(RECORD);
      const slow = await receive({ 'client.id': 'slow' }, true);
      const fast = await receive({ 'client.id': client });
      await expect(slow.commitSync()).rejects.toThrow();
      const { findings } = await run({ history: lab.history });
      expect(findings).toMatchObject([{ observation: { text: expect.stringContaining(`and ${client} (`) } }]);
      await Promise.all([slow.close(), fast.close()]);
      await withAdmin(lab, (admin) => admin.deleteTopics([PARTITION.topic]));
      await lab.createTopic(PARTITION.topic, 1);
    }
  },
);

simulate(
  'does not take consumers outside a group for its members because they share a client.id',
  async ({ lab, createProducer, list, receive }) => {
    await createProducer().send(RECORD);
    const client = { 'client.id': 'rdkafka' };
    await (await receive(client)).close();
    await (await receive(client, true)).close();
    expect(await list({ history: lab.history })).toEqual([]);
    await (await receive({ ...client, 'group.id': 'audit' })).close();
    expect(await list({ history: lab.history })).toEqual([]);
    await (await receive(client)).close();
    expect(await list({ history: lab.history })).toEqual(['info redelivery lost-partitions']);
  },
);

simulate(
  'names the replication factor that prevents transactions, in Doctor and in the demo',
  async ({ lab, explain, list, run }) => {
    const settings = { bootstrap: lab.cluster.bootstrap };
    const cluster = await RemoteCluster.connect({ platform: lab.platform, settings });
    const remote = { cluster, source: toLogSource(cluster) };
    expect(await list(remote)).toEqual([]);

    // The embedded broker fits its internal topics to its size, and Kafka does not.
    const spy = vi
      .spyOn(KafkaAdmin.prototype, 'describeBrokerConfig')
      .mockImplementation(async (key) => (key.startsWith('transaction') ? '3' : '1'));
    expect(await list(remote)).toEqual(['error too-few-brokers']);
    const timeout = (call: string) =>
      explain(`TimeoutException: Timeout expired after 60000ms while awaiting ${call}`, remote);
    expect((await timeout('InitProducerId'))[0]).toBe('confirmed too-few-brokers');
    expect(await timeout('InitProducerId')).not.toContainEqual(expect.stringContaining('missing-topic'));
    expect(await timeout('TxnOffsetCommit')).toContain('ruled-out too-few-brokers');
    const remoteLab = await lab.remote.connect(settings);
    await lab.remote.setWritable(true);
    await expect(remoteLab.demo.describe()).rejects.toThrow('transaction.state.log.replication.factor=3');

    spy.mockRejectedValue(new KafkaError('CLUSTER_AUTHORIZATION_FAILED'));
    expect((await run(remote)).skipped.flatMap(({ codes }) => codes)).toContain('too-few-brokers');
    spy.mockRestore();
    await cluster.close();
  },
);

simulate('does not rule out an offline partition while the only broker is down', async ({ lab, run }) => {
  const { cluster } = lab;
  const listSkipped = async () => (await run({ cluster })).skipped.flatMap(({ codes }) => codes);
  expect(await listSkipped()).not.toContain('offline-partition');
  await cluster.control?.stop('crash');
  expect(await listSkipped()).toEqual(
    expect.arrayContaining(['offline-partition', 'below-min-isr', 'under-replicated']),
  );
});
