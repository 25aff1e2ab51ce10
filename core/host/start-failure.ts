import { readdirSync, readlinkSync } from 'node:fs';
import path from 'node:path';
import { describeDiskError, findDiskError } from '#core/base/disk-error.ts';
import { diskMessagesKo } from '#core/base/disk-messages.ts';
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { describeError, type Message, translateMessage } from '#core/base/message.ts';
import { DEFAULT_PORT } from '#core/config/broker/listeners.ts';
import { directoryMessagesKo } from '#core/log/directory/directory-messages.ts';
import { ForeignDirectoryError, LogDirectoryError } from '#core/log/directory/log-directory-error.ts';
import { listTcpSockets } from '#core/platform/node/tcp-sockets.ts';
import { startMessage, startMessagesKo } from './start-failure-messages.ts';

const KOREAN = { ...startMessagesKo, ...directoryMessagesKo, ...diskMessagesKo };

interface StartContext {
  readonly port?: string | number | undefined;
  readonly data?: string | undefined;
  /** Defaults to English. */
  readonly language?: 'en' | 'ko' | undefined;
}

/** Formats a start-up error as one printable line with its cause and a remedy. */
export function formatStartFailure(error: unknown, context: StartContext): string {
  const message = describeStartFailure(error, context);
  const text = context.language === 'ko' ? translateMessage(message, KOREAN) : message.text;
  return escapeUnprintable(text.replaceAll('\n', ' '));
}

/** Returns the directory that the lab rejected because of its foreign logs, or undefined for any other error. */
export function findForeignDirectory(error: unknown): string | undefined {
  return error instanceof ForeignDirectoryError ? error.directory : undefined;
}

function describeStartFailure(error: unknown, { data, ...context }: StartContext): Message {
  if (error instanceof ForeignDirectoryError)
    return startMessage('start.foreign', { reason: error.description });
  const cause: NodeJS.ErrnoException | undefined = findDiskError(error);
  if (error instanceof LogDirectoryError && (error.problem !== 'unreadable' || cause === undefined))
    return startMessage(`start.${error.problem}`, { reason: error.description });
  if (cause === undefined) return describeError(error);
  const port = 'port' in cause ? Number(cause.port) : (context.port ?? DEFAULT_PORT);
  if (cause.code === 'EADDRINUSE') {
    const owner = findPortOwner(Number(port));
    return owner === undefined
      ? startMessage('start.portInUse', { port })
      : startMessage('start.portInUseBy', { port, ...owner });
  }
  if (cause.syscall === 'listen' || cause.syscall === 'getaddrinfo') {
    const isDenied = cause.code === 'EACCES' || cause.code === 'EPERM';
    return isDenied ? startMessage('start.portDenied', { port }) : describeError(error);
  }
  const path = cause.path ?? data ?? startMessage('start.temporaryDirectory');
  return startMessage('start.disk', { path, reason: describeDiskError(cause) });
}

/** An OS process that listens on a port. */
export interface PortOwner {
  readonly pid: number;
  readonly name: string;
}

/**
 * Finds the process that listens on a port. Returns undefined outside Linux or without permission to inspect the
 * process.
 */
export function findPortOwner(port: number): PortOwner | undefined {
  try {
    const inode = listTcpSockets().find(
      ({ isListening, localPort }) => isListening && localPort === port,
    )?.inode;
    return inode === undefined ? undefined : findSocketOwner(`socket:[${inode}]`);
  } catch {
    return undefined;
  }
}

function findSocketOwner(socket: string): PortOwner | undefined {
  for (const pid of readdirSync('/proc')) {
    if (!/^\d+$/.test(pid)) continue;
    try {
      const hasSocket = readdirSync(`/proc/${pid}/fd`).some(
        (fd) => readlinkSync(`/proc/${pid}/fd/${fd}`) === socket,
      );
      // /proc/PID/comm is the main thread's name, which Node sets to one of its own.
      if (hasSocket) return { pid: Number(pid), name: path.basename(readlinkSync(`/proc/${pid}/exe`)) };
    } catch {
      // The process belongs to another user or has just exited.
    }
  }
  return undefined;
}
