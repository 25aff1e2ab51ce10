/** Checks the lessons' snippets under faults of the clients and the network. */
import { assertEqual } from '../own-client/compat-harness.ts';
import { findHarm } from './advice-check.ts';
import { complete, listPrinted, type SnippetCheck, type StartSnippets, waitForSends } from './snippets.ts';

type Run = SnippetCheck['run'];

/** Turns off the idempotence that a snippet turns on. */
export const WITHOUT_IDEMPOTENCE = ['"enable.idempotence", true', '"enable.idempotence", false'] as const;
/** Catches only the exception with which the coordinator rejects a zombie. */
export const WITHOUT_SECOND_EXCEPTION = ['InvalidProducerEpochException | ', ''] as const;

/** Runs a zombie through each of its sends on a topic with two partitions. */
export async function runZombies(
  start: StartSnippets,
  topic: string,
  ...settings: string[]
): ReturnType<Run> {
  const states = listPrinted(await complete(start(topic, ...settings, 'zombies')), 'zombie');
  assertEqual(states.length, 9, 'the number of zombies');
  return states.includes('running') ? 'running-zombie' : 'none';
}

function loseProduce(phase: 'request' | 'response', ...steps: string[]): Run {
  return async (trial, start) => {
    const topic = await trial.createTopic(trial.id);
    const fault = trial.proxy.inject({ api: 'Produce', phase, action: 'drop', times: 1 });
    const producer = start(topic, ...steps, 'produce');
    producer.writeLine('o-1');
    const result = await producer.waitForLine(
      /^(acknowledged|failed) |ConfigException: Must set acks to all/,
    );
    if (result.includes('ConfigException')) return findHarm(await trial.read(topic), []);
    await fault.applied;
    return findHarm(await trial.read(topic), ['o-1']);
  };
}

const loseFiveAcks: Run = async (trial, start) => {
  const topic = await trial.createTopic(trial.id);
  const orders = ['o-1', 'o-2', 'o-3', 'o-4', 'o-5'];
  trial.proxy.inject({ api: 'Produce', phase: 'response', action: 'hold', times: 1 });
  const producer = start(topic, 'ordering', 'produce');
  for (const order of orders) {
    producer.writeLine(order);
    await trial.waitUntil(async () => (await trial.read(topic)).includes(order));
  }
  trial.proxy.disconnect();
  await waitForSends(producer, orders.length);
  const stored = await trial.read(topic);
  return `${stored}` === `${stored.toSorted()}` ? findHarm(stored, orders) : 'reordered';
};

const processSlowOrders: Run = async (trial, start) => {
  const topic = await trial.createTopic(trial.id);
  const orders = ['slow-1', 'slow-2', 'last'];
  await trial.write(topic, orders);
  const processed = listPrinted(await complete(start(topic, 'slowListener', 'consume')), 'processed');
  // The runner stops at the first repeat, because the group would never get past it.
  return new Set(processed).size < processed.length ? 'duplicate' : findHarm(processed, orders);
};

