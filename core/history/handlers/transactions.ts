import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { Decision, MarkerCause, Request, Transaction } from '../entities.ts';
import type { AddEntry } from '../entry.ts';
import { PRESENT, type Seq, sliceBy, Timeline, TimelineMap, trimList } from '../timeline.ts';
import type { Clients } from './clients.ts';
import type { ClusterState } from './cluster-state.ts';
import type { ProducerIds } from './producer-ids.ts';
import type { Requests } from './requests.ts';

/** A lab process's latest transactions survive trimming, because a demo can stand still for a whole talk. */
const KEPT_TRANSACTIONS = 32;
const KEPT_COPIES = 32;

type StateChange = EventPayload<'txn.stateChanged'>;

interface TransactionalId {
  readonly states: Timeline<StateChange>;
  readonly transactions: Transaction[];
  /** The position at which its present epoch was first recorded. */
  epochSeq: Seq;
}

/** Follows the coordinator's state of each transactional ID, and divides it into transactions. */
export class Transactions {
  readonly #add: AddEntry;
  readonly #requests: Requests;
  readonly #clients: Clients;
  readonly #producerIds: ProducerIds;
  readonly #cluster: ClusterState;
  readonly #byId = new TimelineMap<string, TransactionalId>();
  /** The transactions that are not completed, by PID. */
  readonly #current = new Map<number, Transaction>();
  /** The decisions that wait for the high watermark, by transactional ID. */
  readonly #unreplicated = new Map<string, { transaction: Transaction; decision: Decision }>();

  constructor(
    add: AddEntry,
    requests: Requests,
    clients: Clients,
    producerIds: ProducerIds,
    cluster: ClusterState,
  ) {
    this.#cluster = cluster;
    this.#add = add;
    this.#requests = requests;
    this.#clients = clients;
    this.#producerIds = producerIds;
  }

  /** Returns the coordinator's state of an ID at a position, or undefined if it had none or none was recorded. */
  findState(transactionalId: string, at: Seq = PRESENT): StateChange | undefined {
    return this.#byId.get(transactionalId, at)?.states.at(at);
  }

  /** Returns the recorded state records of an ID that were in `__transaction_state` at a position, oldest first. */
  listRecords(transactionalId: string, at: Seq): readonly StateChange[] {
    const records: StateChange[] = [];
    for (const change of this.#byId.get(transactionalId, at)?.states.list(at) ?? []) {
      // A coordinator reports the last record that it loaded. Any later ones were lost with its predecessor.
      while ((records.at(-1)?.logOffset ?? -Infinity) > change.logOffset) records.pop();
      if (records.at(-1)?.logOffset !== change.logOffset) records.push(change);
    }
    return records;
  }

