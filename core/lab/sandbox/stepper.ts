import { BoundedMap } from '#core/base/bounded-map.ts';
import { EXTERNAL_CLIENTS_MAX, isExternalProcess } from '#core/base/external-process.ts';
import { isSameProducer } from '#core/base/same-producer.ts';
import { Scope } from '#core/base/scope.ts';
import type { FaultInjector } from '#core/faults/fault-injector.ts';
import type { Request } from '#core/history/entities.ts';
import {
  canTimeOut,
  findClient,
  hasSteppedMarkers,
  hasWaitingStep,
  isAwaited,
  isBlocked,
  isInScope,
  isStepped,
} from '#core/history/stepping.ts';
import { PRESENT } from '#core/history/timeline.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { collectResponseErrors } from '#core/protocol/client-connection.ts';
import { WRITE_APIS } from '#core/protocol/fault-rule.ts';
import type { Exchange } from '#core/protocol/interceptor.ts';
import { requireCapability } from '../cluster/cluster.ts';
import type { ObservedLab } from '../recording/lab-state.ts';

/** The events at which a producer can begin or cease to wait. */
const WAIT_EVENTS = /^(fault|txn|connection)\.|^producer\.requestFailed$|^frame\.exchanged$/;

type SteppedLab = Pick<ObservedLab, 'bus' | 'cluster' | 'history' | 'processes'> & {
  readonly faults: FaultInjector;
};

/**
 * Holds the messages of one producer's writes until the user delivers them, with those of the other instances of its transactional ID
 * and their markers. The clock of a lab producer stands still while it waits for the user, so none of its timeouts expire.
 */
export class Stepper {
  readonly #lab: SteppedLab;
  /** The hooks and the subscription, which exist only while it is on. */
  #scope: Scope | undefined;
  /** The position at which the target was chosen, and the other producers that have sent since. */
  #chosenSeq = 0;
  readonly #bystanders = new BoundedMap<string, true>(2 * EXTERNAL_CLIENTS_MAX);
  /** Whether the user chose the target's card. */
  #isPinned = false;
  #isExclusive = false;

  constructor(lab: SteppedLab) {
    this.#lab = lab;
  }

  /** Whether stepping is limited to one producer, and never switches to another producer. */
  get isExclusive(): boolean {
    return this.#isExclusive;
  }

  /**
   * Starts stepping, or turns to another producer. Messages that already wait stay.
   * @param process Unless this is a producer or a processor of which an instance remains, the next one that sends is stepped.
   * @param options See `faults.startStepping`.
   * @throws {LabError} On a remote cluster.
   */
  start(
    processId = '',
    { isPinned = false, isExclusive = false, isTurn = false }: InputOf<'faults.startStepping'> = {},
  ): void {
    const { bus, cluster, faults, history } = this.#lab;
    const interceptor = requireCapability(cluster, 'faults');
    if (isTurn && (this.#scope === undefined || this.#isExclusive)) return;
    if (this.#scope === undefined) {
      this.#scope = new Scope();
      this.#scope.add(
        faults.holdWhere((exchange, response) => {
          const mustWait = this.#mustWait(exchange, response);
          // With acks=0, a program can end as soon as it has written to the socket, and those requests must still arrive.
          if (mustWait && exchange.request['acks'] !== 0) exchange.readAhead?.();
          return mustWait;
        }),
      );
      this.#scope.add(
        interceptor.isolateMarkers((producerId) => hasSteppedMarkers(history, producerId, PRESENT)),
      );
      this.#scope.add(bus.subscribe(({ type }) => WAIT_EVENTS.test(type) && this.#updateClocks()));
    }
    const target = this.#findTarget(processId);
    this.#chosenSeq = history.last;
    this.#isPinned = isPinned;
    this.#isExclusive = isExclusive;
    this.#bystanders.clear();
    if (target === null || history.faults.stepping.latest?.target?.process !== target.process)
      bus.publish('fault.steppingChanged', { isOn: true, target });
  }

