/**
 * Call sequences for transactional producers. test/compat/record-transaction-sequences.ts records them with the Java
 * producer, and the tests replay them with ours. `A.send0` means that producer A sends a record to partition 0 and
 * waits for the result.
 */
export const TRANSACTION_SCRIPTS: { readonly [name: string]: string } = {
  commit: 'A.init,A.begin,A.send0,A.send0,A.send1,A.commit,A.begin,A.send0,A.commit',
  abort: 'A.init,A.begin,A.send0,A.abort,A.begin,A.send0,A.commit',
  empty: 'A.init,A.begin,A.commit,A.begin,A.abort,A.begin,A.send1,A.commit',
  offsets: 'A.init,A.begin,A.send0,A.offsets,A.commit,A.begin,A.offsets,A.abort',
  again: 'A.init,A.begin,A.send0,A.commit,B.init,B.begin,B.send0,B.commit',
  takeover: 'A.init,A.begin,A.send0,B.init,B.begin,B.send0,B.commit',
  fencedSend: 'A.init,A.begin,A.send0,B.init,A.send0,A.commit,A.abort,A.begin',
  fencedCommit: 'A.init,A.begin,A.send0,B.init,A.commit,A.abort,A.begin',
  fencedAbort: 'A.init,A.begin,A.send0,B.init,A.abort,A.begin',
  fencedFirstSend: 'A.init,B.init,A.begin,A.send0,A.abort',
  fencedOffsets: 'A.init,A.begin,A.send0,B.init,A.offsets,A.abort',
  timeoutSend: 'A.init,A.begin,A.send0,wait4000,A.send0,A.abort,A.begin,A.send0,A.commit',
  timeoutCommit: 'A.init,A.begin,A.send0,wait4000,A.commit,A.abort,A.begin',
  timeoutAbort: 'A.init,A.begin,A.send0,wait4000,A.abort,A.begin,A.send0,A.commit',
  sendFirst: 'A.init,A.send0,A.begin,A.send0,A.commit,A.begin,A.send0,A.commit',
  misuse: 'A.begin,A.init,A.commit,A.begin,A.begin,A.send0,A.commit,A.abort',
};

/** Interval at which the coordinator checks for timed-out transactions. */
export const TIMEOUT_CHECK_MS = 200;

/** The requests, responses and call results of one script. */
export interface TransactionSequence {
  /** Request and response lines by producer label. */
  readonly requests: { readonly [producer: string]: readonly string[] };
  /** `PRODUCER CALL OUTCOME` lines, where the outcome is `ok` or a Java exception name. */
  readonly outcomes: readonly string[];
}
