/** Runs the projects in docs/examples as they are shipped, and without each line that prevents a loss, a duplicate or a stall. */
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import type { ExampleProject } from '#core/lab-api/course-outline.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import { ClusterClients } from '../compaction/clients.ts';
import { assertEqual, catchExceptionName } from '../own-client/compat-harness.ts';
import type { AdviceCheck, Harm } from './advice-check.ts';
import { compileExample, type Edit, Example, Shop } from './example.ts';
import type { ProxyRule } from './fault-proxy.ts';
import type { Trial } from './trial.ts';

/** A fault, and the conditions that it needs both with and without the advice. */
interface Fault<E extends Example = Example> {
  readonly edits?: readonly Edit[];
  /** The partitions of `orders`; 1 by default. */
  readonly partitions?: number;
  readonly topicConfigs?: { readonly [topic: string]: { readonly [key: string]: string } };
  readonly run: (example: E) => Promise<Harm | 'none'>;
}

interface Safeguard<E extends Example> extends Pick<AdviceCheck, 'name' | 'covers' | 'harm'> {
  /** Removes the advice. */
  readonly without: readonly Edit[];
  /** An earlier version of Spring Boot or kafka-clients on which its absence does harm. */
  readonly version?: string;
  readonly fault: Fault<E>;
}

/** Matches the first line of a stack trace that java-processor prints. */
const FAILED_BATCH = /^org\.apache\.kafka\.\S+Exception/;
const FAILED_SEND = /Exception thrown when sending/;
const SPRING_ATTEMPTS = 10;

const removeLine = (text: string): Edit => [new RegExp(`.*${text.replaceAll('(', '\\(')}.*`), ''];
const addProperty = (line: string): Edit => ['logging.level', `${line}\n$&`];
const sleepInJava = (ms: number) => `try { Thread.sleep(${ms}); } catch (InterruptedException ignored) {}`;
const listOrders = (count: number) => Array.from({ length: count }, (_, index) => `o-${index + 1}`);
const countDeadLetters = async (example: Example) =>
  (await example.trial.read(example.name('orders-dlt'))).length;

/** Holds a message that the second order causes, while something else happens. */
function whileHeld(
  api: string,
  phase: ProxyRule['phase'],
  action: (example: Example) => Promise<unknown>,
  failure?: RegExp,
): Fault {
  return {
    async run(example) {
      await example.warmUp();
      const held = example.trial.proxy.inject({ api, phase, action: 'hold' });
      await example.order('o-2');
      await held.applied;
      await action(example);
      held.clear();
      return example.judge(failure);
    },
  };
}

async function kill({ program, trial }: Example): Promise<void> {
  await program.kill();
  trial.proxy.disconnect();
}

function waitForTimeout(example: Example): Promise<void> {
  return example.trial.waitUntil(async () => !(await example.hasOpenTransaction()));
}

const abortedOrder: Fault = {
  async run(example) {
    const { p: producer } = await example.trial.harness.transactional();
    producer.beginTransaction();
    await producer.send({ topic: example.name('orders'), value: 'o-0' });
    await producer.abortTransaction();
    await example.warmUp();
    return example.judge();
  },
};

const orderBeforeFirstStart: Fault = {
  async run(example) {
    example.expected.push('o-1');
    await example.trial.write(example.name('orders'), ['o-1']);
    example.start();
    return example.judge();
  },
};

/** Makes Kafka fail every invoice for a number of attempts, both before and after the group's first commit. */
function transientError(failure: RegExp, attempts: number): Fault {
  const key = 'message.timestamp.before.max.ms';
  return {
    // Only the invoices may be too old, because Kafka applies the limit to its transaction markers too.
    edits: [['"invoices",', '$& null, System.currentTimeMillis() - 600_000,']],
    async run(example) {
      const { trial } = example;
      const clients = new ClusterClients(trial.proxy.bootstrap, 0);
      trial.onClose(() => clients.close());
      const topic = example.name('invoices');
      const setMaxAge = async (ms: string) => {
        await clients.setTopicConfig([topic], key, ms);
        await trial.waitUntil(async () => (await trial.admin.describeTopicConfig(topic, key)) === ms);
      };
      example.start();
      for (const id of ['a', 'b']) {
        await setMaxAge('300000');
        const failures = example.countLines(failure) + attempts;
        await example.order(`${id}-failing`);
        await trial.waitUntil(() => example.countLines(failure) >= failures);
        await setMaxAge('3600000');
        await example.order(`${id}-next`);
        await example.waitForInvoice(`${id}-next`);
      }
      return example.judge();
    },
  };
}

