import { isSamePartition, parsePartitionName, partitionName } from '#core/base/topic-partition.ts';
import type { Entry } from '#core/history/entry.ts';
import type { History } from '#core/history/history.ts';
import type { Seq } from '#core/history/timeline.ts';
import type { BrokerRole, SequenceItem } from '#core/lab-api/views/sequence-views.ts';
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import { toGapView } from '../../timeline-items.ts';
import { findClient } from '../participants.ts';
import { listStatePartitions } from '../role-brokers.ts';
import { type SequenceScope, toMessageItem, toRequestItem, toResponseItem } from './message-items.ts';
import { OutsideItems } from './outside-items.ts';

const COORDINATOR = 'transactionCoordinator';

/** Turns a history's entries into the rows of a sequence diagram. */
export class SequenceItems {
  /** Oldest first. */
  readonly all: SequenceItem[] = [];
  readonly #outside = new OutsideItems(this.all);
  readonly #history: History;
  readonly #scope: SequenceScope;

  constructor(history: History, scope: SequenceScope) {
    this.#history = history;
    this.#scope = scope;
  }

  /** Adds the rows for the next entry, if it concerns the participants. */
  add(entry: Entry): void {
    const message = toMessageItem(entry, this.#scope);
    if (message !== undefined) this.all.push(message);
    else if (entry.kind === 'transactionChanged') this.#addState(entry);
    else if (entry.kind === 'verified') this.#addVerification(entry);
    else if (entry.kind === 'appended') this.#addMarker(entry);
    else if (entry.kind === 'faultApplied') this.#addWaitingMarkers(entry);
    else if (entry.kind === 'markerRejected') this.#addRejectedMarker(entry);
    else if (entry.kind === 'sendFailed') this.#addSendFailure(entry);
    else if (entry.kind === 'requestsSkipped') this.#addGap(entry);
    else if (entry.kind === 'transactionBegun') this.#addBegin(entry);
    else if (entry.kind === 'processChanged') this.#addProcessChange(entry);
    else if (entry.kind === 'brokerChanged') this.#addBrokerChange(entry);
    else if (entry.kind === 'leadershipChanged') this.#addLeaderChange(entry);
    else if (entry.kind === 'timeSkipped') this.#addSkip(entry);
    else if (entry.kind === 'databaseChanged') this.#outside.addDatabase(entry);
    else if (entry.kind === 'commandObserved')
      this.#outside.add(entry, findClient(this.#scope.participants, entry.observation.clientId));
  }

  #addSkip({ seq, atMs, durationMs, transactionalId, clientId }: Entry<'timeSkipped'>): void {
    if (this.#includes(transactionalId) || (clientId && findClient(this.#scope.participants, clientId) >= 0))
      this.all.push({ kind: 'timeSkipped', seq, atMs, durationMs });
  }

  #addState({ seq, atMs, change }: Entry<'transactionChanged'>): void {
    const { transactionalId, cause, producerId, producerEpoch } = change;
    if (!this.#includes(transactionalId)) return;
    const mayFence = cause === 'fence' || cause === 'initProducerId';
    const fencing = mayFence
      ? this.#history.epochs.findFencingByBump(producerId, producerEpoch, this.#scope.at)
      : undefined;
    this.all.push({ kind: 'state', seq, atMs, change, fencing });
  }

  /** One event reports both a verification request and its response. The state change that it caused goes between the two. */
  #addVerification({ seq, atMs, verification }: Entry<'verified'>): void {
    const { transactionalId, partitions, isVerifyOnly, errorCode } = verification;
    if (!this.#includes(transactionalId)) return;
    const owner = findOwner(parsePartitionName(partitions[0] ?? '')?.topic);
    const last = this.all.at(-1);
    const caused = last?.kind === 'state' && last.change.cause === 'addPartitions' ? this.all.splice(-1) : [];
    this.all.push(
      {
        kind: 'verification',
        seq,
        atMs,
        from: owner,
        to: COORDINATOR,
        transactionalId,
        partitions,
        isVerifyOnly,
      },
      ...caused,
      { kind: 'verified', seq, atMs, from: COORDINATOR, to: owner, transactionalId, errorCode },
    );
  }

  #addMarker({ seq, atMs, copy }: Entry<'appended'>): void {
    const { topic, partition, marker, baseOffset: offset, producerId, producerEpoch } = copy.append;
    if (marker === '' || !this.#includes(this.#history.producerIds.findTransactionalId(producerId))) return;
    const to = findOwner(topic);
    this.all.push({
      kind: 'marker',
      seq,
      atMs,
      from: COORDINATOR,
      to,
      topic,
      partition,
      marker,
      offset,
      producerEpoch,
    });
  }

  /** A WriteTxnMarkers request or its response has a row only while it waits. Afterwards, each marker has its own. */
  #addWaitingMarkers({ request, fault }: Entry<'faultApplied'>): void {
    const { held, markerTransactions } = this.#history.faults;
    const { transactionalId = null } = markerTransactions.get(request) ?? {};
    if (held.get(request.frame, this.#scope.at)?.fault !== fault || !this.#includes(transactionalId)) return;
    const owners = request.arrival?.partitions.map((name) => findOwner(parsePartitionName(name)?.topic));
    const owner = owners?.includes('leader') ? 'leader' : 'groupCoordinator';
    this.all.push(
      fault.phase === 'request'
        ? { ...toRequestItem(request, this.#scope), from: COORDINATOR, to: owner }
        : { ...toResponseItem(fault, request, 'held', this.#scope), from: owner, to: COORDINATOR },
    );
  }

  #addRejectedMarker({ seq, atMs, rejection }: Entry<'markerRejected'>): void {
    if (!this.#includes(rejection.transactionalId)) return;
    this.all.push({
      kind: 'markerRejected',
      seq,
      atMs,
      from: COORDINATOR,
      to: findOwner(rejection.topic),
      ...rejection,
    });
  }

  #addSendFailure({ seq, atMs, clientId, exception }: Entry<'sendFailed'>): void {
    const client = findClient(this.#scope.participants, clientId);
    const last = this.all.at(-1);
    const isRepeated = last?.kind === 'sendFailed' && last.client === client && last.exception === exception;
    if (client >= 0 && !isRepeated) this.all.push({ kind: 'sendFailed', seq, atMs, client, exception });
  }

  /** A gap has one row, which moves down as it grows. */
  #addGap({ seq, atMs, gap }: Entry<'requestsSkipped'>): void {
    if (findClient(this.#scope.participants, gap.clientId) < 0) return;
    const earlier = this.all.findLastIndex((item) => item.kind === 'gap' && item.gap.id === gap.id);
    if (earlier >= 0) this.all.splice(earlier, 1);
    this.all.push({ kind: 'gap', seq, atMs, gap: toGapView(gap) });
  }

  /** Omits a report that arrived after the transaction's first request, because it would be shown out of order. */
  #addBegin({ seq, atMs, processId }: Entry<'transactionBegun'>): void {
    const client = this.#findProcess(processId);
    if (client < 0) return;
    const last = this.all.findLast((item) => item.kind === 'request' && item.from === client);
    if (last?.kind === 'request' && (last.api === 'Produce' || last.api === 'AddPartitionsToTxn')) return;
    this.all.push({ kind: 'process', seq, atMs, client, change: 'began' });
  }

  #addProcessChange({ seq, atMs, processId, change, instance }: Entry<'processChanged'>): void {
    const client = this.#findProcess(processId);
    if (client < 0 || change === undefined) return;
    const hasEnded = change === 'exited' || change === 'killed';
    const lastProducerIdAndEpoch = hasEnded ? this.#findAssigned(client, instance.seq) : undefined;
    this.all.push({ kind: 'process', seq, atMs, client, change, lastProducerIdAndEpoch });
  }

  /** Returns the PID and epoch that a client last received after a position. */
  #findAssigned(client: number, afterSeq: Seq): SequenceItem<'response'>['assigned'] {
    return this.all
      .filter((item) => item.kind === 'response')
      .findLast(
        ({ seq, to, assigned, delivery }) =>
          seq > afterSeq && to === client && assigned && delivery !== 'lost',
      )?.assigned;
  }

  #addBrokerChange({ seq, atMs, nodeId, change }: Entry<'brokerChanged'>): void {
    if (change === undefined) return;
    if (nodeId === undefined) {
      // The coordinator loads its state while the broker is still starting.
      const last = this.all.findLastIndex((item) => item.kind !== 'state' || item.change.cause !== 'loaded');
      if (last >= 0) this.all.splice(last + 1, 0, { kind: 'broker', seq, atMs, change });
    } else if (this.#hasBegun || change === 'paused')
      this.all.push({ kind: 'broker', seq, atMs, nodeId, change });
    else {
      // Before the participants' first message, only a pause that is still in effect gets a note.
      const pause = this.all.findIndex((item) => item.kind === 'broker' && item.nodeId === nodeId);
      if (pause >= 0) this.all.splice(pause, 1);
    }
  }

  #addLeaderChange({ seq, atMs, leadership, previous, missingFromOffset }: Entry<'leadershipChanged'>): void {
    const { topic, partition, leader, leaderEpoch, isr } = leadership;
    if (previous === undefined || !this.#hasBegun) return;
    const { participants } = this.#scope;
    const isDrawn = participants.partitions.has(partitionName(leadership));
    const note = { kind: 'leaderChanged', seq, atMs, topic, partition, leader, leaderEpoch } as const;
    if (previous.leader === leader) {
      if (isDrawn && isr.length !== previous.isr.length)
        this.all.push({ kind: 'isrChanged', seq, atMs, topic, partition, isr, previousIsr: previous.isr });
    } else if (
      listStatePartitions(this.#history, participants, seq).some((each) => isSamePartition(each, leadership))
    )
      this.all.push({ ...note, role: COORDINATOR, missingFromOffset: undefined });
    else if (isDrawn) this.all.push({ ...note, role: 'leader', missingFromOffset });
  }

  get #hasBegun(): boolean {
    return this.all.some(({ kind }) => kind !== 'broker');
  }

  #includes(transactionalId: string | null): boolean {
    return transactionalId !== null && this.#scope.participants.transactionalIds.has(transactionalId);
  }

  #findProcess(processId: string): number {
    return this.#scope.participants.clients.findIndex((client) => client.processId === processId);
  }
}

function findOwner(topic: string | undefined): BrokerRole {
  return topic === CONSUMER_OFFSETS ? 'groupCoordinator' : 'leader';
}
