import { isExternalInstance } from '#core/base/external-process.ts';
import type { YieldingTask } from '#core/base/task.ts';
import type { Gap } from '#core/history/entry.ts';
import type { ProcessLookup } from '#core/history/handlers/clients.ts';
import { findErrorCode } from '#core/history/request.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { formatClient } from '#core/lab-api/process-id.ts';
import type { RequestListView, RequestView } from '#core/lab-api/views/request-views.ts';
import type { GapView } from '#core/lab-api/views/sequence-views.ts';
import { isBrokerClientId } from '#core/protocol/broker-client-id.ts';
import { errorName } from '#core/protocol/errors.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import { getOutcome, hasErrorOrFault, isPeriodic } from '../recording/frames/frame-outcome.ts';
import type { StoredFrame } from '../recording/frames/frame-store.ts';
import { toFrameView, toGapView } from './timeline-items.ts';

const REQUESTS_MAX = 500;

type RequestFilter = InputOf<'requests.list'>;

/** Filters the captured requests, which must be ordered newest first. */
export async function listRequests(
  frames: readonly StoredFrame[],
  filter: RequestFilter,
  findProcessId: ProcessLookup,
  task: YieldingTask,
): Promise<Omit<RequestListView, 'gaps'>> {
  const matching: StoredFrame[] = [];
  const [clientIds, apis, topics] = [new Set<string>(), new Set<string>(), new Set<string>()];
  /** The client.id of each external instance, by its name. */
  const instances = new Map<string, string | null>();
  for (const stored of frames) {
    if (stored.clientId) clientIds.add(stored.clientId);
    const instance = nameInstance(stored);
    if (instance) instances.set(instance, stored.clientId);
    apis.add(stored.api.name);
    for (const topic of stored.topics) topics.add(topic);
    if (matches(stored, filter)) matching.push(stored);
    const pause = task.yieldIfDue();
    if (pause !== undefined) await pause;
  }
  for (const namesakes of Map.groupBy([...instances], ([, clientId]) => clientId).values())
    if (namesakes.length > 1) for (const [name] of namesakes) clientIds.add(name);
  return {
    requests: matching.slice(0, REQUESTS_MAX).map((stored) => toRequestView(stored, findProcessId)),
    matchCount: matching.length,
    lastFrame: frames[0]?.frame ?? 0,
    choices: { clientIds: [...clientIds].sort(), apis: [...apis].sort(), topics: [...topics].sort() },
  };
}

/** Returns the gaps whose clients, APIs and topics match a filter. Their contents are unknown. */
export function listGaps(
  gaps: readonly Gap[],
  { clientIds, apis, topics }: RequestFilter,
): readonly GapView[] {
  // Requests are counted by client.id, so a gap concerns each of its instances.
  const isNameOf = (clientId: string | null, name: string) =>
    name === clientId || name.startsWith(`${clientId} (`);
  const keep = (api: string, count: number) => (apis.length === 0 || apis.includes(api) ? count : 0);
  return gaps
    .filter((gap) => clientIds.length === 0 || clientIds.some((name) => isNameOf(gap.clientId, name)))
    .filter((gap) => topics.length === 0 || topics.some((topic) => gap.topics.includes(topic)))
    .map((gap) =>
      toGapView({
        ...gap,
        produceRequests: keep('Produce', gap.produceRequests),
        fetchRequests: keep('Fetch', gap.fetchRequests),
      }),
    )
    .filter(({ requestCount }) => requestCount > 0)
    .reverse()
    .sort((a, b) => Number(isBrokerClientId(a.clientId)) - Number(isBrokerClientId(b.clientId)));
}

/** Summarises a captured request. A pending one has only its header fields and topics. */
export function toRequestView(stored: StoredFrame, findProcessId: ProcessLookup): RequestView {
  const { completion, topics, faults } = stored;
  const summary = completion ?? {
    ...stored,
    api: stored.api.name,
    receivedAtMs: stored.atMs,
    requestSize: stored.request.length,
    responseSize: NONE,
    errorCode: 0,
    partitionErrors: [],
    transactionalId: null,
    producerId: NONE,
    producerEpoch: NONE,
    partitions: [],
  };
  return {
    ...toFrameView(summary, stored.processId ?? findProcessId(stored.clientId)),
    nodeId: stored.nodeId,
    topics,
    faults: faults.map(({ action, phase }) => ({ action, phase })),
    outcome: getOutcome(stored),
  };
}

function nameInstance({ processId }: StoredFrame): string | undefined {
  return processId && isExternalInstance(processId) ? formatClient(processId) : undefined;
}

function matches(stored: StoredFrame, filter: RequestFilter): boolean {
  const { clientIds, apis, topics, untilFrame } = filter;
  return (
    (untilFrame === null || stored.frame <= untilFrame) &&
    (apis.length === 0 ? filter.includeIdle || !isPeriodic(stored) : apis.includes(stored.api.name)) &&
    (clientIds.length === 0 ||
      clientIds.some((name) => name === stored.clientId || name === nameInstance(stored))) &&
    (topics.length === 0 || topics.some((topic) => stored.topics.includes(topic))) &&
    (!filter.onlyErrors || hasErrorOrFault(stored)) &&
    containsText(stored, filter.text.trim())
  );
}

function containsText(
  { api, clientId, topics, completion, request, response }: StoredFrame,
  text: string,
): boolean {
  if (text === '') return true;
  const error = completion && response && errorName(findErrorCode(completion));
  const names = [api.name, clientId, topics, completion?.partitions, completion?.transactionalId, error];
  return (
    names.join(' ').toLowerCase().includes(text.toLowerCase()) ||
    request.includes(text) ||
    response?.includes(text) === true
  );
}