  /** Returns the transactions of an ID that had begun at a position, oldest first. */
  list(transactionalId: string, at: Seq = PRESENT): readonly Transaction[] {
    return sliceBy(this.#byId.get(transactionalId, at)?.transactions ?? [], at);
  }

  /** Returns the last transaction of an ID that had begun at a position. */
  findLatest(transactionalId: string | null | undefined, at: Seq): Transaction | undefined {
    return this.#byId.get(transactionalId ?? '', at)?.transactions.findLast(({ seq }) => seq <= at);
  }

  /** Returns the transaction of a PID that is now open or completing. */
  findCurrent(producerId: number): Transaction | undefined {
    return this.#current.get(producerId);
  }

  handle(event: AnyEvent): void {
    const { seq, atMs, type, data } = event;
    if (type === 'txn.stateChanged') this.#onStateChanged(event);
    else if (type === 'replica.highWatermarkChanged') this.#onHighWatermarkChanged(event);
    else if (type === 'txn.verified') this.#add({ kind: 'verified', seq, atMs, verification: data });
    else if (type === 'txn.markerRefused') this.#add({ kind: 'markerRejected', seq, atMs, rejection: data });
    else if (type === 'txn.refused') {
      const request = this.#requests.findOpen(data.frame);
      this.#add({ kind: 'coordinatorRejected', seq, atMs, rejection: data, request });
    }
  }

  trim(firstSeq: Seq): void {
    for (const { states, transactions } of this.#byId.trim(firstSeq)) {
      const isLabProcess = this.#clients.findInstance(transactions.at(-1)?.processId ?? null) !== undefined;
      states.trim(firstSeq);
      trimList(transactions, firstSeq, isLabProcess ? KEPT_TRANSACTIONS : 1);
      for (const { copies } of transactions) trimList(copies, firstSeq, isLabProcess ? KEPT_COPIES : 0);
    }
  }

  /** Forgets every transactional ID. */
  clear(): void {
    this.#byId.clear();
    this.#current.clear();
    this.#unreplicated.clear();
  }

  #onStateChanged(event: LabEvent<'txn.stateChanged'>): void {
    const { seq, atMs, nodeId, data: change } = event;
    const id = this.#byId.get(change.transactionalId) ?? {
      states: new Timeline<StateChange>(),
      transactions: [],
      epochSeq: seq,
    };
    if (id.states.latest?.producerEpoch !== change.producerEpoch) id.epochSeq = seq;
    this.#byId.set(change.transactionalId, seq, change.to === 'Dead' ? undefined : id);
    id.states.set(seq, change);
    const request = this.#requests.findOpen(change.frame);
    const lostDecision = removeLostDecision(id.transactions.at(-1), change);
    const transaction = this.#advance(id, event, request);
    const decision = transaction?.decision;
    if (decision && this.#isReplicated(event)) decision.replicated ??= { seq };
    if (decision && !decision.replicated)
      this.#unreplicated.set(change.transactionalId, { transaction, decision });
    else this.#unreplicated.delete(change.transactionalId);
    this.#add({
      kind: 'transactionChanged',
      seq,
      atMs,
      change,
      transaction,
      decision,
      lostDecision,
      request,
      nodeId,
    });
  }

  #isReplicated({ nodeId, data: { to, logPartition, logOffset } }: LabEvent<'txn.stateChanged'>): boolean {
    if (nodeId === undefined || !to.startsWith('Prepare')) return true;
    const log = this.#cluster.findPartition({ topic: TRANSACTION_STATE, partition: logPartition });
    return log !== undefined && log.highWatermark > logOffset;
  }

  #onHighWatermarkChanged({ seq, atMs, data }: LabEvent<'replica.highWatermarkChanged'>): void {
    if (data.topic !== TRANSACTION_STATE || !data.isLeader) return;
    for (const [transactionalId, { transaction, decision }] of this.#unreplicated) {
      const state = this.findState(transactionalId);
      if (state?.logPartition !== data.partition || state.logOffset >= data.highWatermark) continue;
      decision.replicated = { seq };
      this.#unreplicated.delete(transactionalId);
      this.#add({ kind: 'decisionReplicated', seq, atMs, transaction, decision });
    }
  }

  /** Applies a state change to the transaction that it begins, continues or ends, and returns that transaction. */
  #advance(
    { transactions, epochSeq }: TransactionalId,
    { seq, atMs, data }: LabEvent<'txn.stateChanged'>,
    request: Request | undefined,
  ): Transaction | undefined {
    const { transactionalId, producerId, producerEpoch: epoch, to } = data;
    const isPrepared = to.startsWith('Prepare');
    let transaction = transactions.at(-1)?.completed === undefined ? transactions.at(-1) : undefined;
    // A coordinator can load a prepared transaction whose beginning was not recorded.
    const isLoaded = isPrepared && transaction === undefined && data.partitions.length > 0;
    if (isLoaded || (to === 'Ongoing' && (transaction === undefined || transaction.decision !== undefined))) {
      const processId = this.#producerIds.findOwner(producerId, epoch);
      transaction = { seq, atMs, transactionalId, producerId, epoch, processId, epochSeq, copies: [] };
      transactions.push(transaction);
      this.#current.set(producerId, transaction);
    }
    if (transaction === undefined || to === 'Ongoing') return transaction;
    transaction.decision ??= {
      seq,
      isCommit: to.endsWith('Commit'),
      epoch,
      cause: toMarkerCause(data),
      request,
    };
    if (isPrepared && request !== undefined) request.hasDecided = true;
    if (!isPrepared) {
      transaction.completed = { seq };
      this.#current.delete(transaction.producerId);
    }
    return transaction;
  }
}

/** Removes and returns a decision that a state contradicts. Its coordinator was replaced before it could replicate it. */
function removeLostDecision(
  transaction: Transaction | undefined,
  { to, cause }: StateChange,
): Decision | undefined {
  if (transaction?.decision === undefined || transaction.completed) return undefined;
  const { decision } = transaction;
  const isLost = to === 'Ongoing' ? cause === 'loaded' : to.endsWith(decision.isCommit ? 'Abort' : 'Commit');
  if (!isLost) return undefined;
  delete transaction.decision;
  return decision;
}

function toMarkerCause({ cause, to }: StateChange): MarkerCause | null {
  if (cause === 'endTxn') return to.endsWith('Commit') ? 'commit' : 'abort';
  return cause === 'fence' || cause === 'timeout' || cause === 'admin' ? cause : null;
}