/** Puts four orders that can never be billed among good ones, which fill several batches. */
function rejectedInvoices(failure: RegExp): Fault {
  return {
    topicConfigs: { invoices: { 'cleanup.policy': 'compact', 'max.message.bytes': '10000' } },
    async run(example) {
      const producer = example.trial.harness.producer();
      const rejected = [
        { key: null, value: 'no key' },
        { key: 'k', value: 'above max.message.bytes'.padEnd(11_000) },
        { key: 'k', value: 'above max.request.size'.padEnd(1_048_480) },
        { key: 'k', value: null },
      ];
      for (const [index, record] of rejected.entries()) {
        await example.order(...listOrders(10).map((id) => `${id}-${index}`.padEnd(1000, 'x')));
        await producer.send({ topic: example.name('orders'), ...record });
      }
      example.start();
      const harm = await example.judge(failure);
      if (harm === 'none') assertEqual(await countDeadLetters(example), rejected.length, 'the dead letters');
      return harm;
    },
  };
}

/** Fails a batch from two partitions once the program waits for Kafka, and kills it after its next commit. */
const lateRejection: Fault = {
  edits: [['producer.flush();', `${sleepInJava(1000)}\nSystem.out.println("Flushing"); $&`]],
  topicConfigs: { invoices: { 'cleanup.policy': 'compact' } },
  partitions: 2,
  async run(example) {
    const { trial } = example;
    const topic = example.name('orders');
    for (const partition of [0, 1]) {
      await trial.harness.producer().send({ topic, partition, value: 'no key' });
      await trial.write(topic, [`o-${partition}`], partition);
    }
    example.expected.push('o-0', 'o-1', 'o-2');
    const rejection = trial.proxy.inject({ api: 'Produce', phase: 'response', action: 'hold' });
    example.start();
    await rejection.applied;
    const lookup = trial.proxy.inject({ api: 'FindCoordinator', phase: 'request', action: 'hold' });
    await Promise.race([lookup.applied, example.program.waitForLine(/Flushing/)]);
    const next = trial.proxy.inject({
      api: 'Produce',
      phase: 'request',
      action: 'hold',
      containing: 'invoice for o-',
      times: 1,
    });
    rejection.clear();
    lookup.clear();
    await next.applied;
    await kill(example);
    await trial.write(topic, ['o-2'], 1);
    await example.waitForInvoice('o-2');
    return example.judge();
  },
};

const zombie: Fault = {
  async run(example) {
    const hold = (api: string, phase: ProxyRule['phase']) =>
      example.trial.proxy.inject({ api, phase, action: 'hold', containing: 'billing-first' });
    await example.warmUp();
    const first = example.program;
    const writes = [hold('Produce', 'request'), hold('TxnOffsetCommit', 'request')];
    await example.order('o-2');
    await Promise.race(writes.map(({ applied }) => applied));
    first.signal('SIGSTOP');
    example.start('second');
    await example.waitForInvoice('o-2');
    const end = hold('EndTxn', 'response');
    for (const write of writes) write.clear();
    first.signal('SIGCONT');
    await end.applied;
    end.clear();
    return example.judge();
  },
};

