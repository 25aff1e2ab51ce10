/** The expected exceptions are those of the Java client 4.3.1 on Apache Kafka 4.3.1, with the same faults from a proxy. */

import { parse } from 'valibot';
import { describe, expect, it } from 'vitest';
import { findErrorCode } from '#core/history/request.ts';
import { upgradeRecording } from '#core/lab/backends/files/upgrade-recording.ts';
import { startProcess } from '#core/lab/calls/producer-calls.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import { FAULT_ERRORS, FAULT_RULE, type FaultRule } from '#core/protocol/fault-rule.ts';
import { DEFAULT_SETTINGS } from '../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../support/lab/step-lab.ts';

/**
 * A script has settings, actions and lasting faults (`Api:fault`). Exceptions are listed without their suffix, and `<` precedes a
 * cause. `narrated` is that of the last failed send that no rejection explains.
 */
type Case = readonly [script: string, printed: string, narrated?: string];

const WITHOUT_TRANSACTIONS: readonly Case[] = [
  ['max.request.size=50 send', 'RecordTooLarge', 'RecordTooLarge'],
  ['buffer.memory=1000 send', 'IllegalArgument', 'IllegalArgument'],
  ['buffer.memory=16384 send Produce:loseRequest send send wait', 'BufferExhausted Timeout', 'Timeout'],
  ['stop send wait', 'Timeout', 'Timeout'],
  ['send stop send wait', 'Timeout', 'Timeout'],
  ['retries=0 Produce:loseRequest send wait', 'Timeout', 'Timeout'],
  ['retries=0 Produce:loseResponse send wait', 'Timeout', 'Timeout'],
  ['retries=0 Produce:disconnect send', 'Network', 'Network'],
  ['retries=0 Produce:NOT_ENOUGH_REPLICAS send', 'NotEnoughReplicas', 'NotEnoughReplicas'],
  ['Produce:NOT_ENOUGH_REPLICAS send wait', 'Timeout', 'Timeout'],
  ['Produce:INVALID_RECORD send stop send wait', 'InvalidRecord Timeout', 'Timeout'],
  ['InitProducerId:TRANSACTION_ABORTABLE restart send', 'IllegalState<IllegalState'],
  ['send processor OffsetCommit:ILLEGAL_GENERATION commit', 'CommitFailed'],
  ['send processor OffsetCommit:NOT_ENOUGH_REPLICAS commit', 'Kafka'],
];
const WITH_TRANSACTIONS: readonly Case[] = [
  ['send second commit', 'ProducerFenced'],
  ['send second send abort', 'InvalidProducerEpoch ProducerFenced'],
  ['send step send send abort', 'TransactionAborted', 'TransactionAborted'],
  ['send stop commit wait', 'Timeout'],
  ['send stop abort wait', 'Timeout'],
  ['max.block.ms=9000 send stop send commit wait', 'Timeout TransactionAbortable<Timeout', 'Timeout'],
  ['linger.ms=1000 Produce:INVALID_RECORD send commit', 'InvalidRecord InvalidRecord'],
  ['send EndTxn:INVALID_PRODUCER_EPOCH commit', 'ProducerFenced'],
  ['send EndTxn:UNKNOWN_SERVER_ERROR commit', 'Kafka'],
  ['send EndTxn:TRANSACTION_ABORTABLE commit abort', 'TransactionAbortable Kafka<TransactionAbortable'],
  ['InitProducerId:INVALID_TRANSACTION_TIMEOUT restart', 'Kafka'],
  ['send commit TxnOffsetCommit:ILLEGAL_GENERATION processor', 'CommitFailed'],
];
const TV1: readonly Case[] = [
  ['second send', 'ProducerFenced'],
  ['send expire commit', 'ProducerFenced'],
  ['send expire send abort', 'InvalidProducerEpoch ProducerFenced'],
  ['AddPartitionsToTxn:INVALID_REQUEST send', 'Kafka'],
];
const TV2: readonly Case[] = [
  ['second send', 'InvalidProducerEpoch'],
  ['send expire commit', 'InvalidTxnState'],
  ['send expire send abort', 'InvalidProducerEpoch'],
];

const { topic } = DEFAULT_SETTINGS;
const TIMEOUTS = { 'request.timeout.ms': '1000', 'max.block.ms': '2000', 'delivery.timeout.ms': '3000' };
const PROCESSOR = {
  role: 'processor',
  topic,
  groupId: 'g',
  isolation: 'read_committed',
  commitMode: 'manual',
} as const;

