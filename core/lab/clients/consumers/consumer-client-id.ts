import type { AnyEvent } from '#core/events/event-bus.ts';

const PREFIX = 'fencepost-reader';

/** Returns the client ID of the lab's consumer for an isolation level. */
export function getLabConsumerClientId(isolation: string): string {
  return `${PREFIX}-${isolation}`;
}

/** Returns true if a client ID belongs to one of the lab's own consumers. */
export function isLabConsumer(clientId: string | null): boolean {
  return clientId?.startsWith(PREFIX) ?? false;
}

/** Returns true for every event except the requests of the lab's own consumers, which are hidden from the timeline. */
export function isUserVisibleEvent(event: AnyEvent): boolean {
  const isRequest = event.type === 'frame.received' || event.type === 'frame.exchanged';
  return !isRequest || !isLabConsumer(event.data.clientId);
}
