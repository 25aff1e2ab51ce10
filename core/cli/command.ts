/** Conventions that all commands share: exit statuses, error output, path arguments and interruption. */
import path from 'node:path';
import { escapeForTerminal, escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { parsePort } from '#core/host/parse-port.ts';

export const EXIT_OK = 0;
export const EXIT_FAILED = 1;
export const EXIT_USAGE = 2;
/** Any failure of `rerun`, whose status 1 means that the runs differ. */
export const EXIT_INCOMPLETE = 3;
/** Conventional exit status after Ctrl+C. */
export const EXIT_INTERRUPTED = 130;

export const INTERRUPT_SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/** An expected failure. The entry point prints its message after the command's name and exits with its status. */
export class CommandError extends Error {
  override readonly name = 'CommandError';
  readonly status: number;

  constructor(message: string, status = EXIT_FAILED) {
    super(message);
    this.status = status;
  }
}

/** An invalid argument or combination of options. */
export class UsageError extends CommandError {
  constructor(message: string) {
    super(message, EXIT_USAGE);
  }
}

/** Writes to stdout with control characters escaped, even in a pipe, which often ends at a terminal. JSON keeps its value. */
export function writeStdout(text: string): void {
  process.stdout.write(escapeForTerminal(text));
}

/** Writes to stderr with control characters escaped. */
export function writeStderr(text: string, onWritten?: () => void): void {
  process.stderr.write(escapeForTerminal(text), onWritten);
}

/** Writes a line to stdout. */
export function printLine(line: string): void {
  writeStdout(`${line}\n`);
}

/** Writes an error or warning to stderr as one printable line. */
export function printError(command: string, message: string): void {
  writeStderr(`${command}: ${escapeUnprintable(message)}\n`);
}

/** Resolves a path argument to the form that `Disk` expects: absolute, with forward slashes. */
export function resolvePath(argument: string): string {
  return path.resolve(argument).replaceAll(path.sep, '/');
}

/**
 * Parses the value of a port option.
 * @throws {UsageError} If it is not a port number.
 */
export function parsePortOption(option: string, text: string): number {
  const port = parsePort(text);
  if (!Number.isNaN(port)) return port;
  throw new UsageError(`${option} ${text}: a port is a number from 0 (any free one) to 65535`);
}

/** Parses the value of a numeric option. @throws {UsageError} If it is not a whole number in the range. */
export function parseInteger(option: string, text: string, min: number, max: number): number {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
  throw new UsageError(`${option} ${text}: expected a whole number from ${min} to ${max}`);
}

/** Splits the value of an option such as `--set`. @throws {UsageError} If it has no key. */
export function parsePair(option: string, pair: string): readonly [key: string, value: string] {
  const equalsIndex = pair.indexOf('=');
  if (equalsIndex <= 0) throw new UsageError(`${option} ${pair}: expected key=value`);
  return [pair.slice(0, equalsIndex), pair.slice(equalsIndex + 1)];
}

/**
 * Runs `action` and aborts its signal on SIGINT or SIGTERM, so that it can remove partial output before the process exits.
 * @throws {TaskCancelledError} If interrupted.
 */
export async function runInterruptibly<T>(action: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  const cancel = (): void => controller.abort();
  for (const signal of INTERRUPT_SIGNALS) process.once(signal, cancel);
  try {
    return await action(controller.signal);
  } finally {
    for (const signal of INTERRUPT_SIGNALS) process.off(signal, cancel);
  }
}

/** Warns about each broker address that other machines can reach. */
export function warnIfExposed(command: string, addresses: readonly string[]): void {
  for (const address of addresses)
    printError(
      command,
      `warning: listening on ${address} with no authentication; anyone who can reach it can read and delete all data`,
    );
}
