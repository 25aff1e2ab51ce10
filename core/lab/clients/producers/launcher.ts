/** The lab's interfaces to OS processes. Implemented in core/host. */
import type { Json } from '#core/events/events.ts';

/** Longer output lines are truncated, to bound memory. */
export const LINE_CHARACTERS_MAX = 2_000;

/** The exit code of an OS process, or the signal that ended it. */
export interface ProcessExit {
  readonly code: number | null;
  readonly signal: string | null;
}

/** The receiver of a child process's IPC messages, output and exit. */
export interface ProcessListener {
  onMessage(message: Json): void;
  /** Called for each output line, without its line terminator. */
  onLine(text: string, stream: 'stdout' | 'stderr'): void;
  /** Called once, after the last message and output line. */
  onExit(exit: ProcessExit): void;
}

/** A handle on a running child process. */
export interface LaunchedProcess {
  readonly osPid: number;
  /** Sends an IPC message. It is queued if the process is paused and dropped if the process has exited. */
  send(message: Json): void;
  /** Pauses the process. Resolves with the state that the OS reports (`T` on Linux), or null if unavailable. */
  pause(): Promise<string | null>;
  /** Resumes the process and resolves when it has left the stopped state. */
  resume(): Promise<void>;
  /** Kills the process, even if it is paused. */
  kill(): void;
}

/** The host service that spawns producer processes. */
export interface ProcessLauncher {
  /** `signal` uses SIGSTOP and SIGCONT. `pipe` blocks the process on a pipe, for platforms without these signals. */
  readonly pauseMethod: 'signal' | 'pipe';
  /**
   * Spawns a process.
   * @throws The OS error, with a `code` such as EAGAIN, if spawning fails.
   */
  launch(listener: ProcessListener): Promise<LaunchedProcess>;
  /** Kills all remaining processes and resolves when they have exited. */
  close(): Promise<void>;
}
