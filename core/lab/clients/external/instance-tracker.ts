import { BoundedMap } from '#core/base/bounded-map.ts';
import {
  createExternalProcessId,
  isExternalInstance,
  isExternalProcess,
} from '#core/base/external-process.ts';
import type { AnyEvent, LabEvent, PendingEvent, SenderTracker } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { Request } from '#core/history/entities.ts';
import {
  type ExternalClient,
  isEstablished,
  type RequestEvent,
  ROLE_BY_API,
} from '#core/history/handlers/external-clients.ts';
import type { History } from '#core/history/history.ts';
import type { Seq } from '#core/history/timeline.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import type { Exchange } from '#core/protocol/interceptor.ts';
import { matchInstances, PURPOSE_BY_API, type Purpose } from './match-instance.ts';

const CONNECTIONS_MAX = 2_000;
/** A Fetch is recorded when it completes, which can be after its connection has closed. */
const CLOSED_MAX = 256;
/** A broker that was paused notices within this time which connections its clients gave up meanwhile. */
const RESUME_MS = 500;
/** A client reconnects within this time after a timeout. Java's reconnect.backoff.max.ms is one second, plus jitter. */
const RECONNECT_MS_MAX = 2_000;
/** A client retries a batch for this long: Java's default of delivery.timeout.ms. */
const DELIVERY_MS_MAX = 120_000;
/** A client has at most this many requests in flight on a connection: the default of max.in.flight.requests.per.connection. */
const IN_FLIGHT_MAX = 5;
/** The errors after which a client may close its connection to look for the coordinator. */
const COORDINATOR_ERRORS: readonly number[] = [
  ERRORS.NOT_COORDINATOR.code,
  ERRORS.COORDINATOR_NOT_AVAILABLE.code,
];

interface Connection {
  readonly number: number;
  readonly nodeId: number | undefined;
  readonly openedAtMs: number;
  readonly purposes: Set<Purpose>;
  /** Its latest Produce requests that have no PID and expect a response. */
  readonly writes: Request[];
  /** When its client closed it. It counts as open until the broker has handled its queued requests. */
  endedAtMs?: number;
  /** The process ID of the external client whose requests it carries. */
  sender?: string;
  /** An instance that it keeps connected, because they share a client.id and an OS process. */
  presumed?: string | undefined;
  osPid?: number;
  software?: string | undefined;
  /** The partitions of its latest OffsetFetch. */
  partitions?: readonly string[];
  /** True if a fault or an error gives the client a reason to close it. */
  isDisturbed?: boolean;
}

type Observation = EventPayload<'client.observed'>;

/**
 * Follows the connections of external clients, to name the instance behind each request and to report when it leaves. Its results are
 * recorded in the events, because an excerpt or a filtered export lacks the evidence for them.
 */
export class InstanceTracker implements SenderTracker {
  readonly #history: History;
  readonly #publish: (observation: Observation) => void;
  readonly #createId: (clientId: string) => string;
  readonly #open = new BoundedMap<number | undefined, Connection>(CONNECTIONS_MAX);
  readonly #closed = new BoundedMap<number, Connection>(CLOSED_MAX);
  /** The position at which each client last disconnected. */
  readonly #endSeqs = new BoundedMap<string, Seq>(CLOSED_MAX);
  #resumedAtMs = Number.NEGATIVE_INFINITY;

  /** @param createId Returns the process ID of a new instance. */
  constructor(
    history: History,
    publish: (observation: Observation) => void,
    createId: (clientId: string) => string,
  ) {
    this.#history = history;
    this.#publish = publish;
    this.#createId = createId;
  }

  identify({ type, data }: PendingEvent): string | undefined {
    const isRequest = type === 'frame.received' || type === 'frame.exchanged';
    if (!isRequest && type !== 'fault.applied' && type !== 'produce.rejected') return undefined;
    const { requests, producerIds } = this.#history;
    let id: string | null | undefined = requests.findOpen(data.frame)?.processId;
    if (isRequest) id ??= this.#match(data);
    else if (type === 'fault.applied') id ??= this.#open.get(data.connection)?.sender;
    else id ??= producerIds.findOwner(data.producerId, data.producerEpoch);
    return id && isExternalInstance(id) ? id : undefined;
  }

