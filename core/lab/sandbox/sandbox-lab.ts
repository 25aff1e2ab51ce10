import type { Platform } from '#core/base/platform.ts';
import type { ObservedLab } from '../recording/lab-state.ts';
import type { Recording } from '../recording/recording.ts';
import type { StateReporter } from '../recording/state-reporter.ts';
import type { StateStore } from '../storage/state-store.ts';

/** The parts of `Lab` that the sandbox uses. */
export interface SandboxLab extends ObservedLab, Recording {
  readonly platform: Platform;
  readonly state: StateStore;
  readonly stateReporter: StateReporter;
}
