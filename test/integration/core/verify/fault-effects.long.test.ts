/** A search of a correct application also passes if a fault does nothing, so this checks what each one leaves in the recording. */
import { expect, type TestContext, test, vi } from 'vitest';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { findErrorCode } from '#core/history/request.ts';
import { type Phase, SEARCH_FAULTS, type SearchFault } from '#core/lab-api/views/verify-views.ts';
import { errorName } from '#core/protocol/errors.ts';
import { ScheduleRunner } from '#core/verify/trial/schedule-runner.ts';
import type { Trial } from '#core/verify/trial/trial.ts';
import { sample } from '../../../support/sample.ts';
import { requireFeature } from '../../../support/system/system-features.ts';
import { findConsumer, READ_ROWS } from '../../../support/verify/applications.ts';
import { type Shape, withBaseline } from '../../../support/verify/run-trial.ts';
import { toFault } from '../../../support/verify/workload.ts';

const RELAY: Shape = {};
const SHAPES = {
  'at-least-once': RELAY,
  'tries-three-times': RELAY,
  transactional: {},
  'slow-relay': { isBusy: true },
  'retries-database': { workload: { outputs: [] }, commands: { read: READ_ROWS }, hasDatabase: true },
} satisfies Record<string, Shape>;

/** The place of a fault, the application, and the words of `describeEvent` that must occur in this order. */
type Effect = readonly [place: `${Phase} ${string}` | '1', mode: keyof typeof SHAPES, words: string];

/** The type makes a new fault need a test. */
const EFFECTS: Record<SearchFault, Effect> = {
  kill: ['after Produce', 'at-least-once', 'output hold-response SIGKILL started'],
  'hold-then-kill': ['before Produce', 'at-least-once', 'hold-request late SIGKILL started output'],
  'kill-then-timeout': ['before EndTxn', 'transactional', 'SIGKILL timeout started'],
  'kill-in-backlog': ['1', 'slow-relay', 'backlog SIGKILL started output'],
  terminate: ['before Produce', 'at-least-once', 'hold-request SIGTERM started output'],
  'terminate-in-backlog': ['1', 'slow-relay', 'backlog SIGTERM started output'],
  restart: ['1', 'at-least-once', 'output output SIGTERM started'],
  zombie: ['before Produce', 'at-least-once', 'paused started output SIGKILL running released'],
  rebalance: ['before Produce', 'at-least-once', 'started PreparingRebalance released SIGTERM'],
  'session-timeout': ['before Produce', 'at-least-once', 'paused Empty running released'],
  'transaction-timeout': ['before EndTxn', 'transactional', 'paused timeout running released'],
  'lose-request': ['before Produce', 'at-least-once', 'disconnect-request output output'],
  'lose-response': ['after Produce', 'at-least-once', 'output disconnect-response output'],
  'delay-request': ['before Produce', 'at-least-once', 'hold-request late released output'],
  'hold-response': ['after Produce', 'at-least-once', 'output hold-response late'],
  'retriable-error': ['before Produce', 'at-least-once', 'NOT_LEADER_OR_FOLLOWER output'],
  'repeated-error': ['before Produce', 'at-least-once', 'NOT_LEADER_OR_FOLLOWER NOT_LEADER_OR_FOLLOWER late'],
  'error-after-write': ['after Produce', 'at-least-once', 'output REQUEST_TIMED_OUT'],
  'fatal-error': ['before Produce', 'tries-three-times', 'UNKNOWN_SERVER_ERROR output'],
  'lasting-error': ['before Produce', 'tries-three-times', 'UNKNOWN_SERVER_ERROR UNKNOWN_SERVER_ERROR late'],
  'crash-broker': ['before Produce', 'at-least-once', 'hold-request broker-started'],
  'lose-leader': ['after Produce', 'at-least-once', 'released output new-leader broker-started'],
  'aborted-input': ['1', 'at-least-once', 'open-input ABORT input'],
  'open-input': ['1', 'at-least-once', 'open-input input ABORT'],
  'database-outage': ['1', 'retries-database', `${'database-outage '.repeat(20)}row`],
  'brief-database-outage': ['1', 'retries-database', 'down database-outage up row'],
  'hold-database-then-kill': ['1', 'retries-database', 'requestHeld SIGKILL started row'],
  'hold-statement-then-kill': ['1', 'retries-database', 'requestHeld input SIGKILL started'],
  'lose-database-request': ['1', 'retries-database', 'requestLost database-request row'],
  'lose-database-response': ['1', 'retries-database', 'responseLost database-response'],
  'kill-between-statements': ['1', 'retries-database', 'responseHeld SIGKILL started'],
};

