import type { EventPayload } from '#core/events/events.ts';

/**
 * Builds the `broker.handlerFailed` payload for an unexpected exception in an API handler or a background
 * task.
 */
export function toHandlerFailure(api: string, error: unknown): EventPayload<'broker.handlerFailed'> {
  const { message, stack } = error instanceof Error ? error : new Error(String(error));
  return { api, message, stack: stack ?? '' };
}
