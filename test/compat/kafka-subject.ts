import { execFileSync } from 'node:child_process';
import type { Clock } from '#core/base/clock.ts';
import { sleep } from '#core/base/clock.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { TestClient } from '../support/broker/broker-harness.ts';
import type { BrokerUnderTest } from '../support/protocol/broker-under-test.ts';

/** Maximum number of pipelined requests. */
const PIPELINE_DEPTH = 200;

/** Shell commands that stop, kill and start the broker. Each must block until it is done. */
export interface KafkaCommands {
  readonly stop: string;
  readonly kill: string;
  readonly boot: string;
}

/** Runs wire scenarios against an external broker, using real time, real sockets and shell commands for restarts. */
export class KafkaSubject implements BrokerUnderTest {
  readonly clock: Clock;
  readonly #platform = createNodePlatform();
  readonly #port: number;
  readonly #commands: KafkaCommands;
  readonly #run: string;

  constructor(port: number, commands: KafkaCommands) {
    this.#port = port;
    this.#commands = commands;
    this.clock = this.#platform.clock;
    this.#run = this.clock.nowMs().toString(36);
  }

  async connect(): Promise<TestClient> {
    return new TestClient(await this.#platform.network.connect('127.0.0.1', this.#port));
  }

  settle<T>(promise: Promise<T>): Promise<T> {
    return promise;
  }

  advance(ms: number): Promise<void> {
    return sleep(this.clock, ms);
  }

  async restart(): Promise<void> {
    execFileSync('sh', ['-c', this.#commands.stop]);
    execFileSync('sh', ['-c', this.#commands.boot]);
  }

  async crash(): Promise<void> {
    execFileSync('sh', ['-c', this.#commands.kill]);
    execFileSync('sh', ['-c', this.#commands.boot]);
  }

  name(base: string): string {
    return `${base}-${this.#run}`;
  }

  /** Sends InitProducerId until the transactional ID reaches `epoch`. */
  async forceEpoch(transactionalId: string, epoch: number): Promise<void> {
    const client = await this.connect();
    const body = { transactionalId, transactionTimeoutMs: 60_000 };
    for (let reached = -1; reached < epoch;) {
      const count = Math.min(PIPELINE_DEPTH, epoch - reached);
      for (let i = 0; i < count; i++) client.send(InitProducerId, 1, body);
      for (let i = 0; i < count; i++) {
        const { errorCode, producerEpoch } = await client.receive(InitProducerId, 1);
        if (errorCode === 0) reached = producerEpoch;
      }
    }
    client.close();
  }
}
