/**
 * The names of faults. `fencepost verify`, the challenges and the simulator each inject some of them. Log snapshots store these
 * names. A fault is built from the lower-level rules in `core/protocol/fault-rule.ts` and from signals.
 */
export type FaultKind =
  // Faults of the application's process.
  /** SIGKILL, and a new instance. */
  | 'kill'
  /** SIGKILL while its output is held and it can commit offsets or report success. */
  | 'hold-then-kill'
  /** SIGKILL, and a new instance after the transaction has timed out. */
  | 'kill-then-timeout'
  /** SIGKILL while it works through a backlog. */
  | 'kill-in-backlog'
  /** SIGTERM at a request, and a new instance. */
  | 'terminate'
  /** SIGTERM while it works through a backlog. */
  | 'terminate-in-backlog'
  /** SIGTERM while it is idle, and a new instance. */
  | 'restart'
  /** A pause of any length. */
  | 'pause'
  /** A pause until the group session expires. */
  | 'session-timeout'
  /** A pause until the transaction times out. */
  | 'transaction-timeout'
  /** A pause during which a second instance takes over. */
  | 'zombie'
  /** A second instance joins the group, and one of the two later leaves. */
  | 'rebalance'
  // Faults of the network.
  | 'lose-request'
  | 'lose-response'
  | 'delay-request'
  | 'hold-response'
  /** A process cannot reach some of its peers. */
  | 'network-partition'
  // Error responses.
  /** One error after which the request or its transaction can be retried. */
  | 'retriable-error'
  /** Retriable errors for some time. */
  | 'repeated-error'
  /** A retriable error for a request that took effect. */
  | 'error-after-write'
  /** One non-retriable error. */
  | 'fatal-error'
  /** Non-retriable errors until the application gives up. */
  | 'lasting-error'
  // Faults of a broker.
  | 'crash-broker'
  /** A crash that tears a write. */
  | 'crash-during-write'
  /** A crash of a leader before it has replicated a write. */
  | 'lose-leader'
  /** A crash that loses the data that was not synced. */
  | 'power-loss'
  /** A clean shutdown. */
  | 'stop-broker'
  | 'pause-broker'
  /** The broker cannot reach the controller. */
  | 'isolate-broker'
  | 'full-disk'
  | 'preferred-election'
  // Faults at the application's database.
  /** All connections fail for longer than the application's retries last. */
  | 'database-outage'
  /** All connections fail for a moment. */
  | 'brief-database-outage'
  /** SIGKILL while one statement is held and others can overtake it. */
  | 'hold-statement-then-kill'
  /** SIGKILL while its statements are held and it can commit offsets or report success. */
  | 'hold-database-then-kill'
  /** A connection closes before its statement reaches the database. */
  | 'lose-database-request'
  /** A statement takes effect, but its connection closes. */
  | 'lose-database-response'
  | 'kill-between-statements'
  // Transactions in the input.
  | 'aborted-input'
  | 'open-input';