function describeEvent({ type, data }: AnyEvent): string | undefined {
  switch (type) {
    case 'fault.applied':
      return `${data.action}-${data.phase}`;
    case 'fault.released':
      return data.outcome;
    case 'process.started':
      return 'started';
    case 'process.stateChanged':
      return data.signal ?? data.state;
    case 'broker.started':
      return 'broker-started';
    case 'partition.changed':
      return data.topic === 'invoices' && data.leaderEpoch > 0 ? 'new-leader' : undefined;
    case 'group.stateChanged':
      return data.to;
    case 'txn.stateChanged':
      return data.cause;
    case 'database.changed':
      return data.change;
    case 'command.observed':
      return 'row';
    case 'frame.exchanged':
      return data.api === 'Produce' ? errorName(findErrorCode(data)) : undefined;
    case 'log.appended':
      if (data.topic !== 'orders') return data.topic === 'invoices' ? 'output' : undefined;
      return (
        data.marker || (data.isTransactional ? 'open-input' : data.recordCount > 2 ? 'backlog' : 'input')
      );
    default:
      return undefined;
  }
}

/** Collects the words from the second step on. `late` means that a second has passed since the fault's rule applied. */
function recordWords({ lab, traffic, database }: Trial): readonly string[] {
  const words: string[] = [];
  let appliedMs = Infinity;
  lab.bus.subscribe((event) => {
    if (traffic.step === 1) return;
    if (event.type === 'fault.applied') appliedMs = Math.min(appliedMs, event.atMs);
    if (event.atMs > appliedMs + 1_000) words.push('late');
    for (const { lost } of database?.failures.splice(0) ?? []) words.push(`database-${lost}`);
    words.push(describeEvent(event) ?? '');
  });
  return words;
}

async function expectEffect(kind: SearchFault, context: TestContext, prepare?: (trial: Trial) => void) {
  const [place, mode, effect] = EFFECTS[kind];
  const schedule = [toFault(`${kind} ${place}`)];
  const command = await findConsumer(context, 'KafkaJS', mode);
  await withBaseline(
    context,
    command,
    SHAPES[mode],
    { schedule, settleMs: 1_000 },
    async (trial, baseline) => {
      prepare?.(trial);
      const words = recordWords(trial);
      const { missed } = await new ScheduleRunner(trial, baseline).run(schedule);
      // Without /proc, the owners of sockets may be unknown.
      if (kind === 'rebalance' && missed !== undefined) requireFeature(context, 'procfs');
      const listMissing = () =>
        words.reduce((rest, word) => (word === rest[0] ? rest.slice(1) : rest), effect.split(' '));
      await trial.waitUntil(() => listMissing().length === 0, 30_000);
      expect({ missed, missing: listMissing() }, [...new Set(words)].join(' ')).toEqual({
        missed: undefined,
        missing: [],
      });
    },
  );
}

test.concurrent.for(sample(SEARCH_FAULTS, { long: 6 }))('%s has its effect', (kind, context) =>
  expectEffect(kind, context),
);

test.concurrent('session-timeout has its effect if the session survives the first attempt', (context) =>
  expectEffect('session-timeout', context, ({ control }) => {
    vi.spyOn(control, 'skipToSessionTimeout').mockReturnValueOnce();
  }));
