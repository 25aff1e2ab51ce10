import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { TaskCancelledError } from '#core/base/task.ts';
import { formatCommandLine } from '#core/host/command-line.ts';
import type { Cause } from '#core/lab-api/texts/violation-messages.ts';
import type { Anomaly } from '#core/lab-api/views/verify-views.ts';
import { Semaphore } from '#core/verify/semaphore.ts';
import { runClean } from '#core/verify/trial/clean-run.ts';
import { requireFeature } from '../../../support/system/system-features.ts';
import {
  type Client,
  findConsumer,
  findService,
  READ_ROWS,
  SEND,
} from '../../../support/verify/applications.ts';
import { runTrial, type Shape, withApplication } from '../../../support/verify/run-trial.ts';
import { type FaultName, toTopics } from '../../../support/verify/workload.ts';

const RELAY: Shape = {};
const TRANSACTIONAL: Shape = {};
const TWO_OUTPUTS: Shape = { workload: { outputs: toTopics('invoices', 'audit') } };
const SINK: Shape = { workload: { outputs: [] }, commands: { read: READ_ROWS } };
const SERVICE: Shape = { workload: { inputs: [] }, commands: { send: SEND } };
const STORING_SERVICE: Shape = {
  workload: { inputs: [], guarantee: 'at-least-once' },
  commands: { send: SEND, read: READ_ROWS },
};
const DATABASE: Shape = { ...SINK, hasDatabase: true };
const AT_LEAST_ONCE = { guarantee: 'at-least-once' } as const;
/** Only for an application that really loses a record, where a short wait cannot change the result. */
const SHORT_SETTLE = { settleMs: 1_000 };

type Mistake = readonly [anomaly: Anomaly, mode: string, fault: FaultName, shape: Shape, step?: number];

/** The slowest come first. The type makes a new cause need a test. */
const MISTAKES: Record<Cause, Mistake> = {
  swallowedFencing: ['stuck', 'swallows-fencing', 'zombie before Produce', TRANSACTIONAL],
  skippedAfterRetries: ['lost', 'tries-three-times', 'lasting-error before Produce', RELAY],
  commitAfterDatabaseFailure: ['lost', 'crashes-then-swallows', 'database-outage', DATABASE],
  acceptedAfterDatabaseFailure: [
    'lost',
    'swallows-database-error',
    'lose-database-request',
    { ...SERVICE, hasDatabase: true },
  ],
  commitWithoutDatabaseResponse: ['lost', 'marks-then-stores', 'lose-database-response', DATABASE],
  skippedRedelivery: ['lost', 'marks-then-stores', 'kill-between-statements', DATABASE],
  repeatedStatement: ['duplicate', 'repeats-insert', 'lose-database-response', DATABASE],
  commitOnShutdown: ['lost', 'skips-when-stopping', 'terminate before Produce', RELAY],
  weakAcks: ['lost', 'acks-1', 'lose-leader after Produce', RELAY],
  // A later step can begin between a slow application's two transactions, and its first EndTxn is then the harmless one.
  separateOutputs: ['partial', 'two-transactions', 'kill after EndTxn', TWO_OUTPUTS, 1],
  noUniqueKey: ['duplicate', 'sink', 'kill before OffsetCommit', SINK],
  commitBeforeStore: ['lost', 'sink-commits-first', 'kill after OffsetCommit', SINK],
  readUncommitted: ['aborted-read', 'read-uncommitted', 'aborted-input', TRANSACTIONAL],
  ignoresAborts: ['aborted-read', 'ignores-aborts', 'aborted-input', TRANSACTIONAL],
  offsetsOutside: ['duplicate', 'offsets-outside', 'kill before OffsetCommit', TRANSACTIONAL],
  offsetBehind: ['duplicate', 'offset-behind', 'kill after EndTxn', TRANSACTIONAL],
  unfencedZombie: ['duplicate', 'random-id', 'zombie before Produce', TRANSACTIONAL],
  stalePosition: ['duplicate', 'ignores-offsets', 'kill after EndTxn', TRANSACTIONAL],
  repeatedCommit: ['duplicate', 'repeats-transaction', 'lose-response after EndTxn', TRANSACTIONAL],
  noRewind: ['lost', 'aborts-and-continues', 'fatal-error before Produce', TRANSACTIONAL],
  // This request begins the transaction, so there is none to expire before it is handled.
  noRewindAfterBrokerAbort: [
    'lost',
    'replaces-producer',
    'transaction-timeout before AddPartitionsToTxn',
    TRANSACTIONAL,
  ],
  noIdempotence: ['duplicate', 'at-least-once', 'lose-response after Produce', RELAY],
  noTransaction: ['duplicate', 'at-least-once', 'kill before OffsetCommit', RELAY],
  startsAtLatest: ['lost', 'starts-at-latest', 'kill before Produce', RELAY],
  commitAfterFailedSend: ['lost', 'ignores-failure', 'fatal-error before Produce', RELAY],
  commitBeforeAck: ['lost', 'does-not-wait', 'hold-then-kill before Produce', RELAY],
  earlyCommit: ['lost', 'at-most-once', 'kill before Produce', RELAY],
  reusedSequence: ['lost', 'reuses-sequence', 'error-after-write after Produce', RELAY],
  acceptedBeforeAck: ['lost', 'does-not-wait', 'hold-then-kill before Produce', SERVICE],
  acceptedAfterFailedSend: ['lost', 'ignores-failure', 'fatal-error before Produce', SERVICE],
  resent: ['duplicate', 'outbox', 'kill after Produce', SERVICE],
  dualWrite: ['lost', 'stores-then-sends', 'kill before Produce', STORING_SERVICE],
};

