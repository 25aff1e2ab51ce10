/** Checks the fixes that `verify` prints, except those that a lesson's code or an example project already follows. */
import type { violationMessage } from '#core/lab-api/texts/violation-messages.ts';
import { type AdviceCheck, findHarm, type Harm } from './advice-check.ts';
import { Billing, type Library, ORDERS, TARGET } from './fixes/billing.ts';
import {
  abortInput,
  type Fault,
  failDatabase,
  failSends,
  fence,
  killAt,
  killBeforeAck,
  loseAck,
  loseDatabaseResponseAt,
  startLate,
  takeOverAt,
  terminate,
  timeOutCommit,
  timeOutTransaction,
} from './fixes/faults.ts';

type Unprefixed<Key> = Key extends `verify.${infer Rest}` ? Rest : never;
type FixKey = Unprefixed<keyof typeof violationMessage.templates>;

/** In `flags`, only the advised program gets a `+flag`, and only the other one gets a `-flag`. */
type Case<Failure = Fault> = readonly [fix: FixKey, flags: string, fault: Failure, harm: Harm];

/** The orders are billed in sequence, so the output is complete once it has this one, which follows the fault. */
const LAST_ORDER = 'order-4';
/** More failures than any fault causes. */
const STALLED_ATTEMPTS = 50;

const JAVA: readonly Case[] = [
  ['fix.noTransaction', '+transactional', killAt('written'), 'duplicate'],
  ['fix.separateOutputs', 'transactional receipts -two-transactions', killAt('written'), 'lost'],
  ['fix.offsetBehind', 'transactional -offset-behind', killAt('processing'), 'duplicate'],
  ['fix.swallowedFencing', 'transactional -retries', fence, 'stall'],
  ['fix.noRewindAfterBrokerAbort', 'transactional -replaces-producer -skips', timeOutTransaction, 'lost'],
  ['fix.repeatedCommit', 'transactional -replaces-producer -retries', timeOutCommit, 'duplicate'],
  ['fix.unfencedZombie', 'transactional assigns -random-id', takeOverAt(`processing ${TARGET}`), 'duplicate'],
  ['fix.stalePosition', 'transactional assigns -reads-offset-first', takeOverAt('initialising'), 'duplicate'],
  [
    'fix.stalePosition',
    'transactional assigns replaces-producer +rewinds -retries',
    takeOverAt(`processing ${TARGET}`),
    'duplicate',
  ],
  ['fix.commitAfterFailedSend', '-only-flushes', failSends, 'lost'],
  ['fix.commitBeforeAck', '-auto-commit -does-not-wait', killBeforeAck, 'lost'],
  ['fix.earlyCommit', 'transactional -commits-first', killAt('written'), 'lost'],
  ['fix.commitOnShutdown', '-commits-position', terminate, 'lost'],
  ['fix.commitOnShutdown', '-auto-commit', terminate, 'lost'],
  ['fix.skippedAfterRetries', 'sink retries -gives-up', failDatabase, 'lost'],
  ['fix.commitBeforeStore', 'sink -commits-first', killAt('writing'), 'lost'],
  ['fix.commitBeforeStore', 'sink -no-unique-key', killAt('written'), 'duplicate'],
  ['fix.commitAfterDatabaseFailure', 'sink -skips', failDatabase, 'lost'],
  [
    'fix.commitWithoutDatabaseResponse',
    'sink remembers-ids -marks-first',
    loseDatabaseResponseAt('writing'),
    'lost',
  ],
  ['fix.repeatedStatement', 'sink retries -no-unique-key', loseDatabaseResponseAt('written'), 'duplicate'],
  ['fix.skippedRedelivery', 'sink remembers-ids -marks-first', killAt('writing'), 'lost'],
  ['fix.skippedRedelivery', 'remembers-ids -marks-first', killAt('writing'), 'lost'],
];

/** The flags that stand for a Spring property, or for a setting in the program's own ConsumerFactory. */
const SETTINGS: { readonly [flag: string]: string } = {
  earliest: 'spring.kafka.consumer.auto-offset-reset=earliest',
  committed: 'spring.kafka.consumer.isolation-level=read_committed',
  prefix: `spring.kafka.producer.transaction-id-prefix=\${TRIAL}-`,
  'own-earliest': 'own:auto.offset.reset=earliest',
  'own-committed': 'own:isolation.level=read_committed',
};

const SPRING: readonly Case[] = [
  ['spring.readUncommitted', 'earliest +committed', abortInput, 'aborted-read'],
  [
    'spring.readUncommitted',
    'own-factories own-earliest committed +own-committed',
    abortInput,
    'aborted-read',
  ],
  ['spring.startsAtLatest', '+earliest', startLate, 'lost'],
  ['spring.startsAtLatest', 'own-factories earliest +own-earliest', startLate, 'lost'],
  ['spring.noTransaction', 'earliest +prefix +example-handlers', killAt('written'), 'duplicate'],
  ['spring.noTransaction', 'earliest prefix +example-handlers', timeOutTransaction, 'lost'],
  ['spring.skippedAfterRetries', 'earliest prefix also-stores +example-handlers', failDatabase, 'lost'],
  [
    'spring.skippedAfterRetries',
    'sink own-factories own-earliest handler-bean +handler-in-factory',
    failDatabase,
    'lost',
  ],
  ['spring.commitAfterFailedSend', 'earliest +handler-bean', failSends, 'lost'],
  ['spring.commitBeforeAck', 'earliest handler-bean -does-not-wait', killBeforeAck, 'lost'],
  ['spring.earlyCommit', 'earliest handler-bean -worker', killBeforeAck, 'lost'],
  ['spring.commitBeforeStore', 'sink earliest handler-bean -worker', failDatabase, 'lost'],
  ['spring.commitAfterDatabaseFailure', 'sink earliest +handler-bean', failDatabase, 'lost'],
];

