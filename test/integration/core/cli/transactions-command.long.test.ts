import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { abortTransaction, previewAbort } from '#core/lab/cluster/transactions/abort-transaction.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { BrokerHarness, buildProduceRequest } from '../../../support/broker/broker-harness.ts';
import { runCli } from '../../../support/system/cli.ts';

const PARTITION = { topic: 'orders', partition: 0 };
const IN_PARTITION = '--topic orders --partition 0';
const platform = createNodePlatform();
let harness: BrokerHarness;
let producer: KafkaProducer;
let bootstrap: string;

const run = (args: string) => runCli('transactions', '--bootstrap', bootstrap, ...args.split(' '));
const query = async (args: string) => JSON.parse((await run(`${args} --json`)).out);

// Offset 0 belongs to a live transaction, and offset 1 to one that has been hanging for an hour.
beforeEach(async () => {
  harness = await BrokerHarness.start({
    transactionVersion: 1,
    config: { 'transaction.partition.verification.enable': 'false' },
  });
  bootstrap = `127.0.0.1:${harness.broker.port}`;
  producer = new KafkaProducer({
    platform,
    config: {
      'bootstrap.servers': bootstrap,
      'transactional.id': 'live',
      'transaction.timeout.ms': '900000',
    },
  });
  await producer.initTransactions();
  producer.beginTransaction();
  await producer.send({ ...PARTITION, value: 'live' });
  const records = buildBatch({
    producerState: { producerId: 4242, producerEpoch: 3, baseSequence: 0, isTransactional: true },
    records: [{ timestamp: Date.now() - 3_600_000, key: null, value: null, headers: [] }],
  });
  const client = await harness.connect();
  await client.request(Produce, 9, buildProduceRequest('orders', records, { transactionalId: 'lost' }));
  client.close();
});

afterEach(async () => {
  await producer.close(0);
  await harness.end();
});

describe('transactions', { timeout: 120_000 }, () => {
  it('lists and describes transactions and producers', async () => {
    expect((await run('list')).out).toMatch(/^TransactionalId\t.+\nlive +\t.+Ongoing\n$/);
    expect(await query('describe --transactional-id live')).toMatchObject({
      state: 'Ongoing',
      partitions: [PARTITION],
    });
    expect((await query(`describe-producers ${IN_PARTITION}`)).producers).toMatchObject([
      { currentTransactionStartOffset: 0 },
      { currentTransactionStartOffset: 1 },
    ]);
  });

  it('finds only the hanging transaction, and aborts it only with --yes', async () => {
    const abort = `abort ${IN_PARTITION} --start-offset 1`;
    expect(await run(abort)).toEqual({
      status: 1,
      out: expect.stringContaining('LSO stays at offset 0'),
      err: expect.stringContaining('--yes'),
    });
    const { out, err } = await run('find-hanging --max-transaction-timeout 0 --json');
    expect(JSON.parse(out).transactions).toMatchObject([{ producerId: 4242 }]);
    expect(err).toContain('Describe permission');
    expect((await query('find-hanging --max-transaction-timeout 600')).transactions).toEqual([]);
    expect(await query(`${abort} --yes`)).toMatchObject({ aborted: true, isHanging: true });
    expect((await query('find-hanging')).transactions).toEqual([]);
  });

  it('warns about a marker for a live transaction, and can abort it through the coordinator', async () => {
    expect((await run(`abort ${IN_PARTITION} --start-offset 0`)).out).toContain('breaks atomicity');
    expect((await run('abort --transactional-id live --yes')).status).toBe(0);
    await expect(producer.commitTransaction()).rejects.toMatchObject({
      exception: 'ProducerFencedException',
    });
  });

  it('does not abort a transaction that began after the preview', async () => {
    const admin = new KafkaAdmin({ platform, config: { 'bootstrap.servers': bootstrap } });
    onTestFinished(() => admin.close());
    const preview = await previewAbort(admin, { ...PARTITION, startOffset: 0 });
    await producer.commitTransaction();
    producer.beginTransaction();
    await producer.send({ ...PARTITION, value: 'next' });
    await expect(abortTransaction(admin, preview)).rejects.toThrow('no matching open transaction');
  });

  it.each([
    ['describe --transactional-id unknown', 1, 'was not found'],
    ['describe-producers --topic orders --partition 9', 1, 'no partition 9'],
    ['find-hanging --broker-id 9', 1, 'no replica'],
    [`abort ${IN_PARTITION} --producer-id 4242 --producer-epoch 2 --yes`, 1, 'no matching'],
    [`abort ${IN_PARTITION} --yes`, 2, '--start-offset'],
  ])('rejects %s', async (args, status, reason) => {
    expect(await run(args)).toEqual({ status, out: '', err: expect.stringMatching(`^.*${reason}.*\n$`) });
  });
});
