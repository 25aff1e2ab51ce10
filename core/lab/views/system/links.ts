/** Joins the messages and assignments of a system view into links. */

import { prefer } from '#core/base/prefer.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { countBy } from '#core/history/timeline.ts';
import {
  listClientOutputs,
  type SystemClient,
  type SystemLink,
  type SystemMessage,
  type SystemNode,
  type SystemView,
} from '#core/lab-api/views/system-views.ts';
import type { LabState } from '../../recording/lab-state.ts';
import { listDeliveries, listReportedRequests } from './client-reports.ts';
import { listMarkers, listRequests, NODE_LINKS_MAX } from './recorded-requests.ts';

type Parts = Omit<SystemView, 'seq' | 'links' | 'messages' | 'skippedMs' | 'protocol'>;
type Route = Pick<SystemLink, 'from' | 'to' | 'kind'>;

/** The period over which rates are measured. */
const RATE_PERIOD_MS = 5_000;
/** Over less time, a few messages are a burst and not a rate. */
const RATE_PERIOD_MIN_MS = 900;
/** The view is under load if one client writes or reads more often than this in `RATE_PERIOD_MS`. */
const LOAD_THRESHOLD = 10;
/** As many as can travel one after another in two seconds. */
const MESSAGES_MAX = 5;

/**
 * Returns the links between the parts of a system view, and their latest messages.
 * @param apis See `listRequests`.
 */
export function connect(
  state: LabState,
  parts: Parts,
  apis: readonly string[] = [],
): Pick<SystemView, 'links' | 'messages'> {
  const { clients, transactions, brokers } = parts;
  const nowMs = state.history.timeAt(state.at) ?? 0;
  const isRemote = brokers.length === 0;
  const messages = [
    ...(isRemote
      ? clients.flatMap((client) => listReportedRequests(state, client))
      : listRequests(state, clients, apis)),
    ...clients.flatMap((client) => listDeliveries(state, client)),
    ...transactions.flatMap((transaction) => listMarkers(state, transaction)),
  ].sort((a, b) => a.seq - b.seq);
  const byRoute = Map.groupBy(messages, toRouteKey);
  const flows = Map.groupBy(
    messages.filter(
      ({ name, atMs }) => (name === 'Produce' || name === 'Fetch') && nowMs - atMs < RATE_PERIOD_MS,
    ),
    toFlowKey,
  );
  const counted = listCountedLinks(state, clients, nowMs);
  const isUnderLoad =
    counted.length > 0 ||
    clients.some(isAutoSending) ||
    [...flows.values()].some((flow) => new Set(flow.map(({ seq }) => seq)).size > LOAD_THRESHOLD);
  const routes = [
    ...clients.flatMap((client) => [
      ...listOutputs(client, messages, isUnderLoad && flows.has(`from client:${client.id}`)),
      ...listInputs(state, client, parts, messages),
    ]),
    ...listMarkerRoutes(parts, messages),
  ];
  const links = [...new Map(routes.map((route) => [toRouteKey(route), route]))].map(([key, route]) => {
    const all = route.kind === 'revoked' ? [] : (byRoute.get(key) ?? []);
    // Under load, a producer reports only some of its batches, and the broker records only some requests of an external client.
    const isSampled =
      (isRemote && route.kind === 'write') ||
      counted.some(({ from, to }) => from === route.from || to === route.to);
    return {
      ...route,
      message: all.find(isHeld) ?? all.at(-1) ?? null,
      rate:
        isUnderLoad && !isSampled && route.kind !== 'request'
          ? measureRate(all, flows.get(toFlowKey(route)))
          : null,
    };
  });
  return { links: [...links, ...counted], messages: isUnderLoad ? [] : messages.slice(-MESSAGES_MAX) };
}

function toRouteKey({ from, to }: Pick<Route, 'from' | 'to'>): string {
  return `${from}\n${to}`;
}

/** A flow is all that one client writes, or all that it reads. */
function toFlowKey({ from, to }: Pick<Route, 'from' | 'to'>): string {
  return to.startsWith('client:') ? `to ${to}` : `from ${from}`;
}

function isHeld({ outcome }: SystemMessage): boolean {
  return outcome === 'held' || outcome === 'responseHeld';
}

function isAutoSending({ settings, status }: SystemClient): boolean {
  return (settings?.transactionsPerSecond ?? 0) >= 1 && (status === 'running' || status === 'inTransaction');
}

function listOutputs(
  client: SystemClient,
  messages: readonly SystemMessage[],
  isUnderLoad: boolean,
): Route[] {
  const { id, role, settings } = client;
  const from: SystemNode = `client:${id}`;
  const latest = messages.findLast((message) => message.from === from || message.to === from);
  const routes = messages.flatMap((message): Route[] => {
    const { to, outcome } = message;
    if (message.from !== from) return [];
    if (to.startsWith('partition:')) return [{ from, to, kind: 'write' }];
    const isRoutine = isUnderLoad && (outcome === 'sent' || outcome === 'delivered');
    return isHeld(message) || (message === latest && !isRoutine) ? [{ from, to, kind: 'request' }] : [];
  });
  const hasWritten = routes.some(({ kind }) => kind === 'write');
  // A new transactional producer is linked to its coordinator instead.
  const awaitsWrite = role === 'processor' ? !hasWritten : role === 'producer' && routes.length === 0;
  const awaited = settings && awaitsWrite ? listClientOutputs(client) : [];
  return [...routes, ...awaited.map((topic): Route => ({ from, to: `topic:${topic}`, kind: 'write' }))];
}

