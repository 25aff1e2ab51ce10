import { Task } from '#core/base/task.ts';
import { countBy } from '#core/history/timeline.ts';
import { toFrameHexView } from '#core/inspect/pages/hex-view.ts';
import type { ByteView } from '#core/inspect/views/byte-views.ts';
import type { InputOf, OutputOf } from '#core/lab-api/contract.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
import type { RequestDetailsView } from '#core/lab-api/views/request-views.ts';
import type { Lab } from '../lab.ts';
import { createTopicResolver } from '../sources/cluster.ts';
import { decodeRequestFrame, decodeResponseFrame } from '../sources/frames/decode-frame.ts';
import { FieldTreeBuilder } from '../sources/frames/field-tree.ts';
import { listGaps, listRequests, toRequestView } from '../sources/frames/list-requests.ts';
import { toTimelineItem } from '../views/timeline-items.ts';
import type { NamespaceHandlers } from './handler-support.ts';
import { readRecording } from './handler-support.ts';

const ITEMS_MAX = 5_000;

/** Returns the handlers that read the timeline and the captured request and response frames. */
export function createRequestCalls(lab: Lab): NamespaceHandlers<'timeline' | 'requests'> {
  return {
    'timeline.read': (input) => readTimeline(lab, input),
    'requests.list': async (filter) => {
      const recording = await readRecording(lab, filter);
      const findProcessId = (clientId: string | null) => recording?.findProcessId(clientId) ?? null;
      const list = await listRequests(
        recording?.frames.list(filter.at) ?? [],
        filter,
        findProcessId,
        new Task({ clock: lab.clock }),
      );
      return { ...list, gaps: listGaps(recording?.history.gaps.list(filter.at) ?? [], filter) };
    },
    'requests.read': (input) => readRequest(lab, input),
    'requests.frameBytes': (input) => readFrameBytes(lab, input),
  };
}

/**
 * Returns a page of timeline items after `sinceSeq`. Its `seq` is the cursor for the next
 * page. The last page has the lab's current sequence number, whatever the source.
 */
async function readTimeline(
  lab: Lab,
  { source, sinceSeq }: InputOf<'timeline.read'>,
): Promise<OutputOf<'timeline.read'>> {
  const entries = (await readRecording(lab, { source }))?.history.listEntries() ?? [];
  const items: TimelineItem[] = [];
  for (const entry of entries.slice(countBy(entries, sinceSeq))) {
    const item = toTimelineItem(entry);
    if (item !== undefined && items.push(item) >= ITEMS_MAX) return { seq: item.seq, value: items };
  }
  return { seq: lab.bus.seq, value: items };
}

async function readRequest(lab: Lab, input: InputOf<'requests.read'>): Promise<RequestDetailsView> {
  const { stored, recording, cluster = lab.cluster } = await requireFrame(lab, input);
  const { api, version, request } = stored;
  const response = stored.response ?? stored.lostResponse ?? null;
  const topicNames = createTopicResolver(cluster);
  const createBuilder = () => new FieldTreeBuilder(version, topicNames, new Task({ clock: lab.clock }));
  return {
    summary: toRequestView(stored, (clientId) => recording.findProcessId(clientId)),
    request: await createBuilder().build(api.request, decodeRequestFrame(api, version, request)),
    response:
      response && (await createBuilder().build(api.response, decodeResponseFrame(api, version, response))),
  };
}

async function readFrameBytes(
  lab: Lab,
  { frame, side, ...ref }: InputOf<'requests.frameBytes'>,
): Promise<ByteView> {
  const { stored } = await requireFrame(lab, { ...ref, frame });
  const bytes = stored[side] ?? stored.lostResponse;
  if (bytes === undefined) throw labError('NO_RESPONSE', labMessage('lab.noResponse', { frame }));
  return toFrameHexView(bytes, frame, side, stored);
}

async function requireFrame(lab: Lab, { frame, ...ref }: InputOf<'requests.read'>) {
  const source = await lab.getSource(ref);
  const recording = await source.readRecording();
  const stored = recording?.frames.get(frame, ref.at);
  if (recording && stored) return { stored, recording, cluster: source.cluster };
  if (source.cluster === undefined)
    throw labError('NO_SUCH_FRAME', labMessage('lab.frameNotCaptured', { frame }));
  throw labError('NO_SUCH_FRAME', labMessage('lab.frameEvicted', { frame }), 'hint.captureLimit');
}
