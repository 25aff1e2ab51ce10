/** The operating system's part in a fault search. `core/host` implements it. */
import { MessageError } from '#core/base/message.ts';
import type { Platform } from '#core/base/platform.ts';
import type { Lab, LabOptions } from '#core/lab/lab.ts';
import type { TemporaryDirectory } from '#core/lab/runs/temporary-lab.ts';

/** One run of the user's command, with the processes that it starts. */
export interface ApplicationProcess {
  readonly osPid: number;
  /** Rejects with a `MessageError` if the process is still running some seconds after SIGKILL. */
  readonly exited: Promise<{ readonly exitCode: number | null; readonly signal: string | null }>;
  /** Sends a signal to all of its processes. Does nothing after it has exited. */
  signal(name: 'SIGKILL' | 'SIGTERM' | 'SIGSTOP' | 'SIGCONT'): void;
}

/** The environment of one run of the user's command. */
export interface ApplicationLaunch {
  readonly bootstrap: string;
  /** The directory for its temporary files, so that no state passes from one trial to another. */
  readonly directory: string;
  readonly onLine: (line: string) => void;
}

/** Starts the clusters and the processes of trials. */
export interface VerifyHost {
  readonly platform: Platform;
  readonly cores: number;
  /** False on Windows, where a process can only be killed. */
  readonly hasSignals: boolean;
  createDirectory(): TemporaryDirectory;
  /** @throws {SetupError} If the port is unavailable. */
  startLab(
    options: Pick<LabOptions, 'directory' | 'port' | 'brokerCount' | 'brokerConfig' | 'transactionVersion'>,
  ): Promise<Lab>;
  /** @throws {SetupError} If the command cannot be started. */
  launch(launch: ApplicationLaunch): Promise<ApplicationProcess>;
  /**
   * Runs the user's check on the contents of two files. Returns its first line if it rejects them, and null if it accepts them.
   * @throws {MessageError} If it does neither.
   */
  runCheck(
    command: string,
    files: { readonly input: string; readonly output: string },
  ): Promise<string | null>;
}

/** A mistake in how the search was invoked, which no other trial could avoid. */
export class SetupError extends MessageError {
  override readonly name = 'SetupError';
}