function listInputs(
  { history, at }: LabState,
  { id, consumer, groupId }: SystemClient,
  { groups }: Parts,
  messages: readonly SystemMessage[],
): Route[] {
  const to: SystemNode = `client:${id}`;
  const group = groups.find((each) => each.groupId === groupId);
  // An external consumer can assign partitions to itself.
  if (history.externalClients.find(consumer?.id ?? id, at)?.isConnected && !group?.members.length)
    return messages.flatMap((message) => (message.to === to ? { from: message.from, to, kind: 'read' } : []));
  const assigned = (group?.members ?? []).flatMap((member) =>
    member.processId === id ? member.partitions : [],
  );
  const { seq = 0, moves = [] } =
    (group?.rebalance && history.rebalances.latest.get(group.groupId, at)) ?? {};
  const lost = moves.filter(({ from }) => from === (consumer?.id ?? id));
  // A revocation is shown until the next write to its topic.
  const written = new Set(
    (lost.length > 0 ? history.partitions.list(at) : []).flatMap(({ topic, copies }) =>
      countBy(copies, at) > countBy(copies, seq) ? topic : [],
    ),
  );
  const revoked = lost.filter(({ topic }) => !written.has(topic));
  return [
    ...revoked
      .slice(0, NODE_LINKS_MAX)
      .map((move): Route => ({ from: `partition:${partitionName(move)}`, to, kind: 'revoked' })),
    ...assigned
      .slice(0, NODE_LINKS_MAX)
      .map((name): Route => ({ from: `partition:${name}`, to, kind: 'read' })),
  ];
}

/** Markers are linked until an instance of their transactional ID writes again, unless they follow each other automatically. */
function listMarkerRoutes({ transactions, clients }: Parts, messages: readonly SystemMessage[]): Route[] {
  return transactions.flatMap(({ transactionalId }) => {
    const instances = clients.filter((client) => client.transactionalId === transactionalId);
    if (instances.some(isAutoSending)) return [];
    const senders = new Set(instances.map(({ id }) => `client:${id}`));
    const lastWrite = messages.findLastIndex(({ from, name }) => name === 'Produce' && senders.has(from));
    return messages
      .slice(lastWrite + 1)
      .filter(({ from }) => from === `transaction:${transactionalId}`)
      .map(({ from, to }): Route => ({ from, to, kind: 'marker' }));
  });
}

/** Returns a link for each client whose requests are only being counted. Their partitions are unknown. */
function listCountedLinks(
  { history, at }: LabState,
  clients: readonly SystemClient[],
  nowMs: number,
): SystemLink[] {
  const latest = new Map(history.gaps.list(at).map((gap) => [gap.clientId, gap]));
  return [...latest.values()].flatMap(({ clientId, fromMs, atMs, produceRequests, fetchRequests }) => {
    const untilMs = atMs + RATE_PERIOD_MS;
    if (untilMs < nowMs || atMs <= fromMs) return [];
    const named = clients.filter(
      (each) => each.clientId === clientId || each.consumer?.clientId === clientId,
    );
    const toLink = (kind: 'write' | 'read', count: number): SystemLink[] => {
      const able = named.filter(({ role }) => role !== (kind === 'write' ? 'consumer' : 'producer'));
      // Requests are counted by client.id, so the shares of several instances are unknown.
      const [client, other] = prefer(able, ({ id }) => !history.externalClients.find(id, at)?.hasLeft);
      if (client === undefined || other !== undefined || count === 0) return [];
      const node = `client:${client.id}` as const;
      const route: Route =
        kind === 'write' ? { from: node, to: 'broker:', kind } : { from: 'broker:', to: node, kind };
      const perSecond = (count * 1000) / (atMs - fromMs);
      return [{ ...route, message: null, rate: { perSecond, unit: 'requests', untilMs } }];
    };
    return [...toLink('write', produceRequests), ...toLink('read', fetchRequests)];
  });
}

/** Measures a link over the period of its whole flow, so that the rates of a client's partitions add up. */
function measureRate(
  messages: readonly SystemMessage[],
  flow: readonly SystemMessage[] = [],
): SystemLink['rate'] {
  const [first, last] = [flow[0], flow.at(-1)];
  if (first === undefined || last === undefined) return null;
  const periodMs = last.atMs - first.atMs;
  // The flow's first message only marks the start of the period.
  const total = messages.reduce(
    (sum, { atMs, recordCount = 1 }) => sum + (atMs > first.atMs ? recordCount : 0),
    0,
  );
  if (total === 0 || periodMs <= 0 || (periodMs < RATE_PERIOD_MIN_MS && flow.length <= LOAD_THRESHOLD))
    return null;
  return {
    perSecond: (total * 1000) / periodMs,
    unit: last.recordCount === undefined ? 'requests' : 'records',
    untilMs: last.atMs + RATE_PERIOD_MS,
  };
}
