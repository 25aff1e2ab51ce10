/** The state of a `LabProcess`, and the events that change it. */
import type { ProcessExit } from './launcher.ts';

/** What the worker has reported: nothing yet, that its client is initialised, or a fatal error. The OS process is alive in each. */
type ClientState = 'starting' | 'running' | 'fenced';

interface Pause {
  /** The monotonic time of the signal, until the process reports that it has resumed. */
  readonly sinceMs: number | undefined;
  readonly holdsAuto: boolean;
}

/** The phase of a process. Its `state` is what the window shows, which a signal changes only once it has taken effect. */
export type Life =
  | { readonly phase: 'active'; readonly state: ClientState }
  /** The process has not confirmed the signal yet. */
  | (Pause & { readonly phase: 'pausing' | 'resuming'; readonly state: ClientState })
  | (Pause & { readonly phase: 'paused'; readonly state: 'paused'; readonly resumesAs: ClientState })
  | { readonly phase: 'killing'; readonly state: ClientState | 'paused' }
  /** It has ended, could not be spawned, or is a restored client that has no `exit`. */
  | {
      readonly phase: 'dead';
      readonly state: 'dead';
      readonly exit: ProcessExit | null;
      readonly wasKilled: boolean;
    };

/** A command of the lab, or a report of the process or its launcher. */
export type LifeEvent =
  | { readonly kind: 'initialised' | 'fatal' | 'paused' | 'resume' | 'resumed' | 'kill' }
  | (Pause & { readonly kind: 'pause' })
  | { readonly kind: 'exit'; readonly exit: ProcessExit | null };

/** Returns the state after an event. Reports race with signals, so an event that no longer applies changes nothing. */
export function advance(life: Life, event: LifeEvent): Life {
  if (life.phase === 'dead') return life;
  switch (event.kind) {
    case 'initialised':
      if (life.state === 'starting') return { ...life, state: 'running' };
      return life.phase === 'paused' && life.resumesAs === 'starting'
        ? { ...life, resumesAs: 'running' }
        : life;
    case 'fatal':
      return life.phase === 'paused' ? { phase: 'active', state: 'fenced' } : { ...life, state: 'fenced' };
    case 'pause':
      if (life.phase === 'paused' || life.phase === 'killing') return life;
      return { phase: 'pausing', state: life.state, sinceMs: event.sinceMs, holdsAuto: event.holdsAuto };
    case 'paused':
      return life.phase === 'pausing'
        ? { ...life, phase: 'paused', state: 'paused', resumesAs: life.state }
        : life;
    case 'resume':
      if (life.phase === 'pausing') return { ...life, phase: 'resuming' };
      return life.phase === 'paused' ? { ...life, phase: 'resuming', state: life.resumesAs } : life;
    case 'resumed':
      if (life.phase === 'resuming') return { phase: 'active', state: life.state };
      // Another program has sent the signal.
      return life.phase === 'paused' ? { ...life, sinceMs: undefined } : life;
    case 'kill':
      return { phase: 'killing', state: life.state };
    case 'exit':
      return { phase: 'dead', state: 'dead', exit: event.exit, wasKilled: life.phase === 'killing' };
  }
}