const LIBRDKAFKA: readonly Case[] = [
  ['librdkafka.commitAfterFailedSend', '-only-flushes', failSends, 'lost'],
  ['librdkafka.commitBeforeAck', '-flushes-once', killBeforeAck, 'lost'],
  ['librdkafka.earlyCommit', '-auto-commit', killBeforeAck, 'lost'],
];

const KAFKAJS: readonly Case[] = [
  ['fix.ignoresAborts', '-ignores-aborts', abortInput, 'aborted-read'],
  ['fix.reusedSequence', '-keeps-producer', loseAck, 'lost'],
];

/** The requests that fail while a service handles an order. */
type Outage = 'Produce' | 'EndTxn' | 'database';

const SERVICES: readonly Case<Outage>[] = [
  ['fix.acceptedBeforeAck', 'service -does-not-wait', 'Produce', 'lost'],
  ['fix.acceptedBeforeAck', 'service transactional -responds-before-commit', 'EndTxn', 'lost'],
  ['fix.acceptedBeforeAck', 'service outbox -deletes-first', 'Produce', 'lost'],
  ['fix.acceptedAfterFailedSend', 'service -only-flushes', 'Produce', 'lost'],
  ['fix.acceptedAfterDatabaseFailure', 'service sink -skips', 'database', 'lost'],
];

/** Takes a consumer through its fault, and then restarts it whenever it exits, as a supervisor does. */
async function runConsumer(billing: Billing, [, flags, fault, harm]: Case): Promise<Harm | 'none'> {
  await fault(billing);
  await billing.trial.write(billing.orders, [LAST_ORDER]);
  await billing.trial.waitUntil(async () => {
    if (!billing.isRunning) billing.start();
    return billing.failureCount >= STALLED_ATTEMPTS || (await billing.readInvoices()).includes(LAST_ORDER);
  });
  const invoices = await billing.readInvoices();
  if (!invoices.includes(LAST_ORDER)) return 'stall';
  const orders = [...ORDERS, LAST_ORDER];
  const receipts = flags.includes('receipts') ? orders.map((id) => `receipt for ${id}`) : [];
  const isExactlyOnce = harm === 'duplicate' || /transactional|prefix|sink/.test(flags);
  return findHarm(isExactlyOnce ? invoices : [...new Set(invoices)], [...orders, ...receipts]);
}

/** Kills a service after its response during an outage. Like a client, it then submits the order again only if that was rejected. */
async function runService(billing: Billing, [, , outage]: Case<Outage>): Promise<Harm | 'none'> {
  const { trial } = billing;
  const lock = outage === 'database' ? await billing.lockDatabase() : undefined;
  const fault = lock ? undefined : trial.proxy.inject({ api: outage, phase: 'request', action: 'drop' });
  const first = billing.start();
  first.writeLine(TARGET);
  const [response] = await Promise.all([first.waitForLine(/^(accepted|rejected) /), fault?.applied]);
  await first.kill();
  await lock?.kill();
  trial.proxy.disconnect();
  fault?.clear();

  const second = billing.start();
  if (response.startsWith('rejected')) second.writeLine(TARGET);
  second.writeLine(LAST_ORDER);
  await trial.waitUntil(async () => (await billing.readInvoices()).includes(LAST_ORDER));
  return findHarm(await billing.readInvoices(), [TARGET, LAST_ORDER]);
}

function selectFlags(flags: string, isAdvised: boolean): string[] {
  return flags
    .split(' ')
    .filter((flag) => !flag.startsWith(isAdvised ? '-' : '+'))
    .map((flag) => flag.replace(/^[+-]/, ''))
    .map((flag) => SETTINGS[flag] ?? flag);
}

function toChecks<Failure>(
  library: Library,
  cases: readonly Case<Failure>[],
  run: (billing: Billing, row: Case<Failure>) => Promise<Harm | 'none'>,
): AdviceCheck[] {
  return cases.map((row) => {
    const [fix, flags, , harm] = row;
    return {
      name: `verify.${fix} (${library}: ${flags})`,
      covers: [`verify.${fix}`],
      harm,
      run: async (trial) =>
        run(await Billing.prepare(trial, library, selectFlags(flags, trial.isAdvised)), row),
    };
  });
}

/** One check for each case. */
export const FIX_CHECKS: readonly AdviceCheck[] = [
  ...toChecks('Java', JAVA, runConsumer),
  ...toChecks('Java', SERVICES, runService),
  ...toChecks('Spring', SPRING, runConsumer),
  ...toChecks('librdkafka', LIBRDKAFKA, runConsumer),
  ...toChecks('KafkaJS', KAFKAJS, runConsumer),
];