  /**
   * Returns true if a fault that was added on a card applies to a request with the fault's client.id. Once the card's
   * program has disconnected, the fault passes to one that started after that, such as its next run.
   */
  isFaultTarget(card: string, { frame, connection, clientId }: Exchange): boolean {
    const { requests, externalClients } = this.#history;
    const sender = requests.findOpen(frame)?.processId ?? this.#open.get(connection)?.sender;
    const isTarget = (id: string) =>
      id === card ||
      externalClients.findCard(id) === card ||
      (!externalClients.find(card)?.isConnected && !externalClients.find(id, this.#endSeqs.get(card) ?? 0));
    if (sender && isExternalInstance(sender)) return isTarget(sender);
    // A new connection names its instance only later, so it is spared while another one can have opened it.
    return this.#listInstances(clientId ?? '').every(({ id, isConnected }) => !isConnected || isTarget(id));
  }

  /**
   * Returns the numbers of an instance's open connections, and of those that can be its own but have named no instance. KafkaJS looks
   * up offsets on a connection that carries nothing else.
   */
  listPossibleConnections(client: ExternalClient): number[] {
    const unnamed = this.#listConnections(createExternalProcessId(client.clientId));
    return [
      ...unnamed.filter((each) => !isOtherProcess(client, each)),
      ...this.#listConnections(client.id),
    ].map(({ number }) => number);
  }

  observe(event: AnyEvent): void {
    const { seq, atMs, nodeId, type, data } = event;
    if (type === 'frame.received' || type === 'frame.exchanged') this.#onRequest(event);
    else if (type === 'connection.opened') this.#add(data.connection, event);
    else if (type === 'connection.identified') this.#onIdentified(data);
    else if (type === 'connection.abandoned') this.#onEnded(data.connection, atMs);
    else if (type === 'connection.closed') this.#onClosed(event);
    else if (type === 'fault.applied') this.#onFault(event);
    else if (type === 'broker.stopped') {
      for (const connection of this.#open.values())
        if (connection.nodeId === nodeId) this.#close(connection, false);
    } else if (
      type === 'broker.stateChanged' &&
      this.#history.brokers.states.get(nodeId, seq - 1) === 'paused'
    )
      this.#resumedAtMs = atMs;
  }

  #match(sent: RequestEvent['data']): string | undefined {
    const { clients, externalClients, producerIds } = this.#history;
    const { api, clientId } = sent;
    const connection = this.#open.get(sent.connection) ?? this.#closed.get(sent.connection);
    const named = clients.findProcessId(clientId);
    // A fault search names its own instances.
    if (!connection || !clientId || !named || !isExternalProcess(named) || clients.findInstance(named))
      return undefined;
    const own = this.#findInstance(connection.sender, clientId);
    if (!ROLE_BY_API.has(api)) return own?.id;
    const purpose = PURPOSE_BY_API.get(api);
    const [match, other] = matchInstances(sent, {
      own,
      list: () => this.#listInstances(clientId).filter((each) => !isOtherProcess(each, connection)),
      findOwner: () => producerIds.findOwner(sent.producerId, sent.producerEpoch),
      // A flood of unread writes behind a held one hides that the client has closed the connection.
      isOccupied: ({ id }) =>
        this.#listConnections(id).some(
          ({ number, nodeId, purposes, endedAtMs, writes }) =>
            (endedAtMs === undefined || writes.length === 0) &&
            nodeId === connection.nodeId &&
            purpose &&
            purposes.has(purpose) &&
            !(purpose === 'produce' && this.#isStepHeld(number)),
        ),
      hasTimedOut: ({ id }) =>
        this.#listLatestClosed(id).some((each) => isReplacedBy(each, connection, sent)),
      listPartitions: ({ id }) => this.#listConnections(id).flatMap(({ partitions = [] }) => partitions),
    });
    if (match !== undefined) return other === undefined ? match.id : undefined;
    return this.#open.has(sent.connection) && externalClients.hasRoom ? this.#createId(clientId) : undefined;
  }

  /** Returns, for each broker, the newest of an instance's closed connections that have written. It has replaced the older ones. */
  #listLatestClosed(id: string): Connection[] {
    const closed = [...this.#closed.values()].filter(
      ({ sender, writes }) => sender === id && writes.length > 0,
    );
    return closed.filter(
      ({ nodeId, number }) => !closed.some((each) => each.nodeId === nodeId && each.number > number),
    );
  }

  #isStepHeld(connection: number): boolean {
    return this.#history.faults.held
      .values()
      .some(({ applied }) => applied.isStep && applied.connection === connection);
  }

