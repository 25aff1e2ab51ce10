import { describeSchedule } from '#core/lab-api/texts/verify-messages.ts';
import { listDecisiveTrials } from '#core/lab-api/trial-attempts.ts';
import type { FaultPlace, SearchFault, TrialView } from '#core/lab-api/views/verify-views.ts';
import type { Translate, Translator } from '../../i18n/use-text.svelte.ts';
import type { GridTrial } from './trial-grid.ts';

/** The grid's column for each fault. One column each would not fit. */
const COLUMNS = {
  'hold-then-kill': 'kill',
  restart: 'kill',
  kill: 'kill',
  'kill-then-timeout': 'kill',
  'kill-in-backlog': 'kill',
  terminate: 'kill',
  'terminate-in-backlog': 'kill',
  'hold-database-then-kill': 'kill',
  'kill-between-statements': 'kill',
  'hold-statement-then-kill': 'kill',
  'database-outage': 'network',
  'brief-database-outage': 'network',
  'lose-database-request': 'network',
  'lose-database-response': 'network',
  zombie: 'pause',
  rebalance: 'pause',
  'hold-response': 'network',
  'lose-response': 'network',
  'lose-request': 'network',
  'delay-request': 'network',
  'fatal-error': 'error',
  'lasting-error': 'error',
  'repeated-error': 'error',
  'error-after-write': 'error',
  'retriable-error': 'error',
  'transaction-timeout': 'timeout',
  'session-timeout': 'timeout',
  'lose-leader': 'broker',
  'crash-broker': 'broker',
  'aborted-input': 'input',
  'open-input': 'input',
} as const satisfies Record<SearchFault, string>;

/** The places other than a Kafka request that have a row of their own. */
const ROWS: { readonly [Place in FaultPlace]?: 'backlog' | 'database' } = {
  backlog: 'backlog',
  database: 'database',
  roundTrip: 'database',
};

/** The order of the rows, which is that of a consume-transform-produce loop. Other rows follow. */
const APIS = [
  ...['InitProducerId', 'JoinGroup', 'SyncGroup', 'OffsetFetch', 'Fetch', 'AddPartitionsToTxn', 'Produce'],
  ...['AddOffsetsToTxn', 'TxnOffsetCommit', 'EndTxn', 'OffsetCommit'],
];

/** Places the trials that have faults in the grid. A pair is in the column of its first fault. */
export function toGridTrials(trials: readonly TrialView[], t: Translate): readonly GridTrial[] {
  const rank = ({ row }: GridTrial) => (APIS.includes(row) ? APIS.indexOf(row) : APIS.length);
  const decisiveIds = new Set(listDecisiveTrials(trials).map(({ id }) => id));
  const placed = trials.flatMap(({ id, schedule: [fault, second], place, status, anomaly }) => {
    if (fault === undefined || place === null) return [];
    return {
      id,
      row: second ? t('trials.row.pair') : (fault.api ?? t(`trials.row.${ROWS[place] ?? 'noRequest'}`)),
      column: t(`trials.column.${COLUMNS[fault.kind]}`),
      phase: second ? undefined : fault.phase,
      status,
      isSuperseded: !decisiveIds.has(id),
      anomaly:
        anomaly !== null && (status === 'failed' || status === 'running')
          ? t('trials.result', { status, anomaly: t(`trials.anomaly.${anomaly}`) })
          : undefined,
    };
  });
  return placed.sort((a, b) => rank(a) - rank(b));
}

/** Describes a trial's number, result and faults in one line. */
export function describeTrial({ id, purpose, status, schedule }: TrialView, text: Translator): string {
  const name = purpose === 'replay' ? text.t('trials.replay', { id }) : id;
  return `${name} · ${text.t(`trials.status.${status}`)} · ${text.format(describeSchedule(schedule))}`;
}