  /** Returns a producer or, if it has left, the latest instance of its transactional ID that has not. */
  #findTarget(wanted: string) {
    const toTarget = (processId: string) => {
      const { clientId = null, transactionalId = null } =
        findClient(this.#lab.history, processId, PRESENT) ?? {};
      return { process: processId, clientId, transactionalId };
    };
    const [selected, present] = [toTarget(wanted), this.#listProducers()];
    if (present.includes(wanted)) return selected;
    return present.map(toTarget).findLast((each) => isSameProducer(each, selected)) ?? null;
  }

  /**
   * Stops stepping, and delivers or drops the messages that wait, oldest first.
   * @param removed The clients whose messages are dropped in either case.
   */
  stop(outcome: 'released' | 'dropped', removed: readonly { readonly clientId: string }[] = []): void {
    const { bus, faults } = this.#lab;
    if (this.#scope === undefined) return;
    this.#scope.close();
    this.#scope = undefined;
    this.#isExclusive = false;
    bus.publish('fault.steppingChanged', { isOn: false, target: null });
    for (const { faultId, exchange } of faults.held)
      if (faultId === undefined)
        faults.release(
          exchange.frame,
          removed.some(({ clientId }) => clientId === exchange.clientId) ? 'dropped' : outcome,
        );
    this.#updateClocks();
  }

  /** Turns from a removed target to another instance of its ID, or, unless a message waits, to the next producer that sends. */
  forget(removed: string): void {
    const { history, processes } = this.#lab;
    if (history.faults.stepping.latest?.target?.process !== removed) return;
    const other = processes.all().findLast(({ id }) => isStepped(history, id, PRESENT));
    if (other === undefined && history.faults.held.values().length > 0) return;
    if (other === undefined && this.#isExclusive) this.stop('released');
    else this.start(other?.id, { isExclusive: this.#isExclusive });
  }

  /** Lets `request.timeout.ms` pass for the lab producer that waits for a held message. Does nothing if none does. */
  timeOut(frame: number): void {
    const { history, processes } = this.#lab;
    const hold = history.faults.held.get(frame);
    if (hold?.request.processId && canTimeOut(history, hold, PRESENT))
      processes.get(hold.request.processId).skipRequestTimeout();
  }

  /**
   * Returns true if a message of a write is a stop. These are not:
   * - a response with an error, so that a rejection is shown together with its request;
   * - a response that its sender no longer awaits;
   * - a retry that would get CONCURRENT_TRANSACTIONS again.
   */
  #mustWait({ frame }: Exchange, response: object | undefined): boolean {
    const { history } = this.#lab;
    const request = history.requests.findOpen(frame);
    if (!request?.arrival || !WRITE_APIS.includes(request.api)) return false;
    if (history.brokers.states.get(request.nodeId) === 'stopping' || !this.#selects(request)) return false;
    if (response === undefined) return !isBlocked(history, request.processId, PRESENT);
    return (
      isAwaited(history, request, PRESENT) && collectResponseErrors(response, () => undefined).length === 0
    );
  }

  /** Returns true for a request of the stepped producers. Its sender can become the target. */
  #selects({ api, processId, clientId, arrival }: Request): boolean {
    const { bus, history } = this.#lab;
    const { producerId = -1, transactionalId = null } = arrival ?? {};
    if (processId === null || api === 'WriteTxnMarkers')
      return (
        processId === null && api === 'WriteTxnMarkers' && hasSteppedMarkers(history, producerId, PRESENT)
      );
    const sender = { process: processId, clientId, transactionalId };
    const target = history.faults.stepping.latest?.target;
    // A lab producer can be restarted with other settings, and kafkajs first requests a PID without its transactional ID.
    const isOwn =
      target?.process === processId && (transactionalId !== null || !isExternalProcess(processId));
    if (isInScope(history, sender, PRESENT)) return true;
    const isNext = isOwn || (!this.#isExclusive && (!target || this.#succeedsTarget(processId, clientId)));
    if (isNext && !isOwn) {
      this.#isPinned = false;
      // Otherwise two programs that started after the switch was pressed would take turns.
      if (isExternalProcess(processId)) this.#chosenSeq = history.last;
    }
    if (isNext) bus.publish('fault.steppingChanged', { isOn: true, target: sender });
    else this.#bystanders.set(processId, true);
    return isNext;
  }

  /**
   * Returns true if stepping turns to a sender by itself, while no message waits: from a producer that has left, because the next run
   * of a program can have another ID, or to a program that the user has started since, unless the target is a pinned external producer.
   * The next run of a program with the same client.id does not wait for the messages that its predecessor left.
   */
  #succeedsTarget(processId: string, clientId: string | null): boolean {
    const { history } = this.#lab;
    if (this.#bystanders.has(processId)) return false;
    const stepped = this.#listProducers().filter((id) => isStepped(history, id, PRESENT));
    const { clientId: targetId, transactionalId } = history.faults.stepping.latest?.target ?? {};
    const isNextRun = stepped.length === 0 && transactionalId === null && targetId === clientId;
    if (!isNextRun && hasWaitingStep(history, PRESENT)) return false;
    const isNewProgram =
      isExternalProcess(processId) && !history.externalClients.find(processId, this.#chosenSeq);
    return isNewProgram ? !(this.#isPinned && stepped.some(isExternalProcess)) : stepped.length === 0;
  }

  /** Returns the process IDs of the lab's producers and processors, and of the external ones that are connected. */
  #listProducers(): readonly string[] {
    const { history } = this.#lab;
    return [
      ...history.processes.list(PRESENT),
      ...history.externalClients.list().filter(({ isConnected }) => isConnected),
    ]
      .map(({ id }) => id)
      .filter((id) => (findClient(history, id, PRESENT)?.role ?? 'consumer') !== 'consumer');
  }

  #updateClocks(): void {
    const { history, processes } = this.#lab;
    const awaited = history.faults.held
      .values()
      .flatMap(({ request, fault }) => (fault.isStep && isAwaited(history, request, PRESENT) ? request : []));
    for (const process of processes.all())
      process.setWaiting(
        awaited.some((request) => request.processId === process.id) ||
          isBlocked(history, process.id, PRESENT),
      );
  }
}