/** Gives a second instance the other partition, and then both of them an order. */
const secondInstance: Fault = {
  partitions: 2,
  async run(example) {
    const { trial } = example;
    const isFenced = () => example.countLines(/ProducerFenced|InvalidProducerEpoch/) > 0;
    await example.warmUp();
    example.start('second');
    await example.program.waitForLine(/partitions assigned: \[\w/);
    // Whichever partition the first instance has kept, it writes again after the second has initialised.
    for (const [index, partition] of [0, 1, 0].entries()) {
      const id = `o-${index + 2}`;
      await trial.write(example.name('orders'), [id], partition);
      await trial.waitUntil(async () => isFenced() || (await example.readInvoices()).includes(id));
    }
    return isFenced() ? 'fenced-peer' : 'none';
  },
};

const killInTransaction: Fault = {
  edits: [['"transaction.timeout.ms", 10000', '"transaction.timeout.ms", 600000']],
  async run(example) {
    const { proxy } = example.trial;
    const commit = proxy.inject({ api: 'EndTxn', phase: 'request', action: 'hold', times: 1 });
    example.start();
    await example.order('o-1');
    await commit.applied;
    await kill(example);
    // The new process joins its group after initTransactions().
    const join = proxy.inject({ api: 'JoinGroup', phase: 'request', action: 'hold' });
    await join.applied;
    if (await example.hasOpenTransaction()) return 'stall';
    join.clear();
    return example.judge();
  },
};

/** Takes 3 s for 100 orders, and 15 s for the 500 that a poll returns by default. */
const slowBacklog: Fault = {
  edits: [['producer.send(', `${sleepInJava(30)} $&`]],
  async run(example) {
    await example.order(...listOrders(500));
    example.start();
    return example.judge(FAILED_BATCH);
  },
};

const termination: Fault = {
  async run(example) {
    const program = example.startOnce();
    await example.judge();
    program.signal('SIGTERM');
    await program.exited;
    const exception = await catchExceptionName(example.trial.admin.deleteGroup(example.name('billing')));
    if (exception === 'GroupNotEmptyException') return 'stall';
    assertEqual(exception, 'none', 'the result of deleting the group');
    return 'none';
  },
};

const killBeforeAck = whileHeld('Produce', 'request', async (shop) => {
  // By the time that this order is stored, a relay that does not wait has deleted its row.
  await shop.order('o-3');
  await kill(shop);
});

const failingInvoiceTable: Fault<Shop> = {
  async run(shop) {
    await shop.warmUp();
    await shop.sql(`CREATE TABLE attempts (id);
      CREATE TRIGGER outage BEFORE INSERT ON invoices BEGIN INSERT INTO attempts VALUES (1); SELECT RAISE(FAIL, 'outage'); END`);
    await shop.order('o-2');
    await shop.trial.waitUntil(
      async () => (await shop.sql('SELECT * FROM attempts')).length >= SPRING_ATTEMPTS,
    );
    await shop.sql('DROP TRIGGER outage');
    return shop.judge();
  },
};

const failingOutboxTable: Fault<Shop> = {
  async run(shop) {
    await shop.warmUp();
    await shop.sql("CREATE TRIGGER outage BEFORE INSERT ON outbox BEGIN SELECT RAISE(FAIL, 'outage'); END");
    assertEqual(await shop.put('o-2'), 503, 'the status');
    await shop.sql('DROP TRIGGER outage');
    await shop.order('o-2');
    return shop.judge();
  },
};

/** Points PostgreSQL's driver at a server that closes every connection, so an accepted order cannot have been stored. */
const closedDatabase: Fault<Shop> = {
  edits: [['init.mode=always', 'init.mode=never']],
  async run(shop) {
    const server = createServer((socket) =>
      socket
        .on('error', () => socket.destroy())
        .resume()
        .end(),
    );
    await once(server.listen(0, '127.0.0.1'), 'listening');
    shop.trial.onClose(() => server.close());
    const { port } = server.address() as AddressInfo;
    shop.startOnce({ SPRING_DATASOURCE_URL: `jdbc:postgresql://127.0.0.1:${port}/shop` });
    const status = await shop.put('o-1');
    if (status === 200) return 'lost';
    assertEqual(status, 503, 'the status');
    return 'none';
  },
};

const largeInvalidOrder: Fault = {
  topicConfigs: { 'orders-dlt': { 'max.message.bytes': '4194304' } },
  async run(shop) {
    await shop.trial.harness
      .producer()
      .send({ topic: shop.name('orders'), value: 'not.valid'.padEnd(1_048_480) });
    shop.start();
    const harm = await shop.judge(/Record in retry|Exception thrown when sending/);
    return harm === 'none' && (await countDeadLetters(shop)) === 0 ? 'lost' : harm;
  },
};

const rejectedRow: Fault<Shop> = {
  topicConfigs: { orders: { 'max.message.bytes': '1000' } },
  async run(shop) {
    const id = 'x'.repeat(1000);
    await shop.warmUp();
    await shop.place([id]);
    await shop.order('o-2');
    const harm = await shop.judge(FAILED_SEND);
    if (harm === 'none')
      assertEqual(
        await shop.sql('SELECT order_id FROM outbox WHERE error IS NOT NULL'),
        [id],
        'the marked rows',
      );
    return harm;
  },
};

const fatalProducerError: Fault = {
  run(shop) {
    // The error code follows the response's header and its throttle time.
    const action = (frame: Buffer) => frame.writeInt16BE(ERRORS.UNKNOWN_SERVER_ERROR.code, 9);
    shop.trial.proxy.inject({ api: 'InitProducerId', phase: 'response', action, times: 1 });
    shop.start();
    return shop.order('o-1').then(() => shop.judge(/Unexpected error occurred in scheduled task/));
  },
};

/** Starts a second instance with the same group.instance.id, which is fatal for the first one's consumer. */
const fatalConsumerError: Fault<Shop> = {
  edits: [addProperty('spring.kafka.consumer.properties.group.instance.id=shop')],
  async run(shop) {
    await shop.warmUp();
    const first = shop.program;
    const second = shop.startOnce();
    await first.waitForLine(/Exiting/);
    await second.kill();
    if ((await shop.put('o-2', first)) === 200) return 'stall';
    await shop.order('o-2');
    return shop.judge();
  },
};

const READ_COMMITTED: Safeguard<Example> = {
  name: 'read_committed',
  covers: ['exactly-once', 'complete-program'],
  harm: 'aborted-read',
  without: [removeLine('read_committed')],
  fault: abortedOrder,
};

const EARLIEST: Safeguard<Example> = {
  name: 'earliest',
  covers: ['verify.spring.startsAtLatest'],
  harm: 'lost',
  without: [removeLine('earliest')],
  fault: orderBeforeFirstStart,
};

const JAVA_PROCESSOR: readonly Safeguard<Example>[] = [
  READ_COMMITTED,
  { ...EARLIEST, covers: ['complete-program', 'verify.fix.startsAtLatest'] },
  {
    name: 'rewind',
    covers: ['complete-program', 'verify.fix.noRewind'],
    harm: 'lost',
    without: [removeLine('rewind(consumer')],
    fault: transientError(FAILED_BATCH, 1),
  },
  {
    name: 'sendOffsetsToTransaction',
    covers: ['exactly-once', 'complete-program', 'verify.fix.offsetsOutside'],
    harm: 'duplicate',
    without: [
      removeLine('producer.sendOffsetsToTransaction'),
      ['commitTransaction();', '$& consumer.commitSync();'],
    ],
    fault: whileHeld('EndTxn', 'response', kill),
  },
  {
    name: 'flush',
    covers: ['exactly-once', 'verify.fix.noRewind', 'verify.fix.offsetsOutside'],
    harm: 'lost',
    without: [removeLine('flush(')],
    version: '4.3.1',
    fault: lateRejection,
  },
  {
    name: 'groupMetadata',
    covers: ['complete-program', 'term.groupFencing', 'verify.fix.unfencedZombie', 'zombie-producer'],
    harm: 'duplicate',
    without: [
      ['consumer.groupMetadata()', 'new org.apache.kafka.clients.consumer.ConsumerGroupMetadata("billing")'],
    ],
    fault: zombie,
  },
  {
    name: 'enable.auto.commit',
    covers: ['exactly-once'],
    harm: 'lost',
    without: [removeLine('enable.auto.commit')],
    fault: whileHeld('EndTxn', 'request', waitForTimeout),
  },
  {
    name: 'exit if the abort fails',
    covers: ['transaction-timeout', 'verify.fix.noRewindAfterBrokerAbort'],
    harm: 'stall',
    without: [
      [
        'processBatch(consumer, producer);',
        'try { $& } catch (RuntimeException error) { System.err.println("Ignored " + error); }',
      ],
    ],
    fault: whileHeld('EndTxn', 'request', waitForTimeout, /^Ignored/),
  },
  {
    name: 'the same transactional.id',
    covers: ['crashed-producer'],
    harm: 'stall',
    without: [['+ instance', '+ UUID.randomUUID()']],
    fault: killInTransaction,
  },
  {
    name: 'transaction.timeout.ms',
    covers: [],
    harm: 'stall',
    without: [['"transaction.timeout.ms", 10000', '"transaction.timeout.ms", 1000']],
    fault: slowBacklog,
  },
  {
    name: 'max.poll.records',
    covers: ['complete-program'],
    harm: 'stall',
    without: [removeLine('max.poll.records')],
    fault: slowBacklog,
  },
  {
    name: 'stopOnShutdown',
    covers: [],
    harm: 'stall',
    without: [removeLine('stopOnShutdown')],
    fault: termination,
  },
  {
    name: 'rejected invoices',
    covers: ['complete-program'],
    harm: 'stall',
    without: [removeLine('billSeparately')],
    fault: rejectedInvoices(FAILED_BATCH),
  },
];

const SPRING_PROCESSOR: readonly Safeguard<Example>[] = [
  READ_COMMITTED,
  EARLIEST,
  {
    name: 'transaction-id-prefix',
    covers: [],
    harm: 'duplicate',
    without: [removeLine('transaction-id-prefix')],
    fault: whileHeld('Produce', 'response', kill),
  },
  {
    name: 'a prefix for each instance',
    covers: ['doctor.finding.shared-prefix'],
    harm: 'fenced-peer',
    without: [[/\$\{INSTANCE_NAME.*/, '']],
    fault: secondInstance,
  },
  {
    name: 'setStopContainerWhenFenced',
    covers: ['complete-program', 'verify.spring.noRewindAfterBrokerAbort'],
    harm: 'lost',
    without: [removeLine('setStopContainerWhenFenced')],
    fault: whileHeld('TxnOffsetCommit', 'request', waitForTimeout),
  },
  {
    name: 'setAfterRollbackProcessor',
    covers: ['complete-program'],
    harm: 'lost',
    without: [removeLine('setAfterRollbackProcessor')],
    fault: transientError(FAILED_SEND, SPRING_ATTEMPTS),
  },
  {
    name: 'addNotRetryableExceptions',
    covers: ['complete-program'],
    harm: 'duplicate',
    without: [removeLine('addNotRetryableExceptions')],
    fault: {
      ...whileHeld('EndTxn', 'response', ({ program }) => program.waitForLine(/commitTransaction failed/)),
      edits: [addProperty('spring.kafka.producer.properties.max.block.ms=8000')],
    },
  },
  {
    name: 'rejected invoices',
    covers: [],
    harm: 'stall',
    without: [removeLine('rejections.put')],
    fault: rejectedInvoices(/Transaction rolled back/),
  },
];

const SPRING_OUTBOX: readonly Safeguard<Shop>[] = [
  EARLIEST,
  {
    name: 'the outbox',
    covers: ['kafka-and-database', 'verify.fix.dualWrite'],
    harm: 'lost',
    without: [
      [
        'class OrderController {',
        '$& @org.springframework.beans.factory.annotation.Autowired org.springframework.kafka.core.KafkaTemplate<String, String> kafka;',
      ],
      [/database.update\("INSERT INTO outbox.*/, 'kafka.send("orders", id, id);'],
    ],
    fault: killBeforeAck,
  },
  {
    name: 'join',
    covers: ['kafka-and-database', 'verify.fix.dualWrite'],
    harm: 'lost',
    without: [['.join()', '']],
    fault: killBeforeAck,
  },
  {
    name: '@Transactional',
    covers: ['kafka-and-database', 'verify.fix.dualWrite'],
    harm: 'lost',
    without: [removeLine('@Transactional')],
    fault: failingOutboxTable,
  },
  {
    name: 'UNIQUE, for a resent order',
    covers: ['kafka-and-database', 'verify.fix.resent'],
    harm: 'duplicate',
    without: [['NULL UNIQUE', 'NULL']],
    fault: whileHeld('Produce', 'response', kill),
  },
  {
    name: 'UNIQUE, for a redelivered order',
    covers: ['kafka-and-database', 'verify.fix.noUniqueKey'],
    harm: 'duplicate',
    without: [['NULL UNIQUE', 'NULL']],
    fault: whileHeld('OffsetCommit', 'request', kill),
  },
  {
    name: 'unlimited attempts',
    covers: ['failing-record'],
    harm: 'lost',
    without: [removeLine('@Bean')],
    fault: failingInvoiceTable,
  },
  {
    name: 'addNotRetryableExceptions',
    covers: ['failing-record'],
    harm: 'stall',
    without: [removeLine('addNotRetryableExceptions')],
    fault: largeInvalidOrder,
  },
  {
    name: 'the dead-letter topic',
    covers: ['failing-record'],
    harm: 'lost',
    without: [removeLine('new DeadLetterPublishingRecoverer')],
    fault: largeInvalidOrder,
  },
  {
    name: 'max.request.size',
    covers: [],
    harm: 'stall',
    without: [removeLine('max.request.size')],
    fault: largeInvalidOrder,
  },
  {
    name: 'onDatabaseFailure',
    covers: ['verify.spring.acceptedAfterDatabaseFailure'],
    harm: 'lost',
    without: [removeLine('@ExceptionHandler')],
    fault: closedDatabase,
    // Version 4.2 responds with 500, but logs nothing.
    version: '4.0.10',
  },
  {
    name: 'rejected rows',
    covers: ['kafka-and-database'],
    harm: 'stall',
    without: [removeLine('markIfRejected')],
    fault: rejectedRow,
  },
  {
    name: 'reset',
    covers: ['kafka-and-database'],
    harm: 'stall',
    without: [removeLine('reset(')],
    fault: fatalProducerError,
  },
  {
    name: 'onConsumerStopped',
    covers: ['complete-program'],
    harm: 'stall',
    without: [removeLine('halt(')],
    fault: fatalConsumerError,
  },
];

function toChecks<E extends Example>(
  project: ExampleProject,
  Runner: new (trial: Trial, command: readonly string[]) => E,
  safeguards: readonly Safeguard<E>[],
): AdviceCheck[] {
  return safeguards.map(({ name, without, fault, version, ...check }) => ({
    ...check,
    name: `${project}: ${name}`,
    async run(trial) {
      const edits = [...(fault.edits ?? []), ...(trial.isAdvised ? [] : without)];
      const example = new Runner(trial, await compileExample(trial, project, edits, version));
      for (const topic of ['orders', 'invoices', 'orders-dlt'])
        await trial.createTopic(
          example.name(topic),
          topic === 'orders' ? fault.partitions : 1,
          fault.topicConfigs?.[topic],
        );
      return fault.run(example);
    },
  }));
}

/** The checks of the example projects, and of the lessons and fixes that quote them. */
export const EXAMPLE_CHECKS: readonly AdviceCheck[] = [
  ...toChecks('java-processor', Example, JAVA_PROCESSOR),
  ...toChecks('spring-processor', Example, SPRING_PROCESSOR),
  ...toChecks('spring-outbox', Shop, SPRING_OUTBOX),
];