const CASES = [
  ...(Object.keys(MISTAKES) as Cause[]).map((cause) => [cause, 'KafkaJS', false] as const),
  ['offsetsOutside', 'librdkafka', false],
  ['commitAfterFailedSend', 'librdkafka', true],
  ['earlyCommit', 'librdkafka', true],
  ['commitBeforeStore', 'librdkafka', false],
  ['noRewind', 'librdkafka', false],
  ['noUniqueKey', 'librdkafka', false],
  ['startsAtLatest', 'librdkafka', false],
] satisfies (readonly [Cause, Client, hasAdvice: boolean])[];

describe.concurrent('a trial', () => {
  test.for(CASES)('finds the cause %s with %s', async ([cause, client, hasAdvice], context) => {
    const [anomaly, mode, fault, shape, step = 2] = MISTAKES[cause];
    const command = shape.commands?.send ? findService(mode) : await findConsumer(context, client, mode);
    const { explanation } = await runTrial(context, command, shape, fault, { ...SHORT_SETTLE, step });
    expect(explanation).toMatchObject({
      anomaly,
      cause: { key: `verify.cause.${cause}` },
      fix: { key: hasAdvice ? 'verify.client.librdkafka' : `verify.fix.${cause}` },
    });
  });

  test.for([
    ['KafkaJS', 'at-most-once', 'kill before Produce', RELAY, { guarantee: 'at-most-once' }],
    ['KafkaJS', 'sink-with-unique-key', 'kill before OffsetCommit', SINK, {}],
    ['KafkaJS', 'dead-letter', 'fatal-error before Produce', RELAY, { deadLetters: toTopics('rejected') }],
    ['KafkaJS', 'retry-topic', 'fatal-error before Produce', RELAY, { deadLetters: toTopics('rejected') }],
    ['librdkafka', 'transactional', 'zombie before EndTxn', TRANSACTIONAL, {}],
    ['librdkafka', 'transactional', 'transaction-timeout before AddPartitionsToTxn', TRANSACTIONAL, {}],
  ] as const)('passes %s in mode %s under %s', async ([client, mode, fault, shape, workload], context) => {
    const command = await findConsumer(context, client, mode);
    expect((await runTrial(context, command, shape, fault, { workload })).status).toBe('passed');
  });

  test.for([
    ['retries-once-later', 'database-outage'],
    ['worker-pool', 'hold-statement-then-kill'],
    ['swallows-second-error', 'lose-database-request 2'],
  ] as const)('finds the loss of %s under %s', async ([mode, fault], context) => {
    const command = await findConsumer(context, 'KafkaJS', mode);
    expect((await runTrial(context, command, DATABASE, fault, SHORT_SETTLE)).explanation?.anomaly).toBe(
      'lost',
    );
  });

  test('tells the write and the ACK of a record that is lost with its leader', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'acks-1');
    const { explanation } = await runTrial(
      context,
      command,
      RELAY,
      'lose-leader after Produce',
      SHORT_SETTLE,
    );
    expect(explanation?.story.map(({ text }) => text.text).join(' ')).toMatch(
      /fetches rec002x.+writes output to invoices-0, in a batch at offset 1.+an ACK.+acks=1.+commits offset 2/,
    );
  });

  test('names the missing response even if the application leaves the connection open', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'swallows-timeout');
    const { explanation } = await runTrial(
      context,
      command,
      DATABASE,
      'hold-database-then-kill',
      SHORT_SETTLE,
    );
    expect(explanation?.cause?.key).toBe('verify.cause.commitWithoutDatabaseResponse');
  });

  test('keeps input flowing until a periodic commit', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'commits-on-timer');
    const { explanation } = await runTrial(
      context,
      command,
      { ...SINK, isBusy: true },
      'kill after OffsetCommit',
      SHORT_SETTLE,
    );
    expect(explanation?.cause?.key).toBe('verify.cause.commitBeforeStore');
  });

  test('waits for a duplicate that a timer sends after a kill', async (context) => {
    const { explanation } = await runTrial(
      context,
      findService('timer-outbox'),
      SERVICE,
      'kill after Produce',
    );
    expect(explanation?.cause?.key).toBe('verify.cause.resent');
  });

  test('holds the output for longer than the application waits for it', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'waits-ten-seconds');
    const { explanation } = await runTrial(context, command, RELAY, 'hold-then-kill before Produce', {
      settleMs: 20_000,
    });
    expect(explanation?.cause?.key).toBe('verify.cause.commitBeforeAck');
  });

  test('has no verdict on acks=1 that appears only after a fault', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'weak-dead-letter');
    const workload = { deadLetters: toTopics('rejected') };
    await expect(
      runTrial(context, command, RELAY, 'fatal-error before Produce', { workload }),
    ).rejects.toThrow('writes rejected with acks=1');
  });

  test('has no verdict if the application bypasses the database proxy', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'sink');
    await expect(runTrial(context, command, { ...DATABASE }, 'database-outage')).rejects.toThrow(
      'without using the database proxy',
    );
  });

  test('waits for the timeout of a transaction that a live application has abandoned', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'abandons-transaction');
    const { status } = await runTrial(
      context,
      command,
      TRANSACTIONAL,
      'fatal-error before EndTxn',
      SHORT_SETTLE,
    );
    expect(status).toBe('passed');
  });

  test('releases no input before an instance has ever had a position', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'starts-at-latest');
    const { trial } = await runTrial(context, command, RELAY, 'zombie before SyncGroup', {
      ...SHORT_SETTLE,
      step: 1,
    });
    expect(trial.traffic.starts[0]?.offset).toBe(0);
  });

  test('takes a failed --send as indeterminate', async (context) => {
    const { status, trial } = await runTrial(context, findService('waits'), SERVICE, 'kill before Produce');
    expect(status).toBe('passed');
    expect(trial.input.submitted).toContainEqual(
      expect.objectContaining({ step: 2, outcome: 'indeterminate' }),
    );
  });

  test('follows a UUID from --send to the output, and names it in the story', async (context) => {
    const shape = { ...SERVICE, commands: { send: SEND.replace('{id}', '{uuid}') } };
    const { explanation, trial } = await runTrial(
      context,
      findService('outbox'),
      shape,
      'kill after Produce',
    );
    const duplicate = trial.observation.output.find(
      ({ offset }) => offset === explanation?.outputs[0]?.offset,
    );
    expect(explanation?.story.at(-1)?.text.text).toContain(`x (${duplicate?.value}) has more output`);
  });

  test('gives --check a tombstone as null, and an empty value as text', async (context) => {
    const templates = [null, ''].map((value) => ({ key: '{id}', value, headers: {} }));
    const check = formatCommandLine([process.execPath, '-e', '0']);
    const command = await findConsumer(context, 'KafkaJS', 'at-least-once');
    const lines = await withApplication(
      command,
      { workload: { templates }, commands: { check } },
      async (trial) => {
        await runClean(trial, { isBatched: true, first: undefined });
        return fs.readFileSync(`${trial.directory}/output.jsonl`, 'utf8').split('\n', 2);
      },
    );
    expect(lines.map((line) => JSON.parse(line).value)).toEqual([null, '']);
  });

  test('does not take late output within --settle for a loss', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'outbox');
    const { status } = await runTrial(context, command, RELAY, 'kill before Produce', {
      onSuspect: ({ current }) => fs.writeFileSync(`${current.placeholders.tmp}/sweep`, ''),
    });
    expect(status).toBe('passed');
  });

  test('waits for a duplicate although the last input has no output to wait for', async (context) => {
    const command = await findConsumer(context, 'librdkafka', 'slow-filter');
    const filter = { workload: { count: 3 }, settleMs: 3_000 };
    const { explanation } = await runTrial(context, command, filter, 'kill before OffsetCommit');
    expect(explanation?.anomaly).toBe('duplicate');
  });

  test.for(['EndTxn', 'AddPartitionsToTxn'] as const)(
    'blames the missing rewind after %s failed without an abort',
    async (api, context) => {
      const command = await findConsumer(context, 'KafkaJS', 'replaces-producer');
      const { explanation } = await runTrial(
        context,
        command,
        TRANSACTIONAL,
        `fatal-error before ${api}`,
        SHORT_SETTLE,
      );
      expect(explanation?.cause?.key).toBe('verify.cause.noRewind');
    },
  );

  test('names the topic that the application reads instead of its input', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'at-least-once');
    const shape = { workload: { inputs: toTopics('orders', 'returns'), deadLetters: toTopics('refunds') } };
    await expect(runTrial(context, command, shape, 'kill before Produce')).rejects.toThrow(
      'read refunds, but not returns',
    );
  });

  test('tells its own restart from a fault', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'stops-sending');
    const { explanation } = await runTrial(
      context,
      command,
      RELAY,
      'fatal-error before Produce',
      SHORT_SETTLE,
    );
    const keys = explanation?.story.map(({ text }) => text.key);
    expect(keys).toContain('verify.story.stalled');
    expect(keys).not.toContain('verify.story.killed');
  });

  test('does not claim that a row which has disappeared was never stored', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'sink-forgets');
    const { explanation } = await runTrial(context, command, SINK, 'kill before OffsetCommit', SHORT_SETTLE);
    expect(explanation).toMatchObject({ anomaly: 'lost', input: { id: 'rec001x' }, cause: null });
  });

  test('does not blame the producer for the order in which the application sends', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'retry-topic');
    const shape = { workload: { templates: [{ key: 'account', value: '{id}', headers: {} }] } };
    const { explanation } = await runTrial(context, command, shape, 'fatal-error before Produce');
    expect(explanation).toMatchObject({ anomaly: 'reordered', cause: null });
  });

  test('returns a permit that it gets after it has ended', async () => {
    const gate = new Semaphore(1);
    const release = await gate.acquire();
    await withApplication([], { gate }, async (trial) => {
      const starting = trial.startInstance();
      await trial.stopApplication();
      release();
      await expect(starting).rejects.toThrow(TaskCancelledError);
      expect(gate.isFull).toBe(false);
    });
  });

  test('has no verdict on a record in a topic that is not named with --dead-letter', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'dead-letter');
    await expect(
      runTrial(context, command, RELAY, 'fatal-error before Produce', SHORT_SETTLE),
    ).rejects.toThrow('is stored in rejected');
  });

  test('has no verdict if a second instance cannot start', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'single-instance');
    await expect(runTrial(context, command, RELAY, 'zombie before Produce')).rejects.toThrow(
      'A second instance exited with status 1',
    );
  });

  test('injects faults for each input topic', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'loses-refunds');
    const shape = { workload: { inputs: toTopics('orders', 'refunds'), ...AT_LEAST_ONCE } };
    const { baseline, explanation } = await runTrial(context, command, shape, 'kill before Produce', {
      ...SHORT_SETTLE,
      step: 3,
    });
    expect(baseline.points).toContainEqual({
      api: 'Produce',
      topic: 'invoices',
      step: 3,
      input: 'refunds',
      nth: 1,
    });
    expect(explanation).toMatchObject({ anomaly: 'lost', input: { topic: 'refunds' } });
  });

  test('moves the partition between two live instances', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'at-least-once');
    const { status, trial } = await runTrial(context, command, RELAY, 'rebalance before Produce', {
      workload: AT_LEAST_ONCE,
    });
    // Without /proc, the owners of sockets may be unknown.
    if (status === 'notApplicable') requireFeature(context, 'procfs');
    expect(status).toBe('passed');
    const readers = new Set(trial.traffic.deliveries.map(({ clientId }) => clientId));
    expect([...readers]).toEqual(['instance-1', 'instance-2']);
  });
});
