import { toPublicSettings } from '#core/events/client-fields.ts';
import { listUsedTopics, type Process } from '#core/history/handlers/processes.ts';
import type { ClientStatus, ExternalClientView } from '#core/lab-api/views/client-views.ts';
import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import type { FigurePanel, FigureScript } from '#core/lab-api/views/story-views.ts';
import type { SystemClient, SystemView } from '#core/lab-api/views/system-views.ts';
import type { LabState } from '../../recording/lab-state.ts';
import { classifyOldEpoch } from '../client-status.ts';
import { listExternalClients } from '../external-client-views.ts';
import { listSilentMembers, listWaits } from '../moments/consumer-waits.ts';
import { toProcessView } from '../process-views.ts';
import { listGroups, listTransactions } from './coordinators.ts';
import { connect } from './links.ts';
import { buildProtocolView } from './protocol-view.ts';

/** Dead clients stay listed until the user removes them. */
const CLIENTS_MAX = 128;
/** Selecting a card opens the lanes of all its topics. */
const CARD_TOPICS_MAX = 20;

/**
 * Returns the system view of a lab at its position.
 * @param scope Selects topics and clients, and with them the other clients of those topics. By default, all but the demo's are shown.
 */
export function buildSystemView(
  state: LabState,
  scope: Pick<FigurePanel, 'clientIds' | 'process' | 'topics'> = { clientIds: [], topics: [] },
  script?: FigureScript,
): SystemView {
  const { history, at } = state;
  const isWhole = scope.topics.length === 0;
  const topics = state
    .listTopics()
    .filter(({ name, workspace }) => (isWhole ? workspace !== 'demo' : scope.topics.includes(name)))
    .map(({ name, partitionCount }) => ({ name, partitionCount }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  const processes = history.processes.list(at).filter(({ workspace }) => !isWhole || workspace !== 'demo');
  const omittedClients = processes
    .slice(0, -CLIENTS_MAX)
    .filter((each) => isWhole || listUsedTopics(each).some((topic) => scope.topics.includes(topic))).length;
  const own = processes.slice(-CLIENTS_MAX).map((process) => ({
    ...toLabClient(toProcessView(process, state)),
    topics: listUsedTopics(process),
    ...findEarlierInstance(process, state),
  }));
  const external = listExternalClients(state).map((client) => toExternalClient(client, state));
  const all = addWaits([...own, ...external], state);
  const named = all.filter(({ id, clientId, consumer }) =>
    scope.process ? [id, consumer?.id].includes(scope.process) : scope.clientIds.includes(clientId),
  );
  const clients = all
    .filter(
      (client) =>
        isWhole ||
        named.includes(client) ||
        named.some(({ transactionalId }) => transactionalId && transactionalId === client.transactionalId) ||
        client.topics.some((topic) => scope.topics.includes(topic)),
    )
    .map((client) => ({ ...client, topics: limitTopics(client.topics, scope.topics) }));
  const parts = {
    brokers: listBrokers(state),
    clients,
    ...(omittedClients > 0 && { omittedClients }),
    topics,
    transactions: listTransactions(state, clients, topics),
    groups: listGroups(state, clients),
  };
  const { links, messages } = connect(state, parts, script?.apis);
  const writeSeqs = links.map(({ kind, message }) => (kind === 'write' && message?.seq) || 0);
  const skippedMs = sumSkips(state, parts, script?.afterSeq ?? Math.max(0, ...writeSeqs));
  const protocol = script && !script.showsState ? null : buildProtocolView(state, parts, script);
  return { seq: Math.min(at, history.last), ...parts, links, messages, skippedMs, protocol };
}

/** Returns a client's first topics, those that a figure draws, and the last one, which is a processor's output. */
function limitTopics(topics: readonly string[], drawn: readonly string[]): readonly string[] {
  return topics.filter(
    (topic, index) => index < CARD_TOPICS_MAX - 1 || index === topics.length - 1 || drawn.includes(topic),
  );
}

function addWaits(clients: readonly SystemClient[], state: LabState): SystemClient[] {
  const waits = listWaits(state);
  const silent = state.history.cluster.groups
    .values(state.at)
    .flatMap((group) => listSilentMembers(state, group));
  return clients.map((client) => {
    const { wait } = waits.find(({ card }) => card === client.id) ?? {};
    const { expiresAtMs } = silent.find(({ card }) => card === client.id) ?? {};
    // The status "left" would read as having left the group.
    const status = expiresAtMs && client.status === 'left' ? 'disconnected' : client.status;
    return { ...client, status, ...(wait && { wait }), ...(expiresAtMs && { expiresAtMs }) };
  });
}

/** Adds up the skips of the client that was skipped last. Those of different clients overlap. */
function sumSkips(
  { history, at }: LabState,
  { clients, transactions }: Pick<SystemView, 'clients' | 'transactions'>,
  afterSeq: number,
): number {
  const skips = history
    .listEntries(at)
    .filter((entry) => entry.kind === 'timeSkipped')
    .filter(
      ({ seq, clientId, transactionalId }) =>
        seq > afterSeq &&
        (clients.some((each) => each.clientId === clientId) ||
          transactions.some((each) => each.transactionalId === transactionalId)),
    );
  const last = skips.at(-1);
  return skips
    .filter(
      ({ clientId, transactionalId }) =>
        clientId === last?.clientId && transactionalId === last?.transactionalId,
    )
    .reduce((sum, { durationMs }) => sum + durationMs, 0);
}

function listBrokers({ history: { brokers, cluster }, at }: LabState): SystemView['brokers'] {
  // Only an embedded broker reports its features, and a single one reports its state only when that changes.
  if (cluster.transactionVersion.at(at) === undefined) return [];
  const states = brokers.states.entries(at).map(([nodeId = 1, state]) => ({ nodeId, state }));
  return states.length === 0 ? [{ nodeId: 1, state: 'running' }] : states.sort((a, b) => a.nodeId - b.nodeId);
}

function findEarlierInstance({ id, launchSeq }: Process, state: LabState): Pick<SystemClient, 'earlier'> {
  const { history, at } = state;
  const previous = history.processes.find(id, launchSeq - 1);
  const transaction = history.transactions.findLatest(previous?.settings.transactionalId, at);
  if (!previous?.reported || (transaction?.seq ?? 0) > launchSeq) return {};
  const { role, status, heldEpoch } = toProcessView(previous, state);
  return heldEpoch?.standing === 'replaced' ? { earlier: { id, role, status, heldEpoch } } : {};
}

function toLabClient({
  id,
  role,
  status,
  heldEpoch,
  clientId,
  settings,
  consumption,
}: ProcessView): Omit<SystemClient, 'topics'> {
  const { transactionalId, consumer } = settings;
  return {
    id,
    role,
    status,
    heldEpoch,
    clientId,
    consumer: null,
    member: id,
    isShared: false,
    transactionalId,
    groupId: consumer?.groupId ?? null,
    isolation: consumer?.isolation ?? null,
    settings: toPublicSettings(settings),
    consumption: consumption
      ? { receivedCount: consumption.receivedCount, records: consumption.records }
      : null,
  };
}

function findExternalStatus(client: ExternalClientView, { metadata }: LabState): ClientStatus {
  const { heldEpoch, transactionalId } = client;
  const isFenced = client.hasEpochError && heldEpoch?.standing === 'replaced';
  if (client.hasLeft) return isFenced ? 'fencedAndLeft' : 'left';
  if (isFenced) return 'fenced';
  if (!client.isConnected) return 'disconnected';
  const isInTransaction =
    heldEpoch?.standing === 'current' && metadata.transaction(transactionalId ?? '')?.state === 'Ongoing';
  return classifyOldEpoch(heldEpoch) ?? (isInTransaction ? 'inTransaction' : 'connected');
}

function toExternalClient(client: ExternalClientView, state: LabState): SystemClient {
  const { id, clientId, role, transactionalId, groupId, heldEpoch, consumer, consumerProcess, isShared } =
    client;
  return {
    id,
    role,
    status: findExternalStatus(client, state),
    heldEpoch,
    clientId,
    consumer,
    member:
      client.memberId === null
        ? consumerProcess && state.history.externalClients.findCard(consumerProcess, state.at)
        : id,
    isShared,
    transactionalId,
    groupId,
    isolation: isShared ? null : client.isolation,
    topics: client.topics,
    settings: null,
    consumption: null,
  };
}