  #add(number: number, { nodeId, atMs }: AnyEvent): Connection {
    const connection = { number, nodeId, openedAtMs: atMs, purposes: new Set<Purpose>(), writes: [] };
    this.#open.set(number, connection);
    return connection;
  }

  #onRequest(event: RequestEvent): void {
    const { type, data } = event;
    const sender = this.#history.clients.findSender(event);
    if (sender === null || !isExternalProcess(sender)) return;
    if (this.#closed.has(data.connection)) {
      this.#release(sender, true);
      return;
    }
    const connection = this.#open.get(data.connection) ?? this.#add(data.connection, event);
    const purpose = PURPOSE_BY_API.get(data.api);
    if (purpose !== undefined && isExternalInstance(sender)) connection.purposes.add(purpose);
    if (data.api === 'OffsetFetch') connection.partitions = data.partitions;
    if (type === 'frame.received' && purpose === 'produce' && data.producerId < 0 && data.acks !== 0) {
      const request = this.#history.requests.findOpen(data.frame);
      if (request && connection.writes.push(request) > IN_FLIGHT_MAX) connection.writes.shift();
    } else if (type === 'frame.exchanged') {
      connection.software ??= data.software;
      if (data.responseSize >= 0) connection.isDisturbed = COORDINATOR_ERRORS.includes(data.errorCode);
    }
    this.#bind(connection, sender);
  }

  #onFault(event: LabEvent<'fault.applied'>): void {
    const connection = this.#open.get(event.data.connection);
    const sender = this.#history.clients.findSender(event);
    if (connection === undefined || sender === null) return;
    connection.isDisturbed ||= !event.data.isStep;
    // Two producers of one program look like one that has replaced a connection whose end is hidden.
    const writers = this.#listConnections(sender).filter(
      ({ nodeId, purposes }) => nodeId === connection.nodeId && purposes.has('produce'),
    );
    const hasPid = this.#history.externalClients.find(sender)?.producer;
    if (event.data.isStep && writers.length > 1 && !hasPid) this.#report(sender, { isShared: true });
    this.#bind(connection, sender);
  }

  #bind(connection: Connection, sender: string): void {
    const { sender: previous, presumed, osPid, software } = connection;
    if (previous !== sender) {
      connection.sender = sender;
      connection.presumed = undefined;
      for (const id of [previous, presumed]) this.#release(id, false);
    }
    this.#report(sender, {
      isConnected: true,
      hasLeft: false,
      ...(previous !== sender && { osPid, software }),
    });
  }

  #onIdentified({ connection: number, clientId, osPid }: EventPayload<'connection.identified'>): void {
    const connection = this.#open.get(number);
    if (connection === undefined) return;
    connection.osPid = osPid;
    const own = this.#findInstance(connection.sender, clientId);
    if (own && isOtherProcess(own, connection)) {
      // The match was wrong. The next request is matched again, but the batches so far stay attributed to that instance.
      if (connection.purposes.has('produce')) this.#report(own.id, { isShared: true });
      connection.purposes.clear();
      this.#bind(connection, createExternalProcessId(clientId));
    } else this.#report(connection.sender, { osPid });
    if (own !== undefined) return;
    // After a broker restart, an idle producer reconnects only for metadata.
    connection.presumed ??= this.#listInstances(clientId).find(
      (each) => each.osPid === osPid && !each.isConnected && !each.hasLeft,
    )?.id;
    this.#report(connection.presumed, { isConnected: true });
  }

  #onEnded(number: number, atMs: number): void {
    const connection = this.#open.get(number);
    if (connection) connection.endedAtMs ??= atMs;
  }

  #onClosed({ atMs, nodeId, data }: LabEvent<'connection.closed'>): void {
    this.#onEnded(data.connection, atMs);
    const connection = this.#open.get(data.connection);
    const isRunning = (this.#history.brokers.states.get(nodeId) ?? 'running') === 'running';
    const hasResumed = Math.abs(atMs - this.#resumedAtMs) < RESUME_MS;
    const isHeld = this.#isStepHeld(data.connection);
    if (connection)
      this.#close(
        connection,
        isRunning && !hasResumed && !isHeld && !data.isByBroker && !connection.isDisturbed,
      );
  }

  #close(connection: Connection, isVoluntary: boolean): void {
    const { number, sender, presumed } = connection;
    this.#open.delete(number);
    this.#closed.set(number, connection);
    const client = this.#history.externalClients.find(presumed ?? sender ?? '');
    const successor = client && this.#findSuccessor(client, number);
    if (successor) successor.presumed = client.id;
    for (const id of [sender, presumed]) this.#release(id, isVoluntary);
  }

  /** Returns a newer connection that has replaced a bootstrap or idle one, and has not yet carried a request that proves it. */
  #findSuccessor(client: ExternalClient, closed: number): Connection | undefined {
    const peers = this.#listInstances(client.clientId).filter((each) => each !== client && !each.hasLeft);
    return this.#listConnections(createExternalProcessId(client.clientId)).find(
      (each) =>
        each.number > closed &&
        each.presumed === undefined &&
        (isEstablished(client) ? each.osPid === client.osPid : !isOtherProcess(client, each)) &&
        peers.every((peer) => isOtherProcess(peer, each)),
    );
  }

  /** Reports a client as disconnected if it has no connection left. */
  #release(id: string | undefined, hasLeft: boolean): void {
    if (!id || !this.#history.externalClients.find(id)?.isConnected || this.#listConnections(id).length > 0)
      return;
    this.#endSeqs.set(id, this.#history.last);
    this.#report(id, { isConnected: false, hasLeft });
  }

  #report(processId: string | undefined, changes: Omit<Observation, 'process' | 'clientId'>): void {
    const client = this.#history.externalClients.find(processId ?? '');
    const keys = Object.keys(changes) as (keyof typeof changes)[];
    if (client && keys.some((key) => changes[key] !== undefined && changes[key] !== client[key]))
      this.#publish({ process: client.id, clientId: client.clientId, ...changes });
  }

  #findInstance(id: string | undefined, clientId: string): ExternalClient | undefined {
    const client = id && isExternalInstance(id) ? this.#history.externalClients.find(id) : undefined;
    return client?.clientId === clientId ? client : undefined;
  }

  #listInstances(clientId: string): ExternalClient[] {
    return this.#history.externalClients
      .list()
      .filter((each) => each.clientId === clientId && isExternalInstance(each.id));
  }

  #listConnections(id: string): Connection[] {
    return [...this.#open.values()].filter(({ sender, presumed }) => sender === id || presumed === id);
  }
}

