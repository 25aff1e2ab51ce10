/** View types for the fencing demo. Offsets refer to partition 0 of the demo topic. */

import type { RecordedRun } from '../recorded-run.ts';
import type { DEMO_TEXT } from '../texts/demo-text.ts';

type KeysUnder<Prefix extends string, Key = keyof typeof DEMO_TEXT> = Key extends `${Prefix}.${infer Name}`
  ? Name
  : never;

/** A state of the demo. Each has a headline in `DEMO_TEXT`. */
export type DemoSituation = KeysUnder<'demo.headline'>;

/** One sentence of an explanation in `DEMO_TEXT`. */
export type DemoSentence = KeysUnder<'demo.sentence'>;

/** One of the two producers that share the demo's transactional ID. */
export type DemoRole = 'A' | 'B';

/** The way in which producer A fails in the middle of its transaction. */
export type DemoPath = 'kill' | 'pause';

/** Every kind of action that the demo can offer. */
export const DEMO_ACTION_KINDS = [
  'start',
  'open',
  'kill',
  'pause',
  'resume',
  'restart',
  'skipToTimeout',
  'commit',
  'send',
  'compare',
] as const;

/** An action and the producer that it applies to. */
export type DemoAction = { readonly kind: (typeof DEMO_ACTION_KINDS)[number]; readonly producer: DemoRole };

/** Recorded values that fill the demo's sentences. A value that has not been observed is undefined. */
export type DemoValues = {
  readonly topic: string;
  readonly partition: string;
  readonly transactionalId: string;
  /** The producer that the headline is about. */
  readonly producer: DemoRole;
  readonly osPid: number | undefined;
  /** The signal or the exit code with which `producer` ended, if the lab did not kill it. */
  readonly exitSignal: string | undefined;
  readonly exitCode: number | undefined;
  /** The epoch that `producer` holds. */
  readonly epoch: number | undefined;
  /** CONCURRENT_TRANSACTIONS responses to the InitProducerId requests of `producer`. */
  readonly initRetries: number | undefined;
  /** The exception that ended the last step of `producer`. */
  readonly exception: string | undefined;
  /** The exception that ended the run without fencing. */
  readonly comparisonException: string | undefined;
  readonly producerId: number | undefined;
  readonly coordinatorEpoch: number | undefined;
  readonly lso: number | undefined;
  /** The next offset that the read_committed consumer fetches. */
  readonly consumerPosition: number | undefined;
  /** Offsets of the open transaction or, if none is open, of the latest aborted one. */
  readonly openFirst: number | undefined;
  readonly openLast: number | undefined;
  /** The latest ABORT marker. */
  readonly abortOffset: number | undefined;
  readonly abortEpoch: number | undefined;
  /** The latest committed transaction, its marker and the version of its EndTxn request. */
  readonly commitFirst: number | undefined;
  readonly commitLast: number | undefined;
  readonly commitOffset: number | undefined;
  readonly commitEpoch: number | undefined;
  readonly endTxnVersion: number | undefined;
  /** The request that was rejected for its epoch, and the epoch that the broker compared it with. */
  readonly rejectedApi: string | undefined;
  readonly rejectedEpoch: number | undefined;
  readonly requiredEpoch: number | undefined;
  readonly rejectedCode: number | undefined;
  readonly rejectedError: string | undefined;
  /** The response to the EndTxn request that followed the rejection. */
  readonly endTxnCode: number | undefined;
  readonly endTxnError: string | undefined;
  /** The live producer that holds an old epoch, if any. */
  readonly staleProducer: DemoRole | undefined;
};

/** A description of the demo's current state and of the ways to continue. */
export type DemoNarration = {
  readonly situation: DemoSituation;
  readonly sentences: readonly DemoSentence[];
  readonly values: DemoValues;
  /** Empty while a step is in progress and, except for `compare`, when the run has ended. */
  readonly actions: readonly DemoAction[];
};

/** An entry of the progress bar. */
export type DemoStep = {
  readonly situation: DemoSituation;
  readonly producer: DemoRole;
  /** The last position at which the run was at this step. */
  readonly seq: number;
};

/** The current run of the demo. */
export type DemoView = DemoNarration & {
  /** Null before the first run, when the topic does not exist yet. */
  readonly currentRun: RecordedRun | null;
  /** Process ID by role; null before the producer is started. */
  readonly processIds: { readonly [Role in DemoRole]: string | null };
  /** Keys of the records that the `send` action would write; empty unless it is offered. */
  readonly pendingKeys: readonly string[];
  /** In the situation `compared`: the topic of the run without fencing. */
  readonly unfencedTopic?: string | undefined;
  /** The demo states that the run has passed through, starting with `ready`. */
  readonly steps: readonly DemoStep[];
};

/** Returns true for the demo states that advance without a user action. */
export function isInProgress(
  situation: DemoSituation,
): situation is 'starting' | 'working' | 'completing' | 'polling' | 'comparing' {
  return ['starting', 'working', 'completing', 'polling', 'comparing'].includes(situation);
}

/** Returns the action that continues along `path`, or undefined if none is offered. A path ends before the comparison. */
export function chooseAction({ situation, actions }: DemoNarration, path: DemoPath): DemoAction | undefined {
  return actions.find(({ kind }) => (situation === 'open' ? kind === path : kind !== 'compare'));
}

/** Returns the values that have been observed, as placeholder parameters. */
export function toTextParams(values: DemoValues): { readonly [name: string]: number | string } {
  return Object.fromEntries(
    Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])),
  );
}
