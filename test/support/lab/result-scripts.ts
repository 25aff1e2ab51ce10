/** Experiments whose results tell different stories. They need only the lab API, so they run on simulated time and with real processes. */
import assert from 'node:assert/strict';
import type { RerunOptions } from '#core/lab-api/experiment/experiment-contract.ts';
import type { ProcessView, ProducerSettings, RecordTemplate } from '#core/lab-api/views/lab-views.ts';
import { DEFAULT_SETTINGS } from '../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { GUARANTEES } from '../../../renderer/features/sandbox/producer/producer-form.ts';
import type { LabAccess } from './lab-user.ts';

export const RESULT_TOPIC = 'shop.orders';
const NOTE = 'Leave the parcel with the neighbour if nobody opens the door. '.repeat(2);
/** Orders of about 300 bytes that differ only in the middle. */
export const ORDER_PATTERN: RecordTemplate = {
  key: 'ORD-{n}',
  value: `{"note":"${NOTE}","order":"{n}","footer":"${NOTE}"}`,
  headers: [],
};
/** A consumer that commits only when it is told to. */
export const READER = {
  topic: RESULT_TOPIC,
  groupId: 'billing',
  isolation: 'read_committed',
  commitMode: 'manual',
  output: null,
} as const;
/** The changes that make `fenceZombie` and `loseAck` end differently. */
export const CHANGES = {
  otherId: [{ process: 'B', key: 'transactional.id', value: 'order-svc-b' }],
  idempotence: [{ process: 'A', key: 'enable.idempotence', value: 'true' }],
} satisfies Record<string, RerunOptions['settings']>;

/** Performs each script through a lab's calls. */
export class ResultScripts {
  readonly #lab: Pick<LabAccess, 'call' | 'waitFor'>;

  constructor(lab: Pick<LabAccess, 'call' | 'waitFor'>) {
    this.#lab = lab;
  }

  /** Starts a producer, which sends `recordsPerTransaction` records with each Send. */
  async start(settings: Partial<ProducerSettings> = {}): Promise<string> {
    const { id } = await this.#lab.call('producers.start', {
      ...DEFAULT_SETTINGS,
      topic: RESULT_TOPIC,
      transactionTimeoutMs: 600_000,
      recordsPerTransaction: 2,
      template: ORDER_PATTERN,
      ...settings,
    });
    await this.#waitUntilIdle(id);
    return id;
  }

  /** Presses buttons of a client. Each waits until the client has nothing left to send. A call that fails is part of the story. */
  async press(process: string, ...buttons: readonly ('send' | 'commit' | 'abort')[]): Promise<void> {
    for (const button of buttons) {
      await this.#lab.call(`producers.${button}`, { process }).catch(() => undefined);
      await this.#waitUntilIdle(process);
    }
  }

  /** Starts a second instance and returns its process ID. */
  async replace(process: string): Promise<string> {
    const { id } = await this.#lab.call('producers.startSecondInstance', { process });
    await this.#waitUntilIdle(id);
    return id;
  }

  /** A commits and is paused in its second transaction. B sends that again, and A then tries to go on. */
  async fenceZombie(
    settings: Partial<ProducerSettings> = {},
    last: 'commit' | 'send' = 'commit',
  ): Promise<void> {
    const zombie = await this.start({ transactionalId: 'order-svc', ...settings });
    await this.press(zombie, 'send', 'commit', 'send');
    await this.#lab.call('producers.pause', { process: zombie });
    await this.press(await this.replace(zombie), 'send', 'commit');
    await this.#lab.call('producers.resume', { process: zombie });
    await this.press(zombie, last);
  }

  /** A producer without idempotence loses the ACK of its second Send. */
  async loseAck(settings: Partial<ProducerSettings> = {}): Promise<void> {
    const config = { ...DEFAULT_SETTINGS.config, ...GUARANTEES.atLeastOnce };
    const process = await this.start({ transactionalId: null, config, ...settings });
    await this.press(process, 'send');
    await this.#lab.call('faults.add', {
      match: { api: 'Produce' },
      action: { kind: 'loseResponse' },
      process,
    });
    await this.press(process, 'send');
  }

  /** A aborts one transaction and commits the next, while the consumer B reads them. */
  async abortBesideConsumer(): Promise<void> {
    const producer = await this.start({ transactionalId: 'order-svc' });
    const { id } = await this.#lab.call('consumers.start', READER);
    const waitFor = (matches: (view: ProcessView['consumption']) => unknown) =>
      this.#lab.waitFor(async () => {
        const { value } = await this.#lab.call('producers.list', {});
        assert(matches(value.find((each) => each.id === id)?.consumption));
      });
    await waitFor((consumption) => consumption?.hasJoined);
    await this.press(producer, 'send', 'abort', 'send', 'commit');
    await waitFor((consumption) => consumption?.receivedCount === 2);
  }

  /** Under transaction version 1, an EndTxn request arrives after its retry, and commits the next transaction. */
  async delayEndTxn(): Promise<void> {
    await this.#lab.call('lab.setTransactionVersion', { transactionVersion: 1 });
    const process = await this.start({ transactionalId: 'order-svc' });
    await this.press(process, 'send');
    await this.#lab.call('faults.add', { match: { api: 'EndTxn' }, action: { kind: 'hold' }, process });
    const committing = this.#lab.call('producers.commit', { process });
    let frame = 0;
    await this.#lab.waitFor(async () => {
      frame = (await this.#lab.call('faults.list', {})).value.held[0]?.frame ?? 0;
      assert(frame > 0);
    });
    await this.#lab.call('faults.timeOut', { frame });
    await committing;
    await this.press(process, 'send');
    await this.#lab.call('faults.release', { frame, outcome: 'released' });
    await this.#lab.waitFor(async () => {
      const { value: lanes } = await this.#lab.call('lanes.list', { topics: [RESULT_TOPIC], recordsMax: 1 });
      assert(lanes.every(({ lastStableOffset, logEndOffset }) => lastStableOffset === logEndOffset));
    });
  }

  #waitUntilIdle(process: string): Promise<void> {
    return this.#lab.waitFor(async () => {
      const view = (await this.#lab.call('producers.list', {})).value.find(({ id }) => id === process);
      assert(view && view.state !== 'starting' && view.pendingRecords === 0);
    });
  }
}
