/** Reports one mistake as one violation, although different faults reveal it through different causes. */
import { getOwn } from '#core/base/get-own.ts';
import type { Cause } from '#core/lab-api/texts/violation-messages.ts';
import type { Explanation, ViolationView } from '#core/lab-api/views/verify-views.ts';

/**
 * For a cause, the more general causes of which it is also a symptom, in order of preference. The fix of each must cover the symptom.
 * The relation is transitive, and must have no cycle.
 */
const GENERAL_CAUSES: { readonly [Symptom in Cause]?: readonly Cause[] } = {
  // An application that does not wait for a send can commit before it, during it, or after it has failed.
  commitAfterFailedSend: ['earlyCommit'],
  earlyCommit: ['commitBeforeAck'],
  acceptedAfterFailedSend: ['acceptedBeforeAck'],
  // One that commits what it has only buffered also does so when it shuts down, or its database does not respond.
  commitOnShutdown: ['commitBeforeStore', 'earlyCommit'],
  commitWithoutDatabaseResponse: [
    'commitAfterDatabaseFailure',
    'skippedRedelivery',
    'commitBeforeStore',
    'earlyCommit',
  ],
  repeatedStatement: ['noUniqueKey'],
  noRewindAfterBrokerAbort: ['noRewind'],
};

/** The failed trials that have one anomaly and one cause. */
export type Symptom = Omit<ViolationView, 'snapshot'>;

/** Returns one violation for each mistake. Only their order and the names of their snapshots depend on the order of the symptoms. */
export function groupViolations(symptoms: readonly Symptom[]): readonly ViolationView[] {
  return [...Map.groupBy(symptoms, (symptom) => findRoot(symptom, symptoms))].map(([root, group], index) => ({
    ...root,
    trialIds: [...new Set([root, ...group].flatMap(({ trialIds }) => trialIds))],
    snapshot: `failure-${index + 1}.fence`,
  }));
}

/** Returns the symptom of the same anomaly whose fix covers this one. A symptom without a cause joins one that has a cause. */
export function findRoot(symptom: Symptom, symptoms: readonly Symptom[]): Symptom {
  const peers = symptoms.filter(({ anomaly }) => anomaly === symptom.anomaly);
  const findPeer = (cause: string | undefined) => peers.find((peer) => getCause(peer) === cause);
  const cause = getCause(symptom);
  const candidates =
    cause === undefined ? peers.flatMap((peer) => getCause(peer) ?? []).sort() : listGeneralCauses(cause);
  const general = candidates.map(findPeer).find(Boolean);
  // Shrinking can change a symptom's cause to that of another.
  return general === undefined ? (findPeer(cause) ?? symptom) : findRoot(general, symptoms);
}

function listGeneralCauses(cause: string): readonly Cause[] {
  return (getOwn(GENERAL_CAUSES, cause) ?? []).flatMap((general) => [general, ...listGeneralCauses(general)]);
}

function getCause({ cause }: Explanation): string | undefined {
  return cause?.key.slice('verify.cause.'.length);
}
