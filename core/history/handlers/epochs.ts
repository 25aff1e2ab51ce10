import { BoundedMap } from '#core/base/bounded-map.ts';
import { isExternalInstance } from '#core/base/external-process.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { Request } from '../entities.ts';
import type { AddEntry } from '../entry.ts';
import { PRESENT, type Seq, type Stamp, sliceBy, TimelineMap, trimList } from '../timeline.ts';
import type { Epoch, EpochEnding, Fencing } from '../transaction.ts';
import type { Clients } from './clients.ts';
import type { ProducerIds } from './producer-ids.ts';
import type { Requests } from './requests.ts';

/** The number of an ID's latest epochs that are listed. They survive trimming. */
const EPOCHS_MAX = 200;
const PRODUCER_IDS_MAX = 1_000;

/** A transactional ID's state, as DescribeTransactions returns it. */
interface PolledState
  extends Pick<
    EventPayload<'txn.stateChanged'>,
    'transactionalId' | 'producerId' | 'producerEpoch' | 'startedAtMs' | 'timeoutMs'
  > {
  readonly state: string;
}

/**
 * Records the epochs of each transactional ID, the cause of each bump and whom it fenced. Without broker events, epochs come from the
 * lab's producers and from polling, and cover only the IDs of those producers.
 */
export class Epochs {
  readonly #add: AddEntry;
  readonly #requests: Requests;
  readonly #clients: Clients;
  readonly #producerIds: ProducerIds;
  readonly #byId = new TimelineMap<string, Epoch[]>();
  /** The epoch of each ID's latest InitProducerId, and the two before it: a possible abort, and the epoch that it ended. */
  readonly #takeovers = new TimelineMap<string, readonly Epoch[]>();
  /** By PID. Apart from the epochs, of which transaction.version 2 adds one per transaction. */
  readonly #endings = new BoundedMap<number, EpochEnding[]>(PRODUCER_IDS_MAX);

  constructor(add: AddEntry, requests: Requests, clients: Clients, producerIds: ProducerIds) {
    this.#add = add;
    this.#requests = requests;
    this.#clients = clients;
    this.#producerIds = producerIds;
  }

