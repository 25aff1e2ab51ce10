import { expect } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { CallName, InputOf, LabHandlers } from '#core/lab-api/contract.ts';
import type { BrokerCount, ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { ProtocolView, WaitingMessage } from '#core/lab-api/views/protocol-views.ts';
import { DEFAULT_SETTINGS } from '../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { formatCaption } from '../../../renderer/features/story/format-caption.ts';
import { createTranslator } from '../../../renderer/i18n/messages.svelte.ts';
import { sendRecords } from './send-records.ts';
import { SimLab } from './sim-lab.ts';

/** The simulated time between two clicks, which exceeds a client's retry backoff. */
const CLICK_INTERVAL_MS = 400;
/** Exceeds `reconnect.backoff.max.ms`. */
const RECONNECT_MS = 1_500;
const DELIVERIES_MAX = 40;
/** The keys of partitions 0 and 1 of two. */
const KEYS = ['dave', 'alice'];
const [en, ko] = [createTranslator(() => 'en'), createTranslator(() => 'ko')];

interface StepLabOptions extends Partial<ProducerSettings> {
  readonly version?: 1 | 2;
  readonly brokers?: BrokerCount;
  readonly partitions?: number;
}

/** Names a message, such as `A EndTxn request` or `WriteTxnMarkers response`. */
function toName({ from, api, phase }: WaitingMessage): string {
  return [...(from.startsWith('client:') ? [from.slice('client:'.length)] : []), api, phase].join(' ');
}

/** A sandbox on simulated time in which producer A is stepped, through the calls that the window makes. */
export class StepLab {
  readonly sim: SimLab;
  readonly calls: LabHandlers;

  static async start({
    version = 2,
    brokers = 1,
    partitions = 2,
    ...settings
  }: StepLabOptions = {}): Promise<StepLab> {
    const lab = new StepLab(await SimLab.start(brokers));
    await lab.press('lab.setTransactionVersion', { transactionVersion: version });
    await lab.sim.settle(lab.sim.lab.createTopic(DEFAULT_SETTINGS.topic, partitions));
    await lab.press('producers.start', { ...DEFAULT_SETTINGS, transactionalId: 'shop', ...settings });
    await lab.press('faults.startStepping', { process: 'A' });
    return lab;
  }

  constructor(sim: SimLab) {
    this.sim = sim;
    this.calls = createLabHandlers(sim.lab);
  }

  /** Makes a call and lets its effects happen. A commit or an abort is not awaited, and may fail. */
  async press<Name extends CallName>(name: Name, input: InputOf<Name>): Promise<void> {
    const result = Promise.resolve(this.calls[name](input as never));
    if (name === 'producers.commit' || name === 'producers.abort') result.catch(() => undefined);
    else await this.sim.settle(result);
    await this.think(CLICK_INTERVAL_MS);
  }

  /** Kills the brokers and starts them again. */
  async crash(): Promise<void> {
    for (const call of ['broker.crash', 'broker.start'] as const) await this.press(call, null);
    await this.think(RECONNECT_MS);
  }

  think(durationMs: number): Promise<void> {
    return this.sim.settle(sleep(this.sim.lab.clock, durationMs));
  }

  async send(partition = 0, processId = 'A'): Promise<void> {
    const template = { key: KEYS[partition] ?? null, value: `p-${partition + 1}`, headers: [] };
    await this.sim.settle(sendRecords(this.calls, { process: processId, count: 1, template }));
    await this.think(CLICK_INTERVAL_MS);
  }

  async readProtocol(at?: number): Promise<ProtocolView> {
    return requireNonNull((await this.calls['diagrams.system']({ at }))?.protocol, 'the protocol view');
  }

  async listWaiting(at?: number): Promise<readonly string[]> {
    return (await this.readProtocol(at)).waiting.map(toName);
  }

  /** Acts on the waiting message at an index, by default the oldest. */
  async act(action: 'deliver' | 'lose' | 'timeOut', index = 0): Promise<void> {
    const { frame, phase } = requireNonNull((await this.readProtocol()).waiting[index], 'a waiting message');
    if (action === 'timeOut') await this.press('faults.timeOut', { frame });
    else
      await this.press('faults.release', {
        frame,
        phase,
        outcome: action === 'lose' ? 'dropped' : 'released',
      });
  }

  /** Delivers messages, oldest first, until none is left but the first with this name. */
  async deliverAll(except?: string): Promise<void> {
    for (let count = 0; count < DELIVERIES_MAX; count++) {
      const names = await this.listWaiting();
      const index = names[0] === except ? 1 : 0;
      if (index >= names.length) return;
      await this.act('deliver', index);
    }
    expect.unreachable('The messages never end');
  }

  /** Returns the live text, or that at a position. Checks that it is complete in both languages. */
  async read(at?: number): Promise<{ readonly headline: string; readonly body: string }> {
    const { moment, condition } = await this.calls['story.headline']({ at, isLive: at === undefined });
    const narration = { kind: 'moment', ...requireNonNull(moment, 'a moment'), condition } as const;
    for (const text of [en, ko])
      expect(Object.values(formatCaption(narration, text)).join(' ')).not.toMatch(/[{}⟦⟪?]|NaN|unknown/);
    return formatCaption(narration, en);
  }

  /** Returns each partition's batches, such as `p-1 e0, ABORT e1`, and the values that a read_committed consumer gets. */
  async readLogs(at?: number) {
    const lanes = (
      await this.sim.settle(
        Promise.resolve(this.calls['lanes.list']({ at, topics: [DEFAULT_SETTINGS.topic], recordsMax: 50 })),
      )
    ).value;
    return {
      logs: lanes.map(({ batches }) =>
        batches
          .map(
            ({ verdict, records, producerEpoch }) =>
              `${/^marker-(.+)/.exec(verdict)?.[1]?.toUpperCase() ?? records[0]?.value} e${producerEpoch}`,
          )
          .join(', '),
      ),
      reads: lanes.flatMap(({ batches, lastStableOffset }) =>
        batches
          .filter(({ verdict, baseOffset }) => verdict === 'committed' && baseOffset < lastStableOffset)
          .map(({ records }) => records[0]?.value),
      ),
    };
  }
}