function isOtherProcess({ osPid }: ExternalClient, connection: Connection): boolean {
  return osPid !== null && connection.osPid !== undefined && osPid !== connection.osPid;
}

/**
 * Returns true if a closed connection was probably given up after a timeout, and a request on a new one continues its work. Soon after the
 * close, one sign suffices: a response may have been on its way, and the client may first send a batch that the broker has not read.
 * A program that is restarted that soon can therefore be taken for its predecessor. Conversely, a producer becomes a second instance if
 * more than `READ_AHEAD_BYTES_MAX` of its requests is queued on the old connection, because the broker then sees the close too late.
 */
function isReplacedBy(closed: Connection, { openedAtMs }: Connection, sent: RequestEvent['data']): boolean {
  const isSoon = Math.abs(openedAtMs - (closed.endedAtMs ?? Number.POSITIVE_INFINITY)) <= RECONNECT_MS_MAX;
  const crcs = 'batches' in sent ? sent.batches.map(({ crc }) => crc) : [];
  return closed.writes.some(({ abandoned, attempts }) => {
    const isUnanswered = abandoned !== undefined;
    const resent = attempts.find((each) => crcs.includes(each.sent.crc))?.sent;
    if (resent === undefined) return isSoon && isUnanswered;
    // The next run of a program repeats the bytes only if it sets its own timestamps, which are then seldom recent.
    const isRecent = Math.abs(openedAtMs - (resent.maxTimestamp ?? 0)) <= DELIVERY_MS_MAX;
    return isSoon || isUnanswered || isRecent;
  });
}
