import { toFrameHexView } from '#core/inspect/pages/hex-view.ts';
import type { ByteView } from '#core/inspect/views/byte-views.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
import type { Lab } from '../lab.ts';
import { toTimelineItems } from '../views/timeline-items.ts';
import type { NamespaceHandlers } from './handler-support.ts';

const ITEMS_MAX = 5_000;

/** Returns the handlers that read the timeline and the captured request and response frames. */
export function createRequestCalls(lab: Lab): NamespaceHandlers<'timeline' | 'requests'> {
  return {
    'timeline.read': ({ sinceSeq }) => readTimeline(lab, sinceSeq),
    'requests.frameBytes': ({ frame, side }) => readFrameBytes(lab, frame, side),
  };
}

/**
 * Returns a page of timeline items after `sinceSeq`. A page never splits an event; its `seq` is the cursor for the next
 * page.
 */
function readTimeline(
  lab: Lab,
  sinceSeq: number,
): { readonly seq: number; readonly value: readonly TimelineItem[] } {
  const items: TimelineItem[] = [];
  for (const event of lab.journal.since(sinceSeq)) {
    items.push(...toTimelineItems(event, (clientId) => lab.findProcessId(clientId)));
    if (items.length >= ITEMS_MAX) return { seq: event.seq, value: items };
  }
  return { seq: lab.bus.seq, value: items };
}

function readFrameBytes({ frames }: Lab, frame: number, side: 'request' | 'response'): ByteView {
  const stored = frames.get(frame);
  const fullFrame = stored?.[side];
  if (stored === undefined) {
    throw labError('NO_SUCH_FRAME', labMessage('lab.frameEvicted', { frame }), 'hint.captureLimit');
  }
  if (fullFrame === null || fullFrame === undefined) {
    throw labError('NO_RESPONSE', labMessage('lab.noResponse', { frame }));
  }
  return toFrameHexView(fullFrame, frame, side, stored);
}
