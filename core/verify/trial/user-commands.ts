import type { Cancel } from '#core/base/clock.ts';
import { type Message, MessageError } from '#core/base/message.ts';
import { TaskCancelledError } from '#core/base/task.ts';
import { LINE_CHARACTERS_MAX } from '#core/lab/clients/producers/launcher.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import { COMMAND_OUTPUT_LIMITS, type Placeholders, SetupError, type VerifyHost } from '../verify-host.ts';

/** The options whose value is a shell command. A log snapshot stores which of them were given, but never a command. */
export const COMMAND_OPTIONS = ['send', 'read', 'reset', 'check'] as const;
export type CommandOption = (typeof COMMAND_OPTIONS)[number];
/** The user's commands, by option. */
export type UserCommands = { readonly [Option in CommandOption]?: string | undefined };

/** The statuses with which a POSIX shell reports that it cannot execute or find a program. */
const NOT_RUNNABLE: readonly unknown[] = [126, 127];
const ERROR_LINES_MAX = 3;

/** The result of one run of a command. */
export interface CommandResult {
  /** Null if a signal ended it, as after a timeout. */
  readonly exitCode: number | null;
  readonly stdout: readonly string[];
  /** Its first lines on stderr. */
  readonly stderr: readonly string[];
  /** Names the command, its status and its first lines. Undefined if it exited with 0. */
  readonly failure: Message | undefined;
}

/** Runs the user's commands for one trial, with limits on their time and output. */
export class CommandRunner {
  readonly #host: VerifyHost;
  readonly #commands: UserCommands;
  readonly #timeoutMs: number;
  readonly #running = new Set<Cancel>();
  #isClosed = false;

  constructor(host: VerifyHost, commands: UserCommands, timeoutMs: number) {
    this.#host = host;
    this.#commands = commands;
    this.#timeoutMs = timeoutMs;
  }

  /**
   * @param args Appended to the command.
   * @throws {SetupError} If the shell cannot find or execute the command.
   * @throws {MessageError} If it floods its output.
   * @throws {TaskCancelledError} If the runner was closed.
   */
  async run(
    option: CommandOption,
    values: Placeholders & { readonly id?: string; readonly uuid?: string },
    args: readonly string[] = [],
  ): Promise<CommandResult> {
    const lines = { stdout: [] as string[], stderr: [] as string[] };
    const limit = { isExceeded: false, hasTimedOut: false };
    const remaining = { ...COMMAND_OUTPUT_LIMITS };
    let kill: Cancel = () => undefined;
    const command = this.#commands[option] ?? '';
    const child = await this.#host.runShell(command, values, args, (line, stream, isTruncated) => {
      remaining.lines--;
      remaining.characters -= line.length;
      limit.isExceeded ||= isTruncated || remaining.lines < 0 || remaining.characters < 0;
      if (limit.isExceeded) kill();
      else if (line !== '') lines[stream].push(line);
    });
    kill = () => child.signal('SIGKILL');
    if (this.#isClosed) kill();
    this.#running.add(kill);
    const cancelTimeout = this.#host.platform.clock.schedule(this.#timeoutMs, () => {
      limit.hasTimedOut = true;
      kill();
    });
    const { exitCode, signal } = await child.exited.finally(() => {
      cancelTimeout();
      this.#running.delete(kill);
    });
    if (this.#isClosed) throw new TaskCancelledError();
    if (limit.isExceeded)
      throw new MessageError(verifyMessage('verify.command.flood', { option, ...COMMAND_OUTPUT_LIMITS }));
    const stderr = lines.stderr.slice(0, ERROR_LINES_MAX);
    const line = (stderr.join(' ') || (lines.stdout[0] ?? '')).slice(0, LINE_CHARACTERS_MAX);
    if (NOT_RUNNABLE.includes(exitCode))
      throw new SetupError(verifyMessage('verify.command.notRunnable', { option, line }));
    const status = exitCode ?? String(signal);
    const failure = limit.hasTimedOut
      ? verifyMessage('verify.command.timedOut', { option, seconds: this.#timeoutMs / 1000 })
      : verifyMessage(line ? 'verify.command.failed' : 'verify.command.failedSilently', {
          option,
          status,
          line,
        });
    return { exitCode, stdout: lines.stdout, stderr, failure: exitCode === 0 ? undefined : failure };
  }

  /** Kills the running commands, and any that start later. */
  close(): void {
    this.#isClosed = true;
    for (const kill of this.#running) kill();
  }
}
