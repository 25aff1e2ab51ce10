import { sleep } from '#core/base/clock.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { DemoRole } from '#core/lab-api/views/demo-views.ts';
import type { ClusterTransaction } from '../cluster/cluster-transaction.ts';
import type { LabProcess } from '../producers/lab-process.ts';
import type { Run } from '../runs/runner.ts';
import type { DemoObservation, ObservedTransaction } from './observation.ts';

/** The number of offsets read from the end of the demo's partition, which is far more than a run writes. */
const OFFSETS_MAX = 1_000;
const RETRY_MS = 200;

interface DemoPollerOptions {
  readonly run: Run;
  readonly topic: string;
  readonly transactionalId: string;
  /** The run's producers. `DemoRun` appends to this array when it starts another. */
  readonly producers: readonly { readonly role: DemoRole; readonly process: LabProcess }[];
}

/**
 * Observes the demo's transactions on a cluster without broker events, by reading partition 0 and the coordinator's state. These and
 * the producers' reports arrive at different times, so the observation is marked as stale until all three agree.
 */
export class DemoPoller {
  readonly #options: DemoPollerOptions;
  #batches: readonly BatchView[] = [];
  #readEndOffset = 0;
  #acknowledgedOffset = -1;
  #endTxnVersion: number | undefined;
  #isPolling = false;
  #isStopped = false;

  /** Polls until the run stops. */
  constructor(options: DemoPollerOptions) {
    const { run } = options;
    this.#options = options;
    run.onStop(run.lab.bus.subscribe((event) => this.#onEvent(event)));
    run.onStop(() => {
      this.#isStopped = true;
    });
  }

  /** Returns the fields of the observation that `DemoRecorder` can only fill from broker events. */
  observe(): Pick<DemoObservation, 'transactions' | 'isIdTaken' | 'isStale'> {
    const { run, transactionalId, producers } = this.#options;
    const coordinator = run.lab.cluster.metadata.transaction(transactionalId);
    const heldEpoch = Math.max(
      -1,
      ...producers.map(({ process }) => process.reportedState?.producerEpoch ?? -1),
    );
    const isBehind =
      heldEpoch > (coordinator?.producerEpoch ?? -1) || (coordinator !== undefined && this.#isLogStale());
    if (coordinator === undefined) return { transactions: [], isIdTaken: false, isStale: isBehind };
    const transactions = this.#listTransactions(coordinator);
    const { state, producerId, producerEpoch: epoch } = coordinator;
    const owner = this.#findProducer(producerId, epoch);
    const last = transactions.at(-1);
    const isOpenInLog = last?.status === 'open';
    if (state === 'Ongoing') {
      if (!isOpenInLog && owner !== undefined)
        transactions.push({ writer: owner.role, epoch, status: 'open' });
      const hasEnded = owner?.process.reportedState?.state === 'READY';
      return { transactions, isIdTaken: owner === undefined, isStale: isBehind || hasEnded };
    }
    const isPrepared = state.startsWith('Prepare');
    if (isPrepared && last !== undefined) transactions.splice(-1, 1, { ...last, status: 'completing' });
    return { transactions, isIdTaken: false, isStale: isBehind || (isOpenInLog && !isPrepared) };
  }

  #listTransactions({ transactionalId, producerId }: ClusterTransaction): ObservedTransaction[] {
    const epochs = this.#options.run.lab.history.epochs.list(transactionalId);
    const transactions: ObservedTransaction[] = [];
    for (const batch of this.#batches.filter((candidate) => candidate.producerId === producerId)) {
      const { baseOffset, lastOffset, producerEpoch: epoch, marker } = batch;
      const open = transactions.at(-1)?.status === 'open' ? transactions.pop() : undefined;
      const writer = this.#findProducer(producerId, epoch)?.role;
      if (marker === null && writer !== undefined) {
        transactions.push({ writer, epoch, status: 'open', firstOffset: baseOffset, ...open, lastOffset });
      } else if (marker !== null && open !== undefined) {
        // A marker without open records is skipped: a new coordinator repeats the markers of its predecessor.
        transactions.push({
          ...open,
          status: marker.type === 'COMMIT' ? 'committed' : 'aborted',
          marker: { offset: baseOffset, epoch },
          endCause: epochs.find((entry) => entry.epoch === epoch)?.cause,
          endTxnVersion: this.#endTxnVersion,
        });
      }
    }
    return transactions;
  }

  #findProducer(producerId: number, epoch: number) {
    const id = this.#options.run.lab.history.producerIds.findOwner(producerId, epoch);
    return this.#options.producers.find(({ process }) => process.id === id);
  }

  #findLog() {
    return this.#options.run.lab.cluster.metadata.partition({ topic: this.#options.topic, partition: 0 });
  }

  #isLogStale(): boolean {
    const log = this.#findLog();
    if (log === undefined) return false;
    if (this.#readEndOffset < Math.max(log.highWatermark, this.#acknowledgedOffset + 1)) return true;
    // The LSO is requested separately, and may still point to a transaction whose marker has been read.
    const unstable = this.#batches.filter(({ baseOffset }) => baseOffset >= log.lastStableOffset);
    return unstable.some(
      ({ marker, producerId }) => marker !== null && producerId === unstable[0]?.producerId,
    );
  }

  #onEvent({ type, data }: AnyEvent): void {
    if (type === 'producer.batchCompleted' && data.topic === this.#options.topic && data.partition === 0)
      this.#acknowledgedOffset = Math.max(this.#acknowledgedOffset, data.baseOffset);
    if (type === 'process.responseReceived' && data.api === 'EndTxn') {
      if (this.#options.producers.some(({ process }) => process.id === data.process))
        this.#endTxnVersion = data.version;
    }
    if (type === 'cluster.refreshed' || type === 'demo.changed') void this.#catchUp();
  }

  async #catchUp(): Promise<void> {
    if (this.#isPolling) return;
    this.#isPolling = true;
    const { clock, bus } = this.#options.run.lab;
    while (!this.#isStopped && this.#findLog() !== undefined && this.observe().isStale) {
      // Ignore read errors, which the cluster reports separately. The demo shows "waiting" until a read succeeds.
      await this.#read().catch(() => undefined);
      if (this.observe().isStale) await sleep(clock, RETRY_MS);
      else bus.publish('demo.changed', {});
    }
    this.#isPolling = false;
  }

  async #read(): Promise<void> {
    const { cluster, lanes } = this.#options.run.lab;
    await cluster.refresh?.();
    const log = this.#findLog();
    if (log === undefined) return;
    this.#batches = (await lanes.read(log, OFFSETS_MAX)).batches;
    this.#readEndOffset = (this.#batches.at(-1)?.lastOffset ?? log.logStartOffset - 1) + 1;
  }
}
