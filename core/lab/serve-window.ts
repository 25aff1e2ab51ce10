import type { Cancel } from '#core/base/clock.ts';
import { EventFeed } from '#core/events/event-feed.ts';
import type { LabHandlers } from '#core/lab-api/contract.ts';
import { serveLab } from '#core/lab-api/server.ts';
import type { LabTransport } from '#core/lab-api/transport.ts';
import { createLabHandlers } from './calls/handlers.ts';
import { isUserVisibleEvent } from './consumers/consumer-client-id.ts';
import { describeFailure } from './describe-failure.ts';
import type { Lab } from './lab.ts';

/**
 * Serves the lab API to one window until it disconnects, the lab stops or the returned function is called. Calls and subscriptions go
 * to the lab that is selected when they arrive, so a window must subscribe again when the selection changes.
 */
export function serveWindow(lab: Lab, transport: LabTransport): Cancel {
  const handlersByLab = new WeakMap<Lab, LabHandlers>();
  const stop = serveLab({
    transport,
    getHandlers() {
      const { selected } = lab.remote;
      const handlers = handlersByLab.get(selected) ?? createLabHandlers(selected);
      handlersByLab.set(selected, handlers);
      return handlers;
    },
    openFeed(send) {
      const { clock, bus, journal } = lab.remote.selected;
      return new EventFeed({ clock, bus, journal, send, accepts: isUserVisibleEvent });
    },
    describeFailure,
  });
  lab.scope.add(stop);
  return stop;
}
