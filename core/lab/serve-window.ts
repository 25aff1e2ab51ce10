import type { Cancel } from '#core/base/clock.ts';
import { EventFeed } from '#core/events/event-feed.ts';
import { serveLab } from '#core/lab-api/server.ts';
import type { LabTransport } from '#core/lab-api/transport.ts';
import { createLabHandlers } from './calls/handlers.ts';
import { isUserVisibleEvent } from './consumers/consumer-client-id.ts';
import { describeFailure } from './describe-failure.ts';
import type { Lab } from './lab.ts';

/** Serves the lab API to one window until it disconnects, the lab stops or the returned function is called. */
export function serveWindow(lab: Lab, transport: LabTransport): Cancel {
  const { clock, bus, journal } = lab;
  const stop = serveLab({
    transport,
    handlers: createLabHandlers(lab),
    openFeed: (send) => new EventFeed({ clock, bus, journal, send, accepts: isUserVisibleEvent }),
    describeFailure,
  });
  lab.scope.add(stop);
  return stop;
}
