import { describeDiskError, findDiskError } from '#core/base/disk-error.ts';
import { diskMessagesKo } from '#core/base/disk-messages.ts';
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { describeError, type Message, translateMessage } from '#core/base/message.ts';
import { directoryMessagesKo } from '#core/log/directory/directory-messages.ts';
import { LogDirectoryError } from '#core/log/directory/log-directory-error.ts';
import { findPortOwner } from './port-owner.ts';
import { startMessage, startMessagesKo } from './start-failure-messages.ts';

const DEFAULT_PORT = 9092;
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

function describeStartFailure(error: unknown, { port = DEFAULT_PORT, data }: StartContext): Message {
  const cause: NodeJS.ErrnoException | undefined = findDiskError(error);
  if (error instanceof LogDirectoryError && (error.problem !== 'unreadable' || cause === undefined))
    return startMessage(`start.${error.problem}`, { reason: error.description });
  if (cause === undefined) return describeError(error);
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
