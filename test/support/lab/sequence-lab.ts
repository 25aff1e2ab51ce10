import { sleep } from '#core/base/clock.ts';
import type { LabEvent } from '#core/events/event-bus.ts';
import type { EventType } from '#core/events/events.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import type { InputOf, LabHandlers } from '#core/lab-api/contract.ts';
import type { BrokerCount, ProducerSettings, TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import type { SequenceView } from '#core/lab-api/views/sequence-views.ts';
import { createProducerSettings } from './running-lab.ts';
import { SimLab } from './sim-lab.ts';

const TOPIC = 'payments';
/** Longer than the default `linger.ms`. */
const PIPELINE_INTERVAL_MS = 20;
const TEMPLATE = { key: null, value: 'item-{n}', headers: [{ key: 'n', value: '{n}' }] };

/** Drives producers and faults on simulated time, and reads their sequence diagrams. */
export class SequenceLab {
  readonly sim: SimLab;
  readonly calls: LabHandlers;

  static async start(
    transactionVersion: TransactionVersion = 2,
    partitions = 1,
    brokerCount: BrokerCount = 1,
  ): Promise<SequenceLab> {
    const sim = await SimLab.start(brokerCount);
    sim.lab.cluster.control?.setTransactionVersion(transactionVersion);
    await sim.settle(sim.lab.createTopic(TOPIC, partitions));
    return new SequenceLab(sim);
  }

  private constructor(sim: SimLab) {
    this.sim = sim;
    this.calls = createLabHandlers(sim.lab);
  }

  async startProducer({
    topic = TOPIC,
    transactionalId = null,
    config,
  }: Partial<ProducerSettings>): Promise<LabProcess> {
    const settings = createProducerSettings({
      topic,
      transactionalId,
      config: { 'request.timeout.ms': '300', ...config },
    });
    const { process, ready } = await this.sim.settle(
      this.sim.lab.processes.start(settings, { workspace: 'sandbox' }),
    );
    await this.sim.settle(ready);
    return process;
  }

  async addFault(api: string, action: InputOf<'faults.add'>['action']): Promise<void> {
    await this.calls['faults.add']({ match: { api }, action, when: { kind: 'once' } });
  }

  /** Resolves at the next event of a type. Does not advance time. */
  waitForEvent<T extends EventType>(wanted: T): Promise<LabEvent<T>> {
    return new Promise((resolve) =>
      this.sim.lab.bus.subscribe((event: LabEvent) => event.type === wanted && resolve(event as LabEvent<T>)),
    );
  }

  run(process: LabProcess, kind: 'begin' | 'commit' | 'abort'): Promise<unknown> {
    return this.sim.settle(process.command({ kind }));
  }

  send(process: LabProcess, ...values: readonly string[]): Promise<unknown> {
    const records = values.map((value) => ({ partition: null, key: value, value }));
    return this.sim.settle(process.command({ kind: 'send', count: records.length, records }));
  }

  /** Sends records in one request each, without waiting for the previous response, and then waits for all responses. */
  async sendPipelined(process: LabProcess, count: number): Promise<void> {
    for (let sent = 0; sent < count; sent++) {
      await this.sim.settle(process.command({ kind: 'sendAsync', count: 1, template: TEMPLATE }));
      await this.sim.settle(sleep(this.sim.lab.clock, PIPELINE_INTERVAL_MS));
    }
    await this.sim.settle(process.command({ kind: 'flush' }));
  }

  async view(
    { clientId }: Pick<LabProcess, 'clientId'>,
    query?: Partial<InputOf<'diagrams.sequence'>>,
  ): Promise<SequenceView> {
    return this.calls['diagrams.sequence']({
      clientIds: [clientId],
      topics: [],
      ...query,
    });
  }

  /** Returns the name and values of the live headline, and the name of its condition. */
  async readHeadline(at?: number) {
    const { moment, condition } = await this.calls['story.headline']({ at, isLive: true });
    return { ...moment?.values, name: moment?.name, condition: condition?.name };
  }

  /** Returns the name and values of a client's latest moment. */
  async readLatest({ id: processId }: Pick<LabProcess, 'id'>) {
    const { name, values } =
      (await this.calls['story.moments']({ sinceSeq: 0, process: processId })).value.at(-1) ?? {};
    return { ...values, name };
  }

  /** Returns the duplicates that the first partition's lane marks. */
  async readLaneDuplicates() {
    const lanes = this.calls['lanes.list']({ topics: [TOPIC], recordsMax: 20 });
    return (await this.sim.settle(Promise.resolve(lanes))).value[0]?.duplicates;
  }

  /** Returns the kinds of the items and any unusual deliveries, such as `request appended response:lost`. */
  async outline(process: LabProcess): Promise<string> {
    const { items } = await this.view(process);
    return items
      .map((item) =>
        'delivery' in item && item.delivery !== 'delivered' ? `${item.kind}:${item.delivery}` : item.kind,
      )
      .join(' ');
  }
}
