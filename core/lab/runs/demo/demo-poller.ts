import { sleep } from '#core/base/clock.ts';
import { PRESENT } from '#core/history/timeline.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { ClusterTransaction } from '#core/lab-api/cluster-transaction.ts';
import type { Run } from '../runner.ts';
import { type DemoScope, findEndTxnVersion } from './demo-history.ts';
import type { DemoObservation, ObservedTransaction } from './observation.ts';

/** The number of offsets read from the end of the demo's partition, which is far more than a run writes. */
const OFFSETS_MAX = 1_000;
const RETRY_MS = 200;

/**
 * Observes the demo's transactions on a cluster without broker events, by reading partition 0 and the coordinator's state. These and
 * the producers' reports arrive at different times, so the observation is marked as stale until all three agree.
 */
export class DemoPoller {
  readonly #lab: Run['lab'];
  readonly #scope: DemoScope;
  #batches: readonly BatchView[] = [];
  #readEndOffset = 0;
  #isPolling = false;
  #isStopped = false;

  /** Polls until the run stops. */
  constructor(run: Run, scope: DemoScope) {
    this.#lab = run.lab;
    this.#scope = scope;
    run.onStop(
      run.lab.bus.subscribe(({ type }) => {
        if (type === 'cluster.refreshed' || type === 'demo.changed') void this.#catchUp();
      }),
    );
    run.onStop(() => {
      this.#isStopped = true;
    });
  }

  /** Returns the fields of the observation that the history has only with broker events. */
  observe(): Pick<DemoObservation, 'transactions' | 'isIdTaken' | 'isStale'> {
    const coordinator = this.#lab.cluster.metadata.transaction(this.#scope.transactionalId);
    const producers = this.#lab.processes.all().filter(({ id }) => this.#scope.roles.has(id));
    const heldEpoch = Math.max(
      -1,
      ...producers.map(({ reportedState }) => reportedState?.producerEpoch ?? -1),
    );
    const isBehind =
      heldEpoch > (coordinator?.producerEpoch ?? -1) || (coordinator !== undefined && this.#isLogStale());
    if (coordinator === undefined) return { transactions: [], isIdTaken: false, isStale: isBehind };
    const transactions = this.#listTransactions(coordinator);
    const { state, producerId, producerEpoch: epoch } = coordinator;
    const ownerId = this.#lab.history.producerIds.findOwner(producerId, epoch);
    const writer = this.#scope.roles.get(ownerId);
    const last = transactions.at(-1);
    const isOpenInLog = last?.status === 'open';
    if (state === 'Ongoing') {
      if (!isOpenInLog && writer !== undefined) transactions.push({ writer, epoch, status: 'open' });
      const hasEnded = producers.find(({ id }) => id === ownerId)?.reportedState?.state === 'READY';
      return { transactions, isIdTaken: writer === undefined, isStale: isBehind || hasEnded };
    }
    const isPrepared = state.startsWith('Prepare');
    if (isPrepared && last !== undefined) transactions.splice(-1, 1, { ...last, status: 'completing' });
    return { transactions, isIdTaken: false, isStale: isBehind || (isOpenInLog && !isPrepared) };
  }

  #listTransactions({ transactionalId, producerId }: ClusterTransaction): ObservedTransaction[] {
    const { history } = this.#lab;
    const epochs = history.epochs.list(transactionalId);
    const transactions: ObservedTransaction[] = [];
    for (const batch of this.#batches.filter((candidate) => candidate.producerId === producerId)) {
      const { baseOffset, lastOffset, producerEpoch: epoch, marker } = batch;
      const open = transactions.at(-1)?.status === 'open' ? transactions.pop() : undefined;
      const writer = this.#scope.roles.get(history.producerIds.findOwner(producerId, epoch));
      if (marker === null && writer !== undefined) {
        transactions.push({ writer, epoch, status: 'open', firstOffset: baseOffset, ...open, lastOffset });
      } else if (marker !== null && open !== undefined) {
        // A marker without open records is skipped: a new coordinator repeats the markers of its predecessor.
        transactions.push({
          ...open,
          status: marker.type === 'COMMIT' ? 'committed' : 'aborted',
          marker: { offset: baseOffset, epoch },
          endCause: epochs.find((entry) => entry.epoch === epoch)?.cause,
          endTxnVersion: findEndTxnVersion(history, this.#scope, PRESENT),
        });
      }
    }
    return transactions;
  }

  #findLog() {
    return this.#lab.cluster.metadata.partition({ topic: this.#scope.topic, partition: 0 });
  }

  #isLogStale(): boolean {
    const log = this.#findLog();
    if (log === undefined) return false;
    if (this.#readEndOffset < Math.max(log.highWatermark, this.#findAcknowledgedOffset() + 1)) return true;
    // The LSO is requested separately, and may still point to a transaction whose marker has been read.
    const unstable = this.#batches.filter(({ baseOffset }) => baseOffset >= log.lastStableOffset);
    return unstable.some(
      ({ marker, producerId }) => marker !== null && producerId === unstable[0]?.producerId,
    );
  }

  /** Returns the highest base offset in partition 0 that the run's producers have received, or −1. */
  #findAcknowledgedOffset(): number {
    return this.#lab.history.accumulators
      .list()
      .flatMap(({ instance, batches }) => (this.#scope.roles.has(instance.processId) ? batches : []))
      .filter(({ partition }) => partition === 0)
      .reduce((highest, { progress }) => Math.max(highest, progress.latest?.baseOffset ?? -1), -1);
  }

  async #catchUp(): Promise<void> {
    if (this.#isPolling) return;
    this.#isPolling = true;
    const { clock, bus } = this.#lab;
    while (!this.#isStopped && this.#findLog() !== undefined && this.observe().isStale) {
      // Ignore read errors, which the cluster reports separately. The demo shows "waiting" until a read succeeds.
      await this.#read().catch(() => undefined);
      if (this.observe().isStale) await sleep(clock, RETRY_MS);
      else bus.publish('demo.changed', {});
    }
    this.#isPolling = false;
  }

  async #read(): Promise<void> {
    const { cluster, lanes } = this.#lab;
    await cluster.refresh?.();
    const log = this.#findLog();
    if (log === undefined) return;
    this.#batches = (await lanes.read(log, OFFSETS_MAX)).batches;
    this.#readEndOffset = (this.#batches.at(-1)?.lastOffset ?? log.logStartOffset - 1) + 1;
  }
}
