/** Derives what a system view shows in detail from the selected client. */
import {
  isCondition,
  listClientOutputs,
  type SystemClient,
  type SystemNode,
  type SystemView,
} from '#core/lab-api/views/system-views.ts';

/**
 * `open` has everything, `buttons` lacks the hint and the options, `summary` has the epoch or the received records and the main
 * controls, and `line` only a header.
 */
export type CardSize = 'open' | 'buttons' | 'summary' | 'line';

/** A place for a lesson's button. A client is named by its label. */
export type ActionSite = `client:${string}` | 'message' | 'coordinator';

/** A column of the system view. */
export type SystemColumn = 'producers' | 'broker' | 'consumers';

/** The number of cards in a column that are summarised in addition to the selected one. */
const SUMMARIES_MAX = 2;
const DEPARTED_STATUSES: readonly SystemClient['status'][] = ['left', 'fencedAndLeft', 'stopped', 'exited'];

/** Returns the property that a client shares with the others in its frame, or an empty string if it has no frame. */
function formatFrame({ transactionalId, groupId }: SystemClient): string {
  if (transactionalId !== null) return `transactional.id = ${transactionalId}`;
  return groupId === null ? '' : `group.id = ${groupId}`;
}

/** Groups the instances of each transactional ID and the members of each group, in order of first appearance. */
export function listFrames(clients: readonly SystemClient[]) {
  return [...Map.groupBy(clients, (client) => formatFrame(client) || client.id)].map(([key, members]) => ({
    key,
    members,
    isFramed: members.some(formatFrame),
  }));
}

function isPeer(client: SystemClient, other: SystemClient): boolean {
  return (
    (client.groupId !== null && client.groupId === other.groupId) ||
    (client.transactionalId !== null && client.transactionalId === other.transactionalId)
  );
}

function isRelated(client: SystemClient, other: SystemClient): boolean {
  return isPeer(client, other) || client.topics.some((topic) => other.topics.includes(topic));
}

/** Returns true if a client has ended or closed its connections. */
export function hasDeparted({ status }: SystemClient): boolean {
  return DEPARTED_STATUSES.includes(status) || status === 'disconnected';
}

/** A producer whose connection now serves another transactional ID is only disconnected. An open transaction or session still needs its card, and so does a client that was restored for the user to restart. */
function hasFinished(
  { status, transactionalId, heldEpoch, expiresAtMs }: SystemClient,
  { transactions }: SystemView,
): boolean {
  if (expiresAtMs !== undefined || status === 'stopped') return false;
  const state = transactions.find((each) => each.transactionalId === transactionalId)?.state;
  if (state === 'Ongoing' && heldEpoch?.standing === 'current') return false;
  return DEPARTED_STATUSES.includes(status) || (status === 'disconnected' && state !== undefined);
}

/** Returns the clients that have left and are folded into one line. A related lab client stays, because it can be restarted. */
export function listFolded(view: SystemView, selected: SystemClient | undefined): SystemClient[] {
  const sizes = sizeCards(view, selected);
  return view.clients.filter(
    (client) =>
      hasFinished(client, view) &&
      !sizes.has(client.id) &&
      !(client.settings && selected && isRelated(client, selected)),
  );
}

/**
 * Returns the least size of each card that never folds to a line, by process ID: the selected one, its other instances or group members,
 * the consumers of its output, any of those that wait or are waited for, and the consumers whose topic is missing.
 */
export function sizeCards(
  { clients }: SystemView,
  selected: SystemClient | undefined,
): Map<string, CardSize> {
  if (selected === undefined) return new Map();
  const others = clients.filter((client) => client !== selected);
  const peers = others.filter((client) => isPeer(client, selected));
  const consumers = others.filter(
    ({ role, topics, status }) =>
      status !== 'left' &&
      role === 'consumer' &&
      listClientOutputs(selected).some((topic) => topics.includes(topic)),
  );
  const stalled = [...peers, ...consumers].filter(
    ({ wait, expiresAtMs }) => isCondition(wait) || expiresAtMs,
  );
  const summarised = [
    ...peers.slice(-SUMMARIES_MAX),
    ...consumers.slice(0, SUMMARIES_MAX),
    ...stalled.slice(-SUMMARIES_MAX),
    ...others.filter(({ wait }) => wait?.name === 'missingTopic').slice(-SUMMARIES_MAX),
  ];
  return new Map([...summarised.map(({ id }): [string, CardSize] => [id, 'summary']), [selected.id, 'open']]);
}

/** Returns a view without the links of folded clients and of those unrelated to the selected one. */
export function omitUnrelatedLinks(view: SystemView, selected: SystemClient | undefined): SystemView {
  const unrelated = view.clients.filter(
    (each) => each.role === null || (selected && each !== selected && !isRelated(each, selected)),
  );
  const hidden = new Set([...listFolded(view, selected), ...unrelated].map(({ id }) => `client:${id}`));
  return { ...view, links: view.links.filter(({ from, to }) => !hidden.has(from) && !hidden.has(to)) };
}

/** The nodes whose connectors are emphasised: the cards that are more than a line, and the selected client's coordinator. */
export interface Focus {
  readonly selected: SystemNode | undefined;
  readonly nodes: ReadonlySet<SystemNode>;
  /** The client that the headline is about, whose messages are drawn although another card is selected. */
  readonly named?: SystemNode;
  /** Set in a lesson, where every node is in focus and the messages after this position have labels. */
  readonly afterSeq?: number;
}

/** Returns the focus of a lesson's step. */
export function findStepFocus({ links }: SystemView, afterSeq: number): Focus {
  return { selected: undefined, nodes: new Set(links.flatMap(({ from, to }) => [from, to])), afterSeq };
}

/**
 * Returns the focus of a selected client. In a picture, where the user selects none, it includes the other producers.
 * @param namedId The process ID of the client that the headline is about.
 */
export function findFocus(
  view: SystemView,
  selected: SystemClient | undefined,
  isPicture = false,
  namedId?: string | null,
): Focus {
  const producers = view.clients.flatMap(({ id, role }) => (role === 'producer' ? id : []));
  const nodes = new Set<SystemNode>(
    [...sizeCards(view, selected).keys(), ...(isPicture ? producers : [])].map(
      (id) => `client:${id}` as const,
    ),
  );
  if (selected?.transactionalId) nodes.add(`transaction:${selected.transactionalId}`);
  return {
    selected: selected && `client:${selected.id}`,
    nodes,
    ...(namedId && { named: `client:${namedId}` }),
  };
}
