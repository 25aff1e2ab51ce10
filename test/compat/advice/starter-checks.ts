/** Checks the lessons' code under faults of the clients and the network. */
import { assertEqual, type CompatHarness, expect } from '../own-client/compat-harness.ts';
import { findHarm } from './advice-check.ts';
import type { Edit } from './example.ts';
import type { Program } from './program.ts';
import {
  addSetting,
  complete,
  consumeUntil,
  listPrinted,
  ORDERS_FROM_INPUT,
  PROMPT,
  type StarterCheck,
  type StartProgram,
  waitForSends,
} from './starter.ts';

type Run = StarterCheck['run'];

/** The slow listener's minutes pass this much faster. */
const SPEED_UP = 50;

/** Turns off the idempotence that a box turns on. */
export const WITHOUT_IDEMPOTENCE: Edit = ['"enable.idempotence", true', '"enable.idempotence", false'];

const sendToPartitions = (property: string) =>
  `System.getProperty("${property}").chars().forEach(digit -> producer.send(new ProducerRecord<>("orders", digit - '0', "late", "late")));`;

/** The program of `runZombies`. Without its advice, it catches only the exception with which the coordinator rejects a zombie. */
export const ZOMBIE = {
  paste: ['zombie-producer'],
  without: ['InvalidProducerEpochException | ', ''],
  edits: [
    ['"orders", order', '"orders", 0, order'],
    [
      'producer.commitTransaction();',
      `${sendToPartitions('earlier')} producer.flush(); ${sendToPartitions('later')} $&`,
    ],
  ],
  partitions: 2,
  harm: 'running-zombie',
} as const satisfies Partial<StarterCheck>;

/** Fences a waiting program, and returns its replacement with an open transaction. `id` is also the topic. */
async function replace(zombie: Program, harness: CompatHarness, id: string) {
  await zombie.waitForLine(PROMPT);
  const { p: replacement } = await harness.transactional({ 'transactional.id': id });
  replacement.beginTransaction();
  await replacement.send({ topic: id, partition: 0, value: 'o-1' });
  return replacement;
}

/** Lets a zombie send nothing, to its partition or to a new one, before and after an earlier send has been rejected. */
export async function runZombies(start: StartProgram, harness: CompatHarness, id: string): ReturnType<Run> {
  const partitions = ['', '0', '1'];
  for (const earlier of partitions)
    for (const later of partitions) {
      const zombie = start('transaction', `earlier=${earlier}`, `later=${later}`);
      const replacement = await replace(zombie, harness, id);
      await complete(zombie);
      await replacement.commitTransaction();
      if (zombie.hasPrinted(/^Trying to abort/)) return 'running-zombie';
      await zombie.waitForLine(/^Fenced/);
    }
  return 'none';
}

function loseProduce(phase: 'request' | 'response', ...edits: Edit[]): Pick<StarterCheck, 'edits' | 'run'> {
  return {
    edits: [ORDERS_FROM_INPUT, ...edits],
    async run(trial, start) {
      const fault = trial.proxy.inject({ api: 'Produce', phase, action: 'drop', times: 1 });
      const producer = await complete(start('producer'), 'o-1 end');
      if (producer.hasPrinted(/ConfigException: Must set acks to all/))
        return findHarm(await trial.read(trial.id), []);
      await Promise.all([waitForSends(producer, 1), fault.applied]);
      return findHarm(await trial.read(trial.id), ['o-1']);
    },
  };
}

/** Runs a consumer to the end of the topic, and compares the records that it receives with `orders`. */
async function consumeAll(trial: Parameters<Run>[0], start: StartProgram, orders: readonly string[]) {
  await trial.write(trial.id, ['last']);
  const consumer = await consumeUntil(start('consumer'), 'last');
  return findHarm(listPrinted(consumer, 'Received'), [...orders, 'last']);
}

const loseFiveAcks: Run = async (trial, start) => {
  const orders = ['o-1', 'o-2', 'o-3', 'o-4', 'o-5'];
  trial.proxy.inject({ api: 'Produce', phase: 'response', action: 'hold', times: 1 });
  const producer = start('producer');
  for (const order of orders) {
    producer.writeLine(order);
    await trial.waitUntil(async () => (await trial.read(trial.id)).includes(order));
  }
  trial.proxy.disconnect();
  await waitForSends(producer, orders.length);
  const stored = await trial.read(trial.id);
  return `${stored}` === `${stored.toSorted()}` ? findHarm(stored, orders) : 'reordered';
};

const processSlowOrders: Run = async (trial, start) => {
  await trial.write(trial.id, ['slow-1', 'slow-2']);
  const consumer = start('consumer');
  await consumer.waitForLine(/^Received/, 2);
  // Only a later poll can return this order. A consumer that has lost its partition repeats a slow one instead.
  await trial.write(trial.id, ['last']);
  if ((await consumer.waitForLine(/^Received/, 3)).includes('slow')) return 'duplicate';
  await consumeUntil(consumer, 'last');
  const [committed] = await trial.harness
    .consumer({ 'group.id': trial.id })
    .committed([{ topic: trial.id, partition: 0 }]);
  assertEqual(committed?.offset, 3, 'the committed offset');
  return findHarm(listPrinted(consumer, 'Received'), ['slow-1', 'slow-2', 'last']);
};

