import type { AnyEvent } from '#core/events/event-bus.ts';
import type { Entry } from './entry.ts';
import { Accumulators } from './handlers/accumulators.ts';
import { Batches } from './handlers/batches.ts';
import { Brokers } from './handlers/brokers.ts';
import { Clients, type ProcessLookup } from './handlers/clients.ts';
import { ClusterState } from './handlers/cluster-state.ts';
import { Deliveries } from './handlers/deliveries.ts';
import { Epochs } from './handlers/epochs.ts';
import { ExternalClients } from './handlers/external-clients.ts';
import { Faults } from './handlers/faults.ts';
import { Gaps } from './handlers/gaps.ts';
import { KeyPlacements } from './handlers/key-placements.ts';
import { LogChanges } from './handlers/log-changes.ts';
import { Partitions } from './handlers/partitions.ts';
import { Processes } from './handlers/processes.ts';
import { ProducerIds } from './handlers/producer-ids.ts';
import { ProducerResponses } from './handlers/producer-responses.ts';
import { Readings } from './handlers/readings.ts';
import { Rebalances } from './handlers/rebalances.ts';
import { Rejections } from './handlers/rejections.ts';
import { RemoteReports } from './handlers/remote-reports.ts';
import { Requests } from './handlers/requests.ts';
import { Transactions } from './handlers/transactions.ts';
import { countBy, PRESENT, type Seq, type Stamp, sliceBy, trimList } from './timeline.ts';

/** Two for each of the latest 1,000 idle requests. */
const IDLE_ENTRIES_MAX = 2_000;

/** Builds the entities of one kind from events. */
interface Handler {
  handle(event: AnyEvent): void;
  /** Discards what is needed only for positions before `firstSeq`. */
  trim?(firstSeq: Seq): void;
  /** Discards what no event would end when the lab is reset. */
  clear?(): void;
}

/**
 * The model of what happened in one recording. Each handler reads each event once and builds one kind of entity, which can then be
 * read at any position from `first` to `last`. Views project these entities and never interpret events.
 *
 * It is pure and has no Node dependencies: the same events give the same history in the lab, in a log snapshot and in a page.
 * The model-based UI test and the scenarios' checks of stored records are its oracle, so they must not use it.
 */
export class History {
  readonly clients: Clients;
  readonly accumulators: Accumulators;
  readonly producerIds: ProducerIds;
  readonly requests: Requests;
  readonly epochs: Epochs;
  readonly responses: ProducerResponses;
  readonly transactions: Transactions;
  readonly partitions: Partitions;
  readonly keys: KeyPlacements;
  readonly rejections: Rejections;
  readonly brokers: Brokers;
  readonly cluster: ClusterState;
  readonly externalClients: ExternalClients;
  readonly processes: Processes;
  readonly deliveries = new Deliveries();
  readonly readings: Readings;
  readonly rebalances: Rebalances;
  readonly faults: Faults;
  readonly gaps: Gaps;
  /** In dependency order. */
  readonly #handlers: readonly Handler[];
  readonly #entries: Entry[] = [];
  /** Heartbeats and empty fetches. They continue while nothing happens, so they must not cause a trim. */
  readonly #idleEntries: Entry[] = [];
  readonly #stamps: Stamp[] = [];
  #isIdle = false;
  #first: Seq = 0;
  #last: Seq = 0;
  #isComplete = true;

