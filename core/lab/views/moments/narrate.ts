/** The narrator: turns one entry of a history into at most one change. It words recorded actors and causes, and infers none. */

import type { Entry } from '#core/history/entry.ts';
import type { Change, Context } from './change.ts';
import * as clients from './narrate-clients.ts';
import * as cluster from './narrate-cluster.ts';
import * as responses from './narrate-responses.ts';
import * as steps from './narrate-steps.ts';
import * as transactions from './narrate-transactions.ts';
import * as writes from './narrate-writes.ts';

type Rule<Kind extends Entry['kind']> = (entry: Entry<Kind>, context: Context) => Change | undefined;

/** Null for an entry that is never a moment. */
const RULES: { readonly [Kind in Entry['kind']]: Rule<Kind> | null } = {
  processChanged: clients.narrateProcess,
  autoSendChanged: clients.narrateAutoSend,
  clientReconnected: clients.narrateConnection,
  clientDisconnected: clients.narrateConnection,
  epochAssigned: clients.narrateInitialization,
  joinDelayed: clients.narrateDelayedJoin,
  memberReturned: clients.narrateReturn,
  groupRebalanced: clients.narrateRebalance,

  batchChanged: writes.narrateBuffering,
  appended: (entry, context) =>
    (entry.copy.append.marker === '' ? writes.narrateAppend : transactions.narrateMarker)(entry, context),
  ackReported: (entry, context) => writes.narrateStored({ ...entry, processId: entry.process }, context),
  deduplicated: writes.narrateDeduplication,
  copiesRemoved: writes.narrateRemoval,
  requestsSkipped: writes.narrateGap,
  faultApplied: (entry, context) => steps.narrateHold(entry, context) ?? writes.narrateFault(entry, context),
  faultReleased: (entry, context) =>
    writes.narrateSilentLoss(entry.request, context) ?? steps.narrateRelease(entry, context),

  steppingChanged: steps.narrateStepping,
  requestAbandoned: steps.narrateAbandonment,
  offsetCommitted: steps.narratePendingOffsets,

  transactionChanged: (entry, context) =>
    (entry.change.to === 'Ongoing' && !entry.lostDecision
      ? steps.narrateAddition
      : transactions.narrateState)(entry, context),
  decisionReplicated: transactions.narrateDecision,
  timeoutPolled: transactions.narratePolledTimeout,

  rejected: responses.narrateRejectedWrite,
  requestCompleted: (entry, context) =>
    writes.narrateSequenceLoss(entry, context) ?? responses.narrateResponse(entry, context),
  responseReported: responses.narrateReportedResponse,
  sendFailed: responses.narrateSendFailure,

  brokerChanged: cluster.narrateBroker,
  leadershipChanged: cluster.narrateLeadership,
  replicaTruncated: cluster.narrateTruncation,
  topicDeleted: cluster.narrateDeletion,
  logChanged: cluster.narrateLogChange,
  cleanupCompleted: cluster.narrateCleanup,

  requestReceived: null,
  verified: null,
  coordinatorRejected: null,
  markerRejected: null,
  processReplaced: null,
  osProcessIdentified: null,
  rebalanceBegun: null,
  sessionExpired: null,
  transactionBegun: null,
  processPrinted: null,
  commandObserved: null,
  databaseChanged: null,
  timeSkipped: null,
};

/** Returns the change that an entry stands for, if it stands for one. */
export function narrate<Kind extends Entry['kind']>(
  entry: Entry<Kind> & { readonly kind: Kind },
  context: Context,
): Change | undefined {
  const rule: Rule<Kind> | null = RULES[entry.kind];
  return rule?.(entry, context);
}