  /** Returns the latest epochs of a transactional ID at a position, oldest first. */
  list(transactionalId: string, at: Seq = PRESENT): readonly Epoch[] {
    return (this.#byId.get(transactionalId, at) ?? []).filter(({ seq }) => seq <= at).slice(-EPOCHS_MAX);
  }

  /** Like `list`, but also has the epochs of the latest takeover, however many transactions have followed it. */
  listWithTakeover(transactionalId: string, at: Seq, count = EPOCHS_MAX): readonly Epoch[] {
    const latest = this.list(transactionalId, at).slice(-count);
    const takeover = this.#takeovers.get(transactionalId, at) ?? [];
    return [...takeover.filter((epoch) => !latest.includes(epoch)), ...latest];
  }

  /** Returns the timeout and the takeover that had invalidated an epoch at a position. This alone decides who is fenced, and why. */
  findEndings(
    producerId: number,
    epoch: number,
    at: Seq = PRESENT,
  ): { readonly timeout: EpochEnding | undefined; readonly takeover: EpochEnding | undefined } {
    const endings = sliceBy(this.#endings.get(producerId) ?? [], at).filter(
      ({ firstEpoch, lastEpoch }) => firstEpoch <= epoch && epoch <= lastEpoch,
    );
    return { timeout: endings.find((each) => !isTakeover(each)), takeover: endings.find(isTakeover) };
  }

  /** Returns the first of an epoch's endings, or undefined if it has none or its producer is unknown. */
  findFencing(producerId: number, epoch: number, at: Seq = PRESENT): Fencing | undefined {
    const { timeout, takeover } = this.findEndings(producerId, epoch, at);
    return toFencing(timeout ?? takeover);
  }

  /** Returns the fencing that the bump to an epoch caused, if any. */
  findFencingByBump(producerId: number, epoch: number, at: Seq = PRESENT): Fencing | undefined {
    return toFencing(
      this.#endings.get(producerId)?.find(({ seq, lastEpoch }) => seq <= at && lastEpoch === epoch - 1),
    );
  }

  handle(event: AnyEvent): void {
    if (event.type === 'txn.stateChanged') this.#onStateChanged(event);
    else if (event.type === 'process.epochAssigned') this.#onAssigned(event);
  }

  /** Adds a polled epoch that no producer has reported. An abort after the transaction's deadline counts as its timeout. */
  recordPolled({ seq, atMs }: Stamp, polled: PolledState): void {
    const { transactionalId, producerId, producerEpoch: epoch, state, startedAtMs, timeoutMs } = polled;
    const latest = this.#byId.get(transactionalId)?.at(-1);
    if (latest?.producerId !== producerId || latest.epoch >= epoch) return;
    const isOverdue = startedAtMs >= 0 && atMs >= startedAtMs + timeoutMs;
    const isTimeout = isOverdue && state.endsWith('Abort') && epoch === latest.epoch + 1;
    const cause = isTimeout ? 'timeout' : 'unknown';
    this.#put(transactionalId, { seq, atMs, producerId, epoch, cause, processId: null });
    if (isTimeout) this.#add({ kind: 'timeoutPolled', seq, atMs, processId: latest.processId, epoch });
  }

  trim(firstSeq: Seq): void {
    for (const epochs of this.#byId.trim(firstSeq)) trimList(epochs, firstSeq, EPOCHS_MAX);
    this.#takeovers.trim(firstSeq);
  }

  /** Forgets every transactional ID. */
  clear(): void {
    this.#byId.clear();
    this.#takeovers.clear();
    this.#endings.clear();
  }

  #onStateChanged({ seq, atMs, data }: LabEvent<'txn.stateChanged'>): void {
    const { transactionalId, producerId, producerEpoch: epoch } = data;
    if (data.to === 'Dead') {
      for (const map of [this.#byId, this.#takeovers]) map.set(transactionalId, seq, undefined);
      return;
    }
    const known = this.#byId.get(transactionalId) ?? [];
    const latest = known.at(-1);
    // A bump that was not replicated is lost with its coordinator, and the next one can give that epoch for another reason.
    if (data.cause === 'loaded' && latest?.producerId === producerId && latest.epoch > epoch) {
      const kept = known.filter((each) => each.producerId !== producerId || each.epoch <= epoch);
      this.#byId.set(transactionalId, seq, kept);
    }
    if (epoch < 0 || (latest?.producerId === producerId && latest.epoch >= epoch)) return;
    const hasRotated = latest !== undefined && latest.producerId !== producerId;
    // Without the previous epoch, it is unknown whether EndTxn bumped the epoch, as it does only under transaction.version 2.
    const isUnknown = latest === undefined && data.cause === 'endTxn';
    const cause = hasRotated ? 'producerIdRotated' : isUnknown ? 'unknown' : toEpochCause(data);
    const request = cause === 'unknown' ? undefined : this.#requests.findOpen(data.frame);
    const origin = request?.arrival && { isNewInstance: this.#isFromNewInstance(request, latest) };
    const processId = request?.processId ?? null;
    this.#put(transactionalId, { seq, atMs, producerId, epoch, cause, processId, ...origin });
  }

  #isFromNewInstance({ api, arrival, processId }: Request, latest: Epoch | undefined): boolean {
    // A producer that sends an epoch is recovering from an error (KIP-360).
    if (api !== 'InitProducerId' || (arrival?.producerEpoch ?? -1) >= 0) return false;
    if (processId === null || latest?.processId !== processId || latest.cause !== 'initTransactions')
      return true;
    // The same instance repeats its request if the response was lost.
    return (
      !isExternalInstance(processId) && (this.#clients.findInstance(processId)?.seq ?? PRESENT) >= latest.seq
    );
  }

  #onAssigned({ seq, atMs, data }: LabEvent<'process.epochAssigned'>): void {
    const {
      transactionalId,
      producerId,
      producerEpoch: epoch,
      process: processId,
      cause,
      isNewInstance,
    } = data;
    const find = (wanted: number) =>
      this.#byId
        .get(transactionalId)
        ?.findLast((each) => each.producerId === producerId && each.epoch === wanted);
    // InitProducerId aborts an open transaction with an epoch that no producer receives, and must then be retried.
    const hasAborted = data.hasWaited && epoch > 1 && (find(epoch - 1)?.cause ?? 'unknown') === 'unknown';
    if (hasAborted)
      this.#put(transactionalId, {
        seq,
        atMs,
        producerId,
        epoch: epoch - 1,
        cause: 'fence',
        processId,
        isNewInstance,
      });
    if (find(epoch)?.cause !== 'timeout')
      this.#put(transactionalId, { seq, atMs, producerId, epoch, cause, processId, isNewInstance });
  }

  /** Inserts or replaces an epoch, and records what it ended. A poll can return an epoch before the producer reports it. */
  #put(transactionalId: string, added: Epoch): void {
    const { seq, atMs, cause, isNewInstance, processId } = added;
    const epochs = this.#byId.get(transactionalId) ?? [];
    this.#byId.set(transactionalId, seq, epochs);
    const index =
      epochs.findLastIndex(
        ({ producerId, epoch }) => producerId !== added.producerId || epoch < added.epoch,
      ) + 1;
    epochs.splice(index, epochs[index]?.epoch === added.epoch ? 1 : 0, added);
    const previous = epochs[index - 1];
    // The takeover was recorded with the abort, whose epoch no producer holds.
    const followsAbort = previous?.cause === 'fence' && previous.isNewInstance !== false;
    if (cause === 'timeout' || (isNewInstance && !followsAbort))
      this.#recordEnding(epochs.slice(0, index), added);
    if (cause !== 'initTransactions' && !(cause === 'producerIdRotated' && isNewInstance)) return;
    this.#takeovers.set(transactionalId, seq, epochs.slice(-3));
    const latest = previous && this.#endings.get(previous.producerId)?.findLast(isTakeover);
    const takeover = isNewInstance && latest?.by === processId ? latest : undefined;
    const hasAborted = previous?.cause === 'fence' && previous.processId === processId;
    this.#add({ kind: 'epochAssigned', seq, atMs, transactionalId, epoch: added, takeover, hasAborted });
  }

