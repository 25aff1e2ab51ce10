/** The operating system's part in a fault search. `core/host` implements it. */
import { getOwn } from '#core/base/get-own.ts';
import { MessageError } from '#core/base/message.ts';
import type { Network } from '#core/base/network.ts';
import type { Platform } from '#core/base/platform.ts';
import type { SocketOwnerLookup } from '#core/lab/clients/external/identify-clients.ts';
import type { Lab, LabOptions } from '#core/lab/lab.ts';
import type { TemporaryDirectory } from '#core/lab/storage/temporary-directory.ts';

/** The most that one run of a shell command may print, on both streams together. */
export const COMMAND_OUTPUT_LIMITS = { lines: 20_000, characters: 8_000_000 };

/** Receives a line of a shell command. It is truncated only if it exceeds `COMMAND_OUTPUT_LIMITS` by itself. */
export type LineListener = (line: string, stream: 'stdout' | 'stderr', isTruncated: boolean) => void;

/** One run of the application or of another command of the user, with the processes that it starts. */
export interface ApplicationProcess {
  readonly osPid: number;
  /** Rejects with a `MessageError` if the process is still running some seconds after SIGKILL. */
  readonly exited: Promise<{ readonly exitCode: number | null; readonly signal: string | null }>;
  /** Sends a signal to all of its processes. Does nothing after it has exited. */
  signal(name: 'SIGKILL' | 'SIGTERM' | 'SIGSTOP' | 'SIGCONT'): void;
}

/** The values of the placeholders, such as `{tmp}`, in the user's commands. */
export type Placeholders = Readonly<
  Record<'bootstrap' | 'tmp' | 'trial' | 'port', string> &
    Partial<Record<'database' | 'database-port', string>>
>;

/** Replaces the placeholders in a command or one of its arguments, and leaves any other braces. */
export function fillPlaceholders(text: string, values: { readonly [name: string]: string }): string {
  return text.replaceAll(/\{([\w-]+)\}/g, (match, name: string) => getOwn(values, name) ?? match);
}

/** The environment of one run of the application. */
export interface ApplicationLaunch {
  readonly placeholders: Placeholders;
  /** The directory for its temporary files, so that no state passes from one trial to another. */
  readonly directory: string;
  readonly onLine: (line: string) => void;
}

/** The shares of recent time, from 0 to 1, for which the processors and this process's event loop were busy. */
export interface Load {
  readonly machine: number;
  readonly eventLoop: number;
}

/** Starts the clusters and the processes of trials. */
export interface VerifyHost {
  readonly platform: Platform;
  readonly cores: number;
  /** False on Windows, where a process can only be killed. */
  readonly hasSignals: boolean;
  readonly findSocketOwners: SocketOwnerLookup;
  measureLoad(): Load;
  createDirectory(): TemporaryDirectory;
  /** Returns a free port that this host has not returned recently. */
  findFreePort(): Promise<number>;
  /** @throws {SetupError} If the port is unavailable. */
  startLab(
    options: Pick<LabOptions, 'directory' | 'port' | 'brokerCount' | 'brokerConfig' | 'transactionVersion'>,
    network?: Network,
  ): Promise<Lab>;
  /** @throws {SetupError} If the application cannot be started. */
  launch(launch: ApplicationLaunch): Promise<ApplicationProcess>;
  /** Starts a command line in the system's shell. Its placeholders are filled and `args` are appended, both with the quotes they need. */
  runShell(
    command: string,
    values: Placeholders,
    args: readonly string[],
    onLine: LineListener,
  ): Promise<ApplicationProcess>;
}

/** A mistake in how the search was invoked, which no other trial could avoid. */
export class SetupError extends MessageError {
  override readonly name = 'SetupError';
}
