import { Task } from '#core/base/task.ts';
import { countBy } from '#core/history/timeline.ts';
import { toFrameHexView } from '#core/inspect/pages/hex-view.ts';
import type { ByteView } from '#core/inspect/views/byte-views.ts';
import type { InputOf, OutputOf } from '#core/lab-api/contract.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
import type { RequestDetailsView } from '#core/lab-api/views/request-views.ts';
import { decodeRequestFrame, decodeResponseFrame } from '#core/protocol/decode-frame.ts';
import { FieldTreeBuilder } from '../recording/frames/field-tree.ts';
import { listHistories } from '../recording/recording.ts';
import { listGaps, listRequests, toRequestView } from '../views/list-requests.ts';
import { toTimelineItem } from '../views/timeline-items.ts';
import type { SourceAccess, SourceQueries } from './source-queries.ts';

const ITEMS_MAX = 5_000;

/** The queries that read the timeline and the captured request and response frames. */
export const REQUEST_QUERIES: SourceQueries<'timeline' | 'requests'> = {
  'timeline.read': readTimeline,
  'requests.list': async (filter, { readRecording, clock }) => {
    const recording = await readRecording();
    const findProcessId = (clientId: string | null) => recording?.findProcessId(clientId) ?? null;
    const list = await listRequests(
      recording?.frames.list(filter.at) ?? [],
      filter,
      findProcessId,
      new Task({ clock }),
    );
    return { ...list, gaps: listGaps(recording?.history.gaps.list(filter.at) ?? [], filter) };
  },
  'requests.read': readRequest,
  'requests.frameBytes': readFrameBytes,
};

/** Returns a page of timeline items after `sinceSeq`. Its `seq` is the cursor for the next page. */
async function readTimeline(
  { sinceSeq }: InputOf<'timeline.read'>,
  { readRecording }: SourceAccess,
): Promise<OutputOf<'timeline.read'>> {
  const recording = await readRecording();
  const histories = recording ? listHistories(recording).filter(({ last }) => last > sinceSeq) : [];
  const entries = histories.flatMap((history) => history.listEntries());
  const items: TimelineItem[] = [];
  for (const entry of entries.slice(countBy(entries, sinceSeq))) {
    const item = toTimelineItem(entry);
    if (item !== undefined && items.push(item) >= ITEMS_MAX) return { seq: item.seq, value: items };
  }
  return { seq: recording?.history.last ?? 0, value: items };
}

async function readRequest(
  input: InputOf<'requests.read'>,
  access: SourceAccess,
): Promise<RequestDetailsView> {
  const { stored, recording } = await requireFrame(access, input);
  const { api, version, request } = stored;
  const response = stored.response ?? stored.lostResponse ?? null;
  const createBuilder = () =>
    new FieldTreeBuilder(version, recording.topicResolver, new Task({ clock: access.clock }));
  return {
    summary: toRequestView(stored, (clientId) => recording.findProcessId(clientId)),
    request: await createBuilder().build(api.request, decodeRequestFrame(api, version, request)),
    response:
      response && (await createBuilder().build(api.response, decodeResponseFrame(api, version, response))),
  };
}

async function readFrameBytes(
  { frame, side, at }: InputOf<'requests.frameBytes'>,
  access: SourceAccess,
): Promise<ByteView> {
  const { stored } = await requireFrame(access, { frame, at });
  const bytes = stored[side] ?? stored.lostResponse;
  if (bytes === undefined) throw labError('NO_RESPONSE', labMessage('lab.noResponse', { frame }));
  return toFrameHexView(bytes, frame, side, stored);
}

async function requireFrame({ getSource }: SourceAccess, { frame, at }: InputOf<'requests.read'>) {
  const source = await getSource();
  const recording = await source.readRecording();
  const stored = recording?.frames.get(frame, at);
  if (recording && stored) return { stored, recording };
  if (source.cluster === undefined)
    throw labError('NO_SUCH_FRAME', labMessage('lab.frameNotCaptured', { frame }));
  throw labError('NO_SUCH_FRAME', labMessage('lab.frameEvicted', { frame }), 'hint.captureLimit');
}
