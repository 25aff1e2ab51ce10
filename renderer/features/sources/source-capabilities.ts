/** A `directory` can also be one partition directory or a single file. `run` is a lesson's stopped temporary cluster. */
export type SourceKind = 'lab' | 'run' | 'directory' | 'snapshot' | 'remote';

/** The features that a source supports. Views test these, and use the source's kind only to name it. */
export interface SourceCapabilities {
  /** The user owns the brokers, and can configure them and add any client. */
  readonly hasBrokerControl: boolean;
  /** The lab has recorded the brokers' events and requests, and can run lessons. */
  readonly isBuiltIn: boolean;
  /** A lesson's script produced the history, which continues after the lesson's last step. */
  readonly isScripted: boolean;
  /** The state is polled over the network, so it can be out of date and is expensive to read. */
  readonly isPolled: boolean;
  /** Inspect has a Replay tab. */
  readonly hasReplay: boolean;
  /** The sandbox can continue from a copy of the logs. */
  readonly canContinue: boolean;
}

const NONE: SourceCapabilities = {
  hasBrokerControl: false,
  isBuiltIn: false,
  isScripted: false,
  isPolled: false,
  hasReplay: false,
  canContinue: false,
};

/** The capabilities of each kind of source. */
export const SOURCE_CAPABILITIES: Readonly<Record<SourceKind, SourceCapabilities>> = {
  lab: { ...NONE, hasBrokerControl: true, isBuiltIn: true },
  run: { ...NONE, isBuiltIn: true, isScripted: true },
  remote: { ...NONE, isPolled: true },
  snapshot: { ...NONE, hasReplay: true, canContinue: true },
  directory: NONE,
};