  constructor(findProcessId: ProcessLookup) {
    const add = (entry: Entry) => (this.#isIdle ? this.#idleEntries : this.#entries).push(entry);
    this.clients = new Clients(add, findProcessId);
    this.accumulators = new Accumulators(add, this.clients, (id) =>
      Number(this.processes.find(id, PRESENT)?.settings.config['linger.ms']),
    );
    this.producerIds = new ProducerIds(this.clients);
    this.requests = new Requests(add, this.clients);
    this.epochs = new Epochs(add, this.requests, this.clients, this.producerIds);
    this.responses = new ProducerResponses(this.requests, this.clients, this.epochs);
    this.cluster = new ClusterState(this.producerIds);
    this.transactions = new Transactions(add, this.requests, this.clients, this.producerIds, this.cluster);
    this.partitions = new Partitions(add, this.requests, this.transactions);
    this.keys = new KeyPlacements(this.partitions, this.cluster);
    this.rejections = new Rejections(add, this);
    this.brokers = new Brokers(add);
    this.externalClients = new ExternalClients(
      (entry) => this.#entries.push(entry),
      this.clients,
      this.requests,
    );
    this.readings = new Readings(this.clients, this.externalClients);
    this.rebalances = new Rebalances(add, this.externalClients);
    this.processes = new Processes(add);
    this.faults = new Faults(add, this);
    this.gaps = new Gaps(add);
    this.#handlers = [
      this.clients,
      this.accumulators,
      new RemoteReports(add, this.accumulators),
      this.producerIds,
      this.requests,
      new Batches(this.requests, this.partitions, this.externalClients),
      this.epochs,
      this.responses,
      this.transactions,
      this.partitions,
      this.keys,
      this.rejections,
      this.brokers,
      this.cluster,
      new LogChanges(add, this.cluster),
      this.externalClients,
      this.processes,
      this.deliveries,
      this.readings,
      this.rebalances,
      this.faults,
      this.gaps,
    ];
  }

  /** The earliest position that can be read. */
  get first(): Seq {
    return this.#first;
  }

  /** The position of the latest event. */
  get last(): Seq {
    return this.#last;
  }

  /** False if events before the first position were discarded. */
  get isComplete(): boolean {
    return this.#isComplete;
  }

  /**
   * Returns what happened between the first position and a position, in order.
   * @param includesIdle Adds the latest heartbeats and empty fetches.
   */
  listEntries(at: Seq = PRESENT, includesIdle = false): readonly Entry[] {
    const entries = sliceBy(this.#entries, at);
    return includesIdle
      ? [...entries, ...sliceBy(this.#idleEntries, at)].sort((a, b) => a.seq - b.seq)
      : entries;
  }

  /** Returns the entries that follow one, or all of them if it is undefined or before the first position. */
  listEntriesAfter(entry: Entry | undefined): readonly Entry[] {
    return this.#entries.slice(entry === undefined ? 0 : this.#entries.lastIndexOf(entry) + 1);
  }

  /** Returns the time (epoch ms) of the latest event at a position, or of the first event if there is none. */
  timeAt(at: Seq): number | undefined {
    return this.#stamps[Math.max(0, countBy(this.#stamps, at) - 1)]?.atMs;
  }

  /**
   * Adds the next event. Sequence numbers must increase.
   * @param isIdle True for a heartbeat or an empty fetch.
   */
  add(event: AnyEvent, isIdle = false): void {
    this.#last = event.seq;
    this.#isIdle = isIdle;
    if (!isIdle) this.#stamps.push(event);
    for (const handler of this.#handlers) handler.handle(event);
    this.requests.release(event);
    if (this.#idleEntries.length >= 2 * IDLE_ENTRIES_MAX) this.#idleEntries.splice(0, IDLE_ENTRIES_MAX);
  }

  /** Discards the history before a position, which becomes the first. Each entity keeps its state there. */
  trim(firstSeq: Seq): void {
    this.#first = firstSeq;
    this.#isComplete = false;
    for (const items of [this.#entries, this.#idleEntries, this.#stamps]) trimList(items, firstSeq);
    for (const handler of this.#handlers) handler.trim?.(firstSeq);
  }

  /** Begins a new recording at the latest position, after the lab has deleted its topics and transactional IDs. */
  clear(): void {
    this.trim(this.#last);
    this.#isComplete = true;
    for (const handler of this.#handlers) handler.clear?.();
  }
}