/** The checks that share one broker. */
export const SNIPPET_CHECKS: readonly SnippetCheck[] = [
  {
    name: 'snippet: a callback reports a send that exceeded max.block.ms',
    covers: ['full-buffer'],
    without: ['if (error != null) error.printStackTrace();', ''],
    harm: 'lost',
    async run(trial, start) {
      const topic = await trial.createTopic(trial.id);
      trial.proxy.inject({ api: 'Metadata', phase: 'request', action: 'hold' });
      const producer = await complete(start(topic, 'fullBuffer'));
      await producer.exited;
      const isReported = producer.lines.some((line) => /TimeoutException.* 5000 ms/.test(line));
      return isReported ? 'none' : findHarm(await trial.read(topic), ['o-1']);
    },
  },
  {
    name: 'snippet: retries survive a lost request',
    covers: ['duplicates', 'lost-records', 'term.atLeastOnce'],
    without: ['"retries", Integer.MAX_VALUE', '"retries", 0'],
    harm: 'lost',
    run: loseProduce('request', 'duplicates'),
  },
  {
    name: 'snippet: retries=0 stores a record at most once',
    covers: ['lost-records', 'term.atMostOnce'],
    without: ['"retries", 0', '"enable.idempotence", false'],
    harm: 'duplicate',
    run: loseProduce('response', 'lostRecords'),
  },
  {
    name: 'snippet: idempotence survives a lost ACK',
    covers: ['idempotence', 'term.idempotence', 'verify.fix.noIdempotence'],
    without: WITHOUT_IDEMPOTENCE,
    harm: 'duplicate',
    run: loseProduce('response', 'idempotence'),
  },
  {
    name: 'snippet: explicit idempotence rejects a conflicting setting',
    covers: ['idempotence-settings'],
    without: ['props.put("enable.idempotence", true);', ''],
    harm: 'duplicate',
    run: loseProduce('response', 'idempotenceSettings', 'acks=1'),
  },
  {
    name: 'snippet: idempotence keeps five retried requests in order',
    covers: ['ordering'],
    without: WITHOUT_IDEMPOTENCE,
    harm: 'reordered',
    run: loseFiveAcks,
  },
  {
    name: 'snippet: a stable order ID survives a restart of the producer',
    covers: ['producer-restart'],
    without: ['orderId.getBytes', '(orderId + " " + java.util.UUID.randomUUID()).getBytes'],
    harm: 'duplicate',
    async run(trial, start) {
      const topic = await trial.createTopic(trial.id);
      const fault = trial.proxy.inject({ api: 'Produce', phase: 'response', action: 'hold', times: 1 });
      const first = start(topic, 'sendWithId');
      await fault.applied;
      await first.kill();
      await complete(start(topic, 'sendWithId'));
      await trial.write(topic, ['last']);
      const payments = listPrinted(await complete(start(topic, 'storePayments')), 'paid');
      return findHarm(
        payments.map((id) => id.replace(/ .*/, '')),
        ['o-1'],
      );
    },
  },
  {
    name: 'snippet: a transaction hides half a transfer after a kill',
    covers: ['atomic-writes', 'term.transaction'],
    without: [/props\.put\("transactional\.id".*|producer\.(initTransactions|beginTransaction)\(\);/g, ''],
    harm: 'lost',
    hasFixedNames: true,
    async run(trial, start) {
      const topic = await trial.createTopic(trial.id);
      const producer = start(topic, 'transfer');
      await trial.waitUntil(
        async () => (await trial.harness.readValues(topic, 'read_uncommitted')).length > 0,
      );
      await producer.kill();
      await trial.harness.transactional({ 'transactional.id': 'shop' });
      const visible = await trial.read(topic);
      return visible.length === 0 ? 'none' : findHarm(visible, ['debit', 'credit']);
    },
  },
  {
    name: 'snippet: read_committed skips an aborted record',
    covers: ['read-committed', 'transaction-index', 'term.readCommitted', 'verify.fix.readUncommitted'],
    without: ['consumerProps.put("isolation.level", "read_committed");', ''],
    harm: 'aborted-read',
    async run(trial, start) {
      const topic = await trial.createTopic(trial.id);
      await complete(start(topic, 'abortedRecord'));
      await trial.write(topic, ['last']);
      return findHarm(listPrinted(await complete(start(topic, 'readCommitted', 'consume')), 'processed'), [
        'last',
      ]);
    },
  },
  {
    name: 'snippet: an instance with the same group.id continues after another',
    covers: ['consumer-groups', 'term.consumerGroup'],
    without: ['props.put("group.id", "billing");', ''],
    harm: 'duplicate',
    hasFixedNames: true,
    async run(trial, start) {
      const topic = await trial.createTopic(trial.id);
      const orders = ['last of A', 'last of B'];
      const processed: string[] = [];
      for (const order of orders) {
        await trial.write(topic, [order]);
        processed.push(
          ...listPrinted(await complete(start(topic, 'consumerGroups', 'consume')), 'processed'),
        );
      }
      return findHarm(processed, orders);
    },
  },
  ...['max.poll.records', 'max.poll.interval.ms'].map(
    (setting): SnippetCheck => ({
      name: `snippet: ${setting} lets a slow listener commit`,
      covers: ['slow-listener'],
      without: [`props.put("${setting}"`, '//'],
      harm: 'duplicate',
      run: processSlowOrders,
    }),
  ),
  {
    name: 'snippet: a zombie closes its producer under TV2',
    covers: ['zombie-producer', 'term.fencing'],
    without: WITHOUT_SECOND_EXCEPTION,
    harm: 'running-zombie',
    run: async (trial, start) => runZombies(start, await trial.createTopic(trial.id, 2)),
  },
  {
    name: 'snippet: a zombie that does not start again lets its replacement commit',
    covers: ['zombie-producer', 'term.transactionalId'],
    without: ['producer.close();', 'producer.close(); SnippetRunner.initialise(SnippetRunner.topic);'],
    harm: 'lost',
    async run(trial, start) {
      const topic = await trial.createTopic(trial.id, 2);
      await start(topic, 'zombies').waitForLine(/^done$|"main" .*ProducerFencedException/);
      return (await trial.read(topic)).includes('o-1') ? 'none' : 'lost';
    },
  },
];
