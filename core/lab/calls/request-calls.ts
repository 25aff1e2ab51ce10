import { Task } from '#core/base/task.ts';
import { toFrameHexView } from '#core/inspect/pages/hex-view.ts';
import type { ByteView } from '#core/inspect/views/byte-views.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
import type { RequestDetailsView } from '#core/lab-api/views/request-views.ts';
import { createTopicResolver } from '../cluster/cluster.ts';
import { decodeRequestFrame, decodeResponseFrame } from '../frames/decode-frame.ts';
import { FieldTreeBuilder } from '../frames/field-tree.ts';
import type { StoredFrame } from '../frames/frame-store.ts';
import { listRequests, toRequestView } from '../frames/list-requests.ts';
import type { Lab } from '../lab.ts';
import { toTimelineItems } from '../views/timeline-items.ts';
import type { NamespaceHandlers } from './handler-support.ts';

const ITEMS_MAX = 5_000;

/** Returns the handlers that read the timeline and the captured request and response frames. */
export function createRequestCalls(lab: Lab): NamespaceHandlers<'timeline' | 'requests'> {
  return {
    'timeline.read': ({ sinceSeq }) => readTimeline(lab, sinceSeq),
    'requests.list': (filter) =>
      listRequests(
        lab.frames.list(),
        filter,
        (clientId) => lab.findProcessId(clientId),
        new Task({ clock: lab.clock }),
      ),
    'requests.read': ({ frame }) => readRequest(lab, frame),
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

async function readRequest(lab: Lab, frame: number): Promise<RequestDetailsView> {
  const stored = requireFrame(lab, frame);
  const { api, version, request } = stored;
  const response = stored.response ?? stored.lostResponse ?? null;
  const createBuilder = () =>
    new FieldTreeBuilder(version, createTopicResolver(lab.cluster), new Task({ clock: lab.clock }));
  return {
    summary: toRequestView(stored, (clientId) => lab.findProcessId(clientId)),
    request: await createBuilder().build(api.request, decodeRequestFrame(api, version, request)),
    response:
      response && (await createBuilder().build(api.response, decodeResponseFrame(api, version, response))),
  };
}

function readFrameBytes(lab: Lab, frame: number, side: 'request' | 'response'): ByteView {
  const stored = requireFrame(lab, frame);
  const bytes = stored[side] ?? stored.lostResponse;
  if (bytes === undefined) throw labError('NO_RESPONSE', labMessage('lab.noResponse', { frame }));
  return toFrameHexView(bytes, frame, side, stored);
}

function requireFrame({ frames }: Lab, frame: number): StoredFrame {
  const stored = frames.get(frame);
  if (stored !== undefined) return stored;
  throw labError('NO_SUCH_FRAME', labMessage('lab.frameEvicted', { frame }), 'hint.captureLimit');
}