/** The checks that share one broker. */
export const STARTER_CHECKS: readonly StarterCheck[] = [
  {
    name: 'starter: close() sends the records in the buffer',
    covers: ['partitions-and-offsets', 'full-buffer'],
    paste: [],
    without: [/try \((var producer = .*)\) \{/, 'try { $1;'],
    edits: [ORDERS_FROM_INPUT, ['// [settings]', 'props.put("linger.ms", 60000); $&']],
    harm: 'lost',
    async run(trial, start) {
      const producer = await complete(start('producer'), 'o-1 o-2 end');
      expect(!producer.hasPrinted(/Exception/), 'The producer reported an error.');
      return findHarm(await trial.read(trial.id), ['o-1', 'o-2']);
    },
  },
  {
    name: 'starter: a callback reports a send that exceeded max.block.ms',
    covers: ['full-buffer'],
    paste: ['full-buffer'],
    without: [/else .*Not acknowledged book.*/, ''],
    harm: 'lost',
    async run(trial, start) {
      trial.proxy.inject({ api: 'Metadata', phase: 'request', containing: 'producer-1', action: 'hold' });
      const producer = await complete(start('producer'));
      await waitForSends(producer, 3);
      return producer.hasPrinted(/book: .*TimeoutException.* 5000 ms/)
        ? 'none'
        : findHarm(await trial.read(trial.id), ['book']);
    },
  },
  {
    name: 'starter: retries survive a lost request',
    covers: ['duplicates', 'lost-records', 'term.atLeastOnce'],
    paste: ['duplicates'],
    without: ['"retries", Integer.MAX_VALUE', '"retries", 0'],
    harm: 'lost',
    ...loseProduce('request'),
  },
  {
    name: 'starter: retries=0 stores a record at most once',
    covers: ['lost-records', 'term.atMostOnce'],
    paste: ['lost-records'],
    without: ['"retries", 0', '"enable.idempotence", false'],
    harm: 'duplicate',
    ...loseProduce('response'),
  },
  {
    name: 'starter: idempotence survives a lost ACK',
    covers: ['idempotence', 'term.idempotence', 'verify.fix.noIdempotence'],
    paste: ['idempotence'],
    without: WITHOUT_IDEMPOTENCE,
    harm: 'duplicate',
    ...loseProduce('response'),
  },
  {
    name: 'starter: explicit idempotence rejects a conflicting setting',
    covers: ['idempotence-settings'],
    paste: ['idempotence-settings'],
    without: ['props.put("enable.idempotence", true);', ''],
    harm: 'duplicate',
    ...loseProduce('response', addSetting('acks', '"1"')),
  },
  {
    name: 'starter: idempotence keeps five retried requests in order',
    covers: ['ordering'],
    paste: ['ordering'],
    without: WITHOUT_IDEMPOTENCE,
    edits: [ORDERS_FROM_INPUT],
    harm: 'reordered',
    run: loseFiveAcks,
  },
  {
    name: 'starter: a stable order ID survives a restart of the producer',
    covers: ['producer-restart'],
    paste: ['producer-restart'],
    without: ['"o-1".getBytes', 'UUID.randomUUID().toString().getBytes'],
    harm: 'duplicate',
    async run(trial, start) {
      const fault = trial.proxy.inject({
        api: 'Produce',
        phase: 'response',
        containing: 'order-id',
        action: 'hold',
        times: 1,
      });
      const first = start('producer');
      await fault.applied;
      await first.kill();
      await complete(start('producer'));
      await trial.write(trial.id, ['last']);
      const { lines } = await consumeUntil(start('consumer'), 'last');
      return findHarm(
        lines.filter((line) => line === 'Paid.'),
        ['Paid.'],
      );
    },
  },
  {
    name: 'starter: a transaction hides half a transfer after a kill',
    covers: ['atomic-writes', 'term.transaction'],
    paste: ['atomic-writes'],
    without: [/props\.put\("transactional\.id".*|producer\.\w+Transactions?\(\);/g, ''],
    edits: [['"credit")) {', '$& if (entry.equals("credit")) Thread.currentThread().join();']],
    harm: 'lost',
    async run(trial, start) {
      const producer = start('transaction');
      producer.writeLine();
      await producer.waitForLine(/^Stored debit/);
      await producer.kill();
      await trial.harness.transactional({ 'transactional.id': trial.id });
      const visible = (await trial.read(trial.id)).slice(2);
      return visible.length === 0 ? 'none' : findHarm(visible, ['debit', 'credit']);
    },
  },
  {
    name: 'starter: a commit that timed out succeeds, and is not reported as failed',
    covers: ['transaction-protocol'],
    paste: ['transaction-protocol'],
    without: ['producer.commitTransaction();', 'producer.abortTransaction();'],
    edits: [addSetting('max.block.ms', 15_000)],
    harm: 'lost',
    async run(trial, start) {
      trial.proxy.inject({ api: 'EndTxn', phase: 'response', action: 'hold' });
      const producer = await complete(start('transaction'));
      await waitForSends(producer, 2);
      expect(
        producer.hasPrinted(/may still succeed/) && !producer.hasPrinted(/^(Committed|Aborted|Failed)/),
        'The producer reported an outcome.',
      );
      return findHarm(await trial.read(trial.id), listPrinted(producer, 'Stored'));
    },
  },
  {
    name: 'starter: read_committed skips an aborted record',
    covers: ['read-committed', 'transaction-index', 'term.readCommitted', 'verify.fix.readUncommitted'],
    paste: ['read-committed', 'transaction-index'],
    without: ['props.put("isolation.level", "read_committed");', ''],
    harm: 'aborted-read',
    async run(trial, start) {
      const orders = listPrinted(await complete(start('transaction')), 'Stored');
      assertEqual(orders.pop(), 'mistake', 'the last stored record');
      return consumeAll(trial, start, orders);
    },
  },
  {
    name: 'starter: an instance with the same group.id continues after another',
    covers: ['consumer-groups', 'term.consumerGroup'],
    paste: ['consumer-groups'],
    without: ['props.put("group.id", "billing");', ''],
    harm: 'duplicate',
    async run(trial, start) {
      const orders = ['o-1', 'o-2'];
      const processed: string[] = [];
      for (const order of orders) {
        await trial.write(trial.id, [order]);
        processed.push(...listPrinted(await consumeUntil(start('consumer'), order), 'Received'));
      }
      return findHarm(processed, orders);
    },
  },
  {
    name: 'starter: a consumer that fails does not commit the rest of its poll',
    covers: [],
    paste: ['consumer-groups'],
    without: [/consumer\.seek.*/, ';'],
    edits: [['// [process]', 'if (Boolean.getBoolean("fails")) throw new SQLException(); $&']],
    harm: 'lost',
    async run(trial, start) {
      await trial.write(trial.id, ['o-1', 'o-2']);
      await complete(start('consumer', 'fails=true'));
      return consumeAll(trial, start, ['o-1', 'o-2']);
    },
  },
  ...['max.poll.records', 'max.poll.interval.ms'].map(
    (setting): StarterCheck => ({
      name: `starter: ${setting} lets a slow listener commit`,
      covers: ['slow-listener'],
      paste: ['slow-listener', 'consumer-groups'],
      without: [`props.put("${setting}"`, '//'],
      edits: [
        addSetting(
          'max.poll.interval.ms',
          `(int) props.getOrDefault("max.poll.interval.ms", 300_000) / ${SPEED_UP}`,
        ),
        ['// [process]', `if (record.value().startsWith("slow")) Thread.sleep(360_000 / ${SPEED_UP}); $&`],
      ],
      harm: 'duplicate',
      run: processSlowOrders,
    }),
  ),
  {
    name: 'starter: a restart with the same transactional.id unblocks consumers',
    covers: ['crashed-producer'],
    paste: ['crashed-producer'],
    without: ['"shop"', '"shop" + UUID.randomUUID()'],
    harm: 'stall',
    async run(trial, start) {
      const crashed = start('transaction');
      await crashed.waitForLine(PROMPT);
      await crashed.kill();
      const orders = listPrinted(await complete(start('transaction')), 'Stored');
      const transactions = await trial.admin.listTransactions();
      if (
        transactions.some(
          ({ transactionalId, state }) => transactionalId.startsWith(trial.id) && state === 'Ongoing',
        )
      )
        return 'stall';
      await trial.waitUntil(async () => (await trial.read(trial.id)).length > 0);
      return findHarm(await trial.read(trial.id), orders);
    },
  },
  {
    name: 'starter: a zombie closes its producer under TV2',
    covers: ['zombie-producer', 'term.fencing'],
    ...ZOMBIE,
    run: (trial, start) => runZombies(start, trial.harness, trial.id),
  },
  {
    name: 'starter: a zombie that does not start again lets its replacement commit',
    covers: ['zombie-producer', 'term.transactionalId'],
    paste: ['zombie-producer'],
    without: ['ProducerFencedException error) {', '$& main(null);'],
    harm: 'lost',
    async run(trial, start) {
      const zombie = start('transaction');
      const replacement = await replace(zombie, trial.harness, trial.id);
      await complete(zombie, '\n');
      await replacement.commitTransaction().catch(() => undefined);
      await trial.waitUntil(async () => (await trial.read(trial.id)).length > 0);
      return findHarm(await trial.read(trial.id), ['o-1']);
    },
  },
];
