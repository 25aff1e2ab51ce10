import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { classifyDiskError } from './disk-failure.ts';
import { findPortOwner } from './port-owner.ts';
import { START_FAILURE_MESSAGES, type StartFailureLanguage } from './start-failure-messages.ts';

const DEFAULT_PORT = 9092;

/** Formats a start-up error with its cause and a remedy. The language defaults to English. */
export function formatStartFailure(
  error: unknown,
  args: {
    readonly port?: string | number | undefined;
    readonly data?: string | undefined;
    readonly language?: StartFailureLanguage | undefined;
  },
): string {
  const messages = START_FAILURE_MESSAGES[args.language ?? 'en'];
  const { code, message, problem } = error as NodeJS.ErrnoException & { readonly problem?: string };
  if (problem === 'locked') return messages.locked(message);
  if (problem === 'notALogDirectory') return messages.notALogDirectory(message);
  const diskError = classifyDiskError(error, args.data ?? messages.temporary);
  if (diskError !== undefined) return messages.disk(diskError);
  if (problem === 'unreadable') return messages.unreadable(escapeUnprintable(message));
  switch (code) {
    case 'EADDRINUSE':
      return messages.portTaken(
        String(args.port ?? DEFAULT_PORT),
        findPortOwner(Number(args.port ?? DEFAULT_PORT)),
      );
    case 'EACCES':
    case 'EPERM':
      return messages.portDenied(String(args.port ?? DEFAULT_PORT));
    default:
      return escapeUnprintable(message.replaceAll('\n', ' '));
  }
}
