import { sleep } from '#core/base/clock.ts';
import { ClientConnection } from '#core/protocol/client-connection.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { type BatchInit, buildBatch } from '#core/protocol/records/batch-builder.ts';
import type { ReplayLab } from './replay-lab.ts';

/** The fields of a batch and its request. A batch has a PID only if it has a `sequence`. */
export type SendOptions = Pick<BatchInit, 'codec'> & {
  readonly losesAck?: boolean;
  readonly losesRequest?: boolean;
  readonly sequence?: number;
  readonly producerId?: number;
  readonly producerEpoch?: number;
  readonly timestamp?: number;
  /** Reuses the previous batch's timestamp, so that equal records have equal bytes, as in a retry of the Java client. */
  readonly keepsTimestamp?: boolean;
  readonly header?: string;
  readonly acks?: number;
  readonly partition?: number;
  /** A second batch in the same request. */
  readonly alsoToPartition2?: readonly string[];
};

/** An external producer that sends exactly the batches that a test names, and never retries by itself. */
export class ScriptedProducer {
  readonly #driver: ReplayLab;
  readonly #topic: string;
  readonly #clientId: string;
  #connection: ClientConnection | undefined;
  #sentCount = 0;
  #timestamp = 0;

  constructor(driver: ReplayLab, topic: string, clientId = 'app') {
    this.#topic = topic;
    this.#driver = driver;
    this.#clientId = clientId;
  }

  /** Sends one batch with new timestamps, as KafkaJS does, and waits for its response or for the connection to close. */
  async send(values: readonly string[], options: SendOptions = {}): Promise<void> {
    const { sim, calls } = this.#driver;
    if (options.losesAck || options.losesRequest)
      await calls['faults.add']({
        match: { api: 'Produce' },
        action: { kind: options.losesAck ? 'loseResponse' : 'loseRequest' },
        when: { kind: 'once' },
      });
    await sim.settle(this.start(values, options));
  }

  /** Like `send`, but does not advance time. */
  async start(values: readonly string[], options: SendOptions = {}): Promise<void> {
    const {
      codec,
      sequence,
      producerId = 7,
      producerEpoch = 0,
      header,
      acks = -1,
      partition: index = 0,
    } = options;
    if (!options.keepsTimestamp) this.#timestamp = this.#driver.sim.lab.clock.nowMs() + ++this.#sentCount;
    const timestamp = options.timestamp ?? this.#timestamp;
    const headers = header === undefined ? [] : [{ key: 'id', value: Buffer.from(header) }];
    const build = (batch: readonly string[]) =>
      buildBatch({
        codec,
        records: batch.map((value) => ({ key: null, value: Buffer.from(value), headers, timestamp })),
        producerState:
          sequence === undefined
            ? undefined
            : { producerId, producerEpoch, baseSequence: sequence, isTransactional: false },
      });
    const partitionData = [{ index, records: build(values) }];
    if (options.alsoToPartition2) partitionData.push({ index: 2, records: build(options.alsoToPartition2) });
    const topicData = [{ name: this.#topic, partitionData }];
    const body = { transactionalId: null, acks, timeoutMs: 30_000, topicData };
    this.#connection ??= await this.#connect();
    await this.#connection
      .send({ api: Produce, version: 9, body, timeoutMs: 30_000, expectsResponse: acks !== 0 })
      .catch(() => (this.#connection = undefined));
  }

  /** Closes the connection, as a program does when it ends or stops waiting. */
  async disconnect(): Promise<void> {
    this.#connection?.close('NETWORK_EXCEPTION');
    this.#connection = undefined;
    const { sim } = this.#driver;
    await sim.settle(sleep(sim.lab.clock, 50));
  }

  async reconnect(): Promise<void> {
    const { sim, calls } = this.#driver;
    await calls['faults.add']({
      match: { api: 'Produce' },
      action: { kind: 'disconnect' },
      when: { kind: 'once' },
    });
    await sim.settle(this.start(['dropped']));
  }

  async #connect(): Promise<ClientConnection> {
    const { platform, cluster } = this.#driver.sim.lab;
    const leader = cluster.metadata.partition({ topic: this.#topic, partition: 0 })?.leader;
    const { port = cluster.port } = cluster.control?.brokers().find(({ nodeId }) => nodeId === leader) ?? {};
    let correlationId = 0;
    const context = {
      clock: platform.clock,
      clientId: this.#clientId,
      observer: {},
      nextCorrelationId: () => ++correlationId,
      topicName: () => undefined,
    };
    const socket = await platform.network.connect('127.0.0.1', port);
    return new ClientConnection(context, socket, { id: -1, host: '127.0.0.1', port }, () => undefined);
  }
}
