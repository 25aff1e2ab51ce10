import type { Cancel } from '#core/base/clock.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { EventFeed } from '#core/events/event-feed.ts';
import type { LabHandlers } from '#core/lab-api/contract.ts';
import { serveLab } from '#core/lab-api/server.ts';
import type { LabTransport } from '#core/lab-api/transport.ts';
import { isBrokerClientId } from '#core/protocol/broker-client-id.ts';
import { createLabHandlers } from './calls/handlers.ts';
import { isUserVisibleEvent } from './clients/consumers/consumer-client-id.ts';
import { describeFailure } from './cluster/describe-failure.ts';
import type { Lab } from './lab.ts';

/**
 * Serves the lab API to one window until it disconnects or the returned function is called. Calls and subscriptions go
 * to the lab that is selected when they arrive, so a window must subscribe again when the selection changes.
 */
export function serveWindow(getLab: () => Lab, transport: LabTransport): Cancel {
  const handlersByLab = new WeakMap<Lab, LabHandlers>();
  return serveLab({
    transport,
    getHandlers() {
      const { selected } = getLab().remote;
      return handlersByLab.getOrInsertComputed(selected, () => createLabHandlers(selected));
    },
    openFeed(send) {
      const lab = getLab();
      const { clock, bus, journal, frames } = lab.remote.selected;
      // Followers fetch continuously, which would keep an idle window refreshing.
      const isIdleFollower = (event: AnyEvent): boolean =>
        event.type === 'frame.exchanged' &&
        isBrokerClientId(event.data.clientId) &&
        frames.isIdleEvent(event);
      return new EventFeed({
        clock,
        bus,
        journal,
        send,
        accepts: (event) =>
          // Once the lab is stopping, the window only needs to learn that another lab has replaced it.
          lab.isStopped ? event.type === 'lab.reset' : isUserVisibleEvent(event) && !isIdleFollower(event),
        // An idle client keeps sending heartbeats, empty fetches and metadata refreshes, which some views list.
        defers: (event) =>
          frames.isIdleEvent(event) || (event.type === 'frame.exchanged' && event.data.api === 'Metadata'),
      });
    },
    describeFailure,
  });
}
