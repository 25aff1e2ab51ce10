import type { Mutable } from '#core/base/mutable.ts';
import { isSamePartition, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { MessageDelivery, SequenceItem } from '#core/lab-api/views/sequence-views.ts';
import type { AbandonedConnections } from '../../history/abandoned-connections.ts';
import type { Attempt } from '../../history/batch-attempts.ts';
import { findBrokerRole, type Participants } from './participants.ts';
import { PartitionReplay } from './partition-replay.ts';

type Position = Pick<AnyEvent, 'seq' | 'atMs' | 'nodeId'>;

const FAULT_DELIVERIES = {
  loseRequest: 'lost',
  loseResponse: 'lost',
  disconnect: 'lost',
  hold: 'held',
  delay: 'delayed',
} as const satisfies Record<string, MessageDelivery>;

/** A drawn request that the broker has not completed. */
interface OpenExchange {
  readonly client: number;
  readonly request: Mutable<SequenceItem<'request'>>;
  readonly offsets: number[];
  responseDelivery: MessageDelivery;
  held?: Mutable<SequenceItem<'request' | 'response'>> | undefined;
  isInjected?: boolean;
  /** True if a fault has lost, held or delayed the request or its response. */
  isStalled?: boolean;
  isDisconnected?: boolean;
  /** Undefined until the producer reports that the request failed. */
  isTimeout?: boolean;
}

/** A request whose connection closed, and the item that reports it. */
type ClosedExchange = Pick<OpenExchange, 'request'> & { readonly item: Mutable<SequenceItem<'noResponse'>> };

/** Turns the events of client requests into messages, and into the partition leader's notes about them. */
export class ExchangeReplay {
  /** The partitions in scope, by name. */
  readonly partitions = new Map<string, PartitionReplay>();
  readonly #items: SequenceItem[];
  readonly #participants: Participants;
  readonly #showsPolling: boolean;
  readonly #abandoned: AbandonedConnections;
  readonly #open = new Map<number, OpenExchange>();
  /** The batches of all clients' open requests, by frame. */
  readonly #attempts = new Map<number, readonly Attempt[]>();
  /** The open requests of all clients whose connections have closed, by frame. */
  readonly #undeliverable = new Set<number>();
  /** The request for which a client awaits a response, by connection. */
  readonly #awaited = new Map<number, OpenExchange>();
  /** The closed connections whose cause the producer has not reported yet, by client and API. */
  readonly #lastNoResponse = new Map<string, ClosedExchange>();
  /** The event at which each client's current OS process started. */
  readonly #startSeqs = new Map<number, number>();

  /** @param items Receives the items. */
  constructor(
    items: SequenceItem[],
    participants: Participants,
    showsPolling: boolean,
    abandoned: AbandonedConnections,
  ) {
    this.#items = items;
    this.#participants = participants;
    this.#showsPolling = showsPolling;
    this.#abandoned = abandoned;
  }

  get heldFrames(): readonly number[] {
    return [...this.#open].filter(([, { held }]) => held !== undefined).map(([frame]) => frame);
  }

  apply(event: AnyEvent): void {
    switch (event.type) {
      case 'frame.received':
        this.#onReceived(event);
        break;
      case 'frame.exchanged':
        this.#onExchanged(event);
        break;
      case 'fault.applied':
        this.#onFault(event);
        break;
      case 'fault.released':
        this.#onReleased(event);
        break;
      case 'connection.closed':
        this.#onClosed(event.data.connection, event);
        break;
      case 'process.started':
        this.#startSeqs.set(this.#findClient(event.data.clientId), event.seq);
        break;
      case 'log.appended':
        this.#onAppended(event);
        break;
      case 'log.duplicate':
        this.#onDeduplicated(event);
        break;
      case 'produce.rejected':
        this.#onRejected(event);
        break;
      case 'group.offsetCommitted':
        this.#onOffsetCommitted(event);
        break;
      case 'producer.requestFailed':
        this.#onRequestFailed(event);
        break;
      case 'producer.recordRejected':
      case 'producer.batchCompleted':
        this.#onSendResult(event);
        break;
      case 'topic.deleted':
        for (const [name, log] of this.partitions)
          if (log.toView().topic === event.data.topic) this.partitions.delete(name);
        break;
      case 'broker.stateChanged':
        if (event.data.isKill) this.#abandonRequests(event);
        break;
      case 'broker.stopped':
        this.#abandonRequests(event);
        for (const [connection, { request }] of this.#awaited)
          if (request.nodeId === event.nodeId) this.#awaited.delete(connection);
    }
  }

  #abandonRequests({ nodeId }: Position): void {
    for (const [frame, { held, request }] of this.#open) {
      if (request.nodeId !== nodeId) continue;
      if (held !== undefined) held.delivery = 'lost';
      this.#open.delete(frame);
    }
  }

  #onReceived(event: LabEvent<'frame.received'>): void {
    const { data } = event;
    const isLate = this.#abandoned.has(data.connection);
    const attempts = data.batches.flatMap(
      (batch) => this.#findPartition(batch)?.addAttempt(data, batch, isLate) ?? [],
    );
    this.#attempts.set(data.frame, attempts);
    if (data.api === 'Produce' && !data.partitions.some((name) => this.#participants.partitions.has(name)))
      return;
    const exchange = this.#addRequest(event, data, data);
    if (exchange === undefined) return;
    if (isLate) {
      exchange.request.delivery = 'delayed';
      exchange.isDisconnected = true;
      return;
    }
    exchange.request.resend = attempts.find(({ resend }) => resend !== null)?.resend ?? null;
    if (data.acks !== 0) this.#awaited.set(data.connection, exchange);
  }

  #onExchanged(event: LabEvent<'frame.exchanged'>): void {
    const { data } = event;
    const { frame, assigned, fetchedBytes, coordinatorId, partitionErrors } = data;
    const isShownPolling = !this.#attempts.has(frame) && (this.#showsPolling || Boolean(fetchedBytes));
    const exchange =
      this.#open.get(frame) ??
      (isShownPolling ? this.#addRequest({ ...event, atMs: data.receivedAtMs }, data, null) : undefined);
    const attempts = this.#attempts.get(frame) ?? [];
    this.#open.delete(frame);
    this.#attempts.delete(frame);
    const isUndeliverable = this.#undeliverable.delete(frame) || this.#abandoned.has(data.connection);
    if (data.responseSize < 0) return;
    for (const attempt of isUndeliverable ? [] : attempts) {
      attempt.isSettled ||= !partitionErrors.some((error) => isSamePartition(error, attempt.batch));
    }
    if (exchange === undefined) return;
    this.#awaited.delete(data.connection);
    const response = createResponse(
      event,
      exchange,
      exchange.isDisconnected ? 'lost' : exchange.responseDelivery,
    );
    const errorCode = data.errorCode || (partitionErrors[0]?.errorCode ?? 0);
    const { isDisconnected } = exchange;
    this.#items.push(
      Object.assign(response, { errorCode, assigned, fetchedBytes, coordinatorId, isDisconnected }),
    );
  }

  #onFault(event: LabEvent<'fault.applied'>): void {
    const { frame, action, phase } = event.data;
    const exchange =
      this.#open.get(frame) ??
      (this.#attempts.has(frame) ? undefined : this.#addRequest(event, event.data, null));
    if (exchange === undefined) return;
    if (action === 'error') {
      exchange.isInjected = true;
      return;
    }
    exchange.isStalled = action !== 'disconnect';
    const delivery = FAULT_DELIVERIES[action];
    if (phase === 'response' && delivery === 'delayed') {
      exchange.responseDelivery = delivery;
      return;
    }
    const message: OpenExchange['held'] =
      phase === 'request' ? exchange.request : createResponse(event, exchange, delivery);
    message.delivery = delivery;
    if (delivery === 'held') exchange.held = message;
    if (phase === 'response') this.#items.push(message);
    else if (delivery === 'lost') this.#markLost(frame);
  }

  #onReleased({ seq, atMs, data }: LabEvent<'fault.released'>): void {
    const exchange = this.#open.get(data.frame);
    if (exchange?.held === undefined) return;
    const { held } = exchange;
    exchange.held = undefined;
    if (data.outcome === 'dropped') {
      held.delivery = 'lost';
      if (held.kind === 'request') this.#markLost(data.frame);
    } else if (held.kind === 'request') this.#items.push({ ...held, seq, atMs, delivery: 'released' });
    else exchange.responseDelivery = 'released';
  }

  #markLost(frame: number): void {
    for (const { batch, appends } of this.#attempts.get(frame) ?? []) {
      const log = this.#findPartition(batch);
      if (log !== undefined && appends.offsets.length === 0) log.outcome = { kind: 'lost', batch };
    }
  }

  #onClosed(connection: number, { seq, atMs }: Position): void {
    for (const [frame, [attempt]] of this.#attempts)
      if (attempt?.request.connection === connection) this.#undeliverable.add(frame);
    const exchange = this.#awaited.get(connection);
    if (exchange === undefined) return;
    this.#awaited.delete(connection);
    const { client, request, isTimeout = false } = exchange;
    exchange.isDisconnected = true;
    const waitedMs = atMs - request.atMs;
    const item = {
      kind: 'noResponse' as const,
      seq,
      atMs,
      client,
      frame: request.frame,
      api: request.api,
      waitedMs,
      isTimeout,
    };
    // The producer can report the failure before the broker reports the close that caused it.
    const last = this.#items.at(-1);
    this.#items.splice(
      last?.kind === 'sendFailed' && last.client === client ? -1 : this.#items.length,
      0,
      item,
    );
    if (exchange.isTimeout === undefined)
      this.#lastNoResponse.set(`${client} ${request.api}`, { request, item });
  }

  /**
   * Marks a missing response as a timeout. Only the producer can report why it closed a connection, and its report may arrive
   * before or after the close.
   */
  #onRequestFailed(event: LabEvent<'producer.requestFailed'>): void {
    const { clientId, api, nodeId, error } = event.data;
    const client = this.#findClient(clientId);
    const isTimeout = error === 'REQUEST_TIMED_OUT';
    const isReported = ({ request }: Pick<OpenExchange, 'request'>): boolean =>
      request.from === client && request.api === api && request.seq > (this.#startSeqs.get(client) ?? -1);
    const key = `${client} ${api}`;
    const closed = this.#lastNoResponse.get(key);
    this.#lastNoResponse.delete(key);
    if (closed !== undefined && isReported(closed)) {
      closed.item.isTimeout = isTimeout;
      return;
    }
    for (const [connection, exchange] of this.#awaited) {
      if (!isReported(exchange) || (nodeId >= 0 && (exchange.request.nodeId ?? nodeId) !== nodeId)) continue;
      exchange.isTimeout = isTimeout;
      // The broker stops reading a connection on which requests are queued, and then misses the close.
      if (isTimeout && exchange.isStalled) this.#onClosed(connection, event);
      return;
    }
  }

  #onSendResult({ seq, atMs, data }: LabEvent<'producer.recordRejected' | 'producer.batchCompleted'>): void {
    const { clientId, error } = data;
    if (error === 'NONE') return;
    const client = this.#findClient(clientId);
    if (client < 0) return;
    const last = this.#items.at(-1);
    const isRepeated = last?.kind === 'sendFailed' && last.client === client && last.error === error;
    if (!isRepeated) this.#items.push({ kind: 'sendFailed', seq, atMs, client, error });
  }

  #onAppended({ seq, atMs, data }: LabEvent<'log.appended'>): void {
    const { frame = -1, topic, partition, baseOffset, lastOffset } = data;
    const log = this.#findPartition(data);
    if (log === undefined) return;
    const attempt = this.#attempts.get(frame)?.find(({ batch }) => isSamePartition(batch, data));
    const duplicate = log.append(data, attempt);
    const exchange = this.#open.get(frame);
    if (exchange === undefined) return;
    exchange.offsets.push(baseOffset);
    if (duplicate !== null) {
      const kind = duplicate === 'certain' ? 'duplicated' : 'likelyDuplicated';
      const offsets = attempt?.appends.offsets ?? [];
      log.outcome = {
        kind,
        offset: baseOffset,
        originalOffset: offsets[0] ?? baseOffset,
        copies: offsets.length,
      };
    } else if (attempt?.resend)
      log.outcome = { kind: log.isOvertaken(attempt) ? 'reordered' : 'retried', offset: baseOffset };
    // Clear an earlier retry's outcome, which would otherwise appear to describe this batch.
    else if (log.outcome?.kind === 'retried' || log.outcome?.kind === 'deduplicated') log.outcome = null;
    const producers = log.describeProducers(data.producerId);
    this.#items.push({
      kind: 'appended',
      seq,
      atMs,
      frame,
      topic,
      partition,
      baseOffset,
      lastOffset,
      duplicate,
      ...producers,
    });
  }

  #onDeduplicated({ seq, atMs, data }: LabEvent<'log.duplicate'>): void {
    const { frame = -1, topic, partition, baseOffset, baseSequence } = data;
    const log = this.#findPartition(data);
    const exchange = this.#open.get(frame);
    if (log === undefined || exchange === undefined) return;
    exchange.offsets.push(baseOffset);
    log.outcome = { kind: 'deduplicated', offset: baseOffset };
    const producers = log.describeProducers(data.producerId);
    const lastSequence =
      exchange.request.details?.batches.find((batch) => isSamePartition(batch, data))?.lastSequence ?? null;
    this.#items.push({
      kind: 'deduplicated',
      seq,
      atMs,
      frame,
      topic,
      partition,
      baseOffset,
      baseSequence,
      lastSequence,
      ...producers,
    });
  }

  #onRejected({ seq, atMs, data }: LabEvent<'produce.rejected'>): void {
    const { frame, topic, partition } = data;
    const log = this.#findPartition(data);
    if (log === undefined || this.#findClient(data.clientId) < 0) return;
    const attempt = this.#attempts.get(frame)?.find(({ batch }) => isSamePartition(batch, data));
    // The retry of an abandoned request may already be stored, and without idempotence the two are not linked.
    if (attempt?.appends.offsets.length === 0 && !this.#abandoned.has(attempt.request.connection))
      log.outcome = { kind: 'rejected', batch: attempt.batch };
    // Clear an earlier `deduplicated` outcome, which would otherwise appear to describe this rejected retry.
    else if (log.outcome?.kind === 'deduplicated') log.outcome = null;
    const check = data.checks.find(({ outcome }) => outcome === 'failed')?.check ?? null;
    const item = {
      kind: 'rejected' as const,
      seq,
      atMs,
      frame,
      topic,
      partition,
      check,
      ...log.describeProducers(data.producerId),
    };
    this.#items.push(item);
  }

  #onOffsetCommitted({ seq, atMs, data }: LabEvent<'group.offsetCommitted'>): void {
    const { frame = -1, topic, partition, offset } = data;
    const isPending = data.producerId >= 0;
    if (this.#open.has(frame))
      this.#items.push({ kind: 'offsetCommitted', seq, atMs, frame, topic, partition, offset, isPending });
  }

  /** Draws a request, unless its client is out of scope. */
  #addRequest(
    { seq, atMs, nodeId }: Position,
    { frame, api, clientId }: Pick<EventPayload<'frame.received'>, 'frame' | 'api' | 'clientId'>,
    details: EventPayload<'frame.received'> | null,
  ): OpenExchange | undefined {
    const client = this.#findClient(clientId);
    if (client < 0) return undefined;
    const to = findBrokerRole(api, details?.transactionalId ?? null);
    const exchange: OpenExchange = {
      client,
      request: {
        kind: 'request',
        seq,
        atMs,
        from: client,
        to,
        frame,
        api,
        delivery: 'delivered',
        nodeId,
        details,
        resend: null,
      },
      offsets: [],
      responseDelivery: 'delivered',
    };
    this.#items.push(exchange.request);
    this.#open.set(frame, exchange);
    return exchange;
  }

  #findClient(clientId: string | null): number {
    return this.#participants.clients.findIndex((client) => client.clientId === (clientId ?? ''));
  }

  #findPartition(topicPartition: TopicPartition): PartitionReplay | undefined {
    const name = partitionName(topicPartition);
    if (!this.#participants.partitions.has(name)) return undefined;
    if (!this.partitions.has(name)) this.partitions.set(name, new PartitionReplay(topicPartition));
    return this.partitions.get(name);
  }
}

function createResponse(
  { seq, atMs }: Position,
  { request, offsets, isInjected = false }: OpenExchange,
  delivery: MessageDelivery,
): SequenceItem<'response'> {
  const { from, to, frame, api } = request;
  return {
    kind: 'response',
    seq,
    atMs,
    from: to,
    to: from,
    frame,
    api,
    delivery,
    errorCode: null,
    isInjected,
    offsets,
  };
}