/** Runs a script on producer A, and after `processor` on that. Returns its output, and the messages of the failed commands. */
async function play(script: string, transactionalId: string | null, transactionVersion: 1 | 2) {
  const lab = new StepLab(await SimLab.start());
  const words = script.split(' ');
  const config = Object.fromEntries(
    words.filter((word) => word.includes('=')).map((word) => word.split('=')),
  );
  const settings = { ...DEFAULT_SETTINGS, transactionalId, config: { ...TIMEOUTS, ...config } };
  const client = { process: 'A' };
  const toasts: string[] = [];
  const read = async () =>
    (await lab.calls['producers.list']({})).value.find(({ id }) => id === client.process);
  const end = (call: 'commit' | 'abort') => {
    Promise.resolve(lab.calls[`producers.${call}`](client)).catch(({ message }) => toasts.push(message));
    return lab.think(500);
  };
  const actions: Record<string, () => Promise<void>> = {
    send: () => lab.send(),
    commit: () => end('commit'),
    abort: () => end('abort'),
    wait: () => lab.think(3_500),
    stop: () => lab.press('broker.stop', null),
    step: () => lab.press('faults.startStepping', client),
    second: () => lab.press('producers.startSecondInstance', client),
    restart: () => lab.press('producers.configure', { ...client, settings }),
    expire: () => lab.press('transactions.skipToTimeout', { transactionalId: 'shop' }),
    async processor() {
      const own = { topic: 'out', transactionalId: transactionalId && 'copy', consumer: PROCESSOR };
      client.process = (
        await lab.sim.settle(startProcess(lab.sim.lab, { ...settings, ...own }, 'sandbox'))
      ).id;
      await lab.sim.waitFor(async () => expect(JSON.stringify((await read())?.output)).toContain('polled'));
      await lab.think(500);
    },
  };
  await lab.press('lab.setTransactionVersion', { transactionVersion });
  await lab.press('producers.start', settings);
  for (const word of words.filter((each) => !each.includes('=')))
    await (actions[word]?.() ?? lab.press('faults.add', parseFault(word)));
  return { lab, toasts, output: (await read())?.output.map(({ text }) => text) ?? [] };
}

function parseFault(word: string): FaultRule {
  const [api, fault = ''] = word.split(':');
  const action = fault in ERRORS ? { kind: 'error', error: fault } : { kind: fault };
  return parse(FAULT_RULE, { match: { api }, action, when: { kind: 'always' } });
}

describe.each([
  ['without transactions', null, 2, WITHOUT_TRANSACTIONS],
  ['under TV1', 'shop', 1, [...WITH_TRANSACTIONS, ...TV1]],
  ['under TV2', 'shop', 2, [...WITH_TRANSACTIONS, ...TV2]],
] as const)('a lab client %s', (_, transactionalId, version, cases) => {
  it.for(cases)('after "%s" reports %s', async ([script, printed, narrated = '']) => {
    const { lab, output, toasts } = await play(script, transactionalId, version);
    const exceptions = output.flatMap((line) => /^(Caused by: )?\w+(?=Exception: )/.exec(line)?.[0] ?? []);
    expect(exceptions.join(' ').replaceAll(' Caused by: ', '<')).toBe(printed);
    for (const toast of toasts) expect(toast).toMatch(/^A: \w+Exception/);
    const { value: moments } = await lab.calls['story.moments']({ sinceSeq: 0 });
    const failedSend = moments.findLast(({ name }) => name === 'sendFailed');
    expect(failedSend?.values['error'] ?? '').toBe(narrated && `${narrated}Exception`);

    const scope = { clientIds: [], topics: [] };
    const diagrams = [
      await lab.calls['diagrams.sequence'](scope),
      await lab.calls['diagrams.producer'](scope),
    ];
    const shown = JSON.stringify([output, toasts, moments, diagrams]).split(/\W+/);
    const returned = lab.sim.lab.journal
      .since(0)
      .flatMap(({ type, data }) => (type === 'frame.exchanged' ? errorName(findErrorCode(data)) : []));
    expect(FAULT_ERRORS.filter((name) => shown.includes(name) && !returned.includes(name))).toEqual([]);
  });
});

it.each([
  ['send send abort', undefined, 'NONE'],
  ['send stop send wait', 'TimeoutException', 'REQUEST_TIMED_OUT'],
  ['step send send abort', 'KafkaException', 'UNKNOWN_SERVER_ERROR'],
])(
  'a recording of "%s" that has only error codes gets the exception %s',
  async (script, exception, error) => {
    const { lab } = await play(script, 'shop', 2);
    const lines = lab.sim.lab.journal
      .since(0)
      .filter((event) => event.type === 'producer.batchCompleted')
      .map((event) => ({ ...event, data: { ...event.data, error, exception: undefined } }));
    expect(upgradeRecording([], lines).at(-1)?.data).toMatchObject({ exception });
  },
);

it('tells that an abort discarded an unsent record', async () => {
  const { lab } = await play('step send send abort', 'shop', 2);
  expect((await lab.read()).headline).toContain('discarded');
});