  #recordEnding(earlier: readonly Epoch[], { seq, cause, processId }: Epoch): void {
    const previous = earlier.at(-1);
    if (previous === undefined) return;
    const { producerId, epoch: lastEpoch } = previous;
    const own = earlier.filter((each) => each.producerId === producerId);
    const held = own.findLast((each) => each.cause !== 'timeout') ?? previous;
    const endings = this.#endings.get(producerId) ?? [];
    const untakenEpoch = (endings.findLast(isTakeover)?.lastEpoch ?? (own[0]?.epoch ?? 0) - 1) + 1;
    const ending: EpochEnding = {
      seq,
      cause: cause === 'timeout' ? cause : 'newInstance',
      firstEpoch: cause === 'timeout' ? lastEpoch : untakenEpoch,
      lastEpoch,
      fenced: held.processId ?? this.#producerIds.findOwner(producerId, held.epoch),
      heldSeq: held.seq,
      by: processId,
    };
    this.#endings.set(producerId, [...endings.slice(1 - EPOCHS_MAX), ending]);
  }
}

function isTakeover({ cause }: EpochEnding): boolean {
  return cause === 'newInstance';
}

function toFencing(ending: EpochEnding | undefined): Fencing | undefined {
  return ending?.fenced ? { cause: ending.cause, fenced: ending.fenced, by: ending.by } : undefined;
}

function toEpochCause({ cause, to }: EventPayload<'txn.stateChanged'>): Epoch['cause'] {
  if (cause === 'initProducerId') return 'initTransactions';
  if (cause === 'endTxn') return to.endsWith('Abort') ? 'endTxnAbort' : 'endTxnCommit';
  return cause === 'fence' || cause === 'timeout' ? cause : 'unknown';
}
