import { type Billing, TARGET } from './billing.ts';

/** Starts a billing program and takes it through a fault. The fault is over when it returns. */
export type Fault = (billing: Billing) => Promise<unknown>;

/** The points of an order at which a Java program can wait. */
type Point = 'processing' | 'writing' | 'written';

/** An outage outlasts Spring's ten attempts. */
const OUTAGE_ATTEMPTS = 12;
const TARGET_SEND = { api: 'Produce', phase: 'request', containing: TARGET } as const;

/** Waits until the program has passed the order, exited, or tried it `attempts` times. */
function waitForReaction(billing: Billing, attempts: number): Promise<void> {
  return billing.waitForCommit(() => !billing.isRunning || billing.failureCount >= attempts);
}

/** Kills the program. */
export function killAt(point: Point): Fault {
  return async (billing) => (await billing.runTo(`${point} ${TARGET}`)).kill();
}

/** Fails a database call that has taken effect. */
export function loseDatabaseResponseAt(point: Point): Fault {
  return async (billing) => {
    const instance = await billing.runTo(`${point} ${TARGET}`);
    instance.writeLine('throw');
  };
}

/** Pauses the program while a second instance does its work. */
export function takeOverAt(breakpoint: string): Fault {
  return async (billing) => {
    const zombie = await billing.runTo(breakpoint);
    const successor = billing.start();
    await billing.waitForCommit();
    await successor.kill();
    zombie.writeLine();
  };
}

/** Sends SIGTERM while fetched orders are unfinished. */
export const terminate: Fault = async (billing) => {
  const instance = await billing.runTo(`processing ${TARGET}`);
  instance.signal('SIGTERM');
  await instance.waitForLine(/^stopping$/);
  instance.writeLine();
};

/** Fences the producer in an open transaction. */
export const fence: Fault = async (billing) => {
  const instance = await billing.runTo(`written ${TARGET}`);
  await billing.trial.admin.fenceProducer(`${billing.trial.id}-0`);
  instance.writeLine();
};

/** Pauses the program until the coordinator has aborted its transaction. */
export const timeOutTransaction: Fault = async (billing) => {
  const { trial } = billing;
  const instance = await billing.runTo(`written ${TARGET}`);
  await trial.waitUntil(async () =>
    (await trial.admin.listTransactions({ states: ['CompleteAbort'] })).some(({ transactionalId }) =>
      transactionalId.startsWith(`${trial.id}-`),
    ),
  );
  instance.writeLine();
};

/** Withholds the response to a commit until the program has stopped waiting for it. */
export const timeOutCommit: Fault = async (billing) => {
  const instance = await billing.runTo(`written ${TARGET}`);
  const fault = billing.trial.proxy.inject({ api: 'EndTxn', phase: 'response', action: 'hold' });
  instance.writeLine();
  await instance.waitForLine(/TimeoutException/);
  fault.clear();
};

/** Drops the order's Produce requests, so that its sends time out. */
export const failSends: Fault = async (billing) => {
  const fault = billing.trial.proxy.inject({ ...TARGET_SEND, action: 'drop' });
  billing.start();
  await fault.applied;
  await waitForReaction(billing, OUTAGE_ATTEMPTS);
  fault.clear();
};

/** Kills the program while the order has no ACK. */
export const killBeforeAck: Fault = async (billing) => {
  const fault = billing.trial.proxy.inject({ ...TARGET_SEND, action: 'hold' });
  const instance = billing.start();
  await fault.applied;
  await waitForReaction(billing, 1);
  await instance.kill();
  billing.trial.proxy.disconnect();
  fault.clear();
};

/** Drops the response to a Produce request that was stored. */
export const loseAck: Fault = (billing) => {
  billing.start();
  return billing.trial.proxy.inject({ ...TARGET_SEND, phase: 'response', action: 'drop', times: 1 }).applied;
};

/** Fails the order's database writes, until the program goes on to the next order, exits or outlasts the outage. */
export const failDatabase: Fault = async (billing) => {
  const instance = await billing.runTo(`processing ${TARGET}`);
  const lock = await billing.lockDatabase();
  instance.writeLine();
  await billing.trial.waitUntil(
    () =>
      instance.hasExited ||
      instance.lines.includes('processing order-3') ||
      billing.failureCount >= OUTAGE_ATTEMPTS,
  );
  await lock.kill();
};

/** Adds an order in an aborted transaction. */
export const abortInput: Fault = async ({ trial, orders }) => {
  const { p: producer } = await trial.harness.transactional();
  producer.beginTransaction();
  await producer.send({ topic: orders, value: 'aborted' });
  await producer.abortTransaction();
};

/** Starts a group without offsets after the orders were written. Spring commits even a position that it has only looked up. */
export const startLate: Fault = (billing) => {
  billing.start();
  return billing.waitForCommit();
};
