import type { Network } from '#core/base/network.ts';
import type { ClientObserver } from '#core/client/client-observer.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { ProcessState } from '#core/events/process-state.ts';
import type { Stamp } from '#core/history/timeline.ts';
import type { InstanceView, Program } from '#core/lab-api/views/challenge-views.ts';
import { SimProcess } from '#core/sim/sim-process.ts';
import { type Challenge, selectSettings } from './challenge.ts';
import { type GameCluster, toClientId } from './game-cluster.ts';
import { runProgram } from './run-program.ts';

/** Stands for the process label in a `transactional.id`. */
export const INSTANCE_PLACEHOLDER = '<instance>';

/** A batch that an instance sent while an earlier one was in flight. No broker event shows that moment. */
export interface PipelinedSend extends Stamp {
  /** The label of its process, such as `A`. */
  readonly process: string;
  /** The value of its first record. */
  readonly value: string;
}

/** The parts of a game that its instances share. */
interface InstanceContext {
  readonly challenge: Challenge;
  readonly program: Program;
  readonly cluster: GameCluster;
  readonly pipelinedSends: PipelinedSend[];
}

/** One run of a program in a simulated process. It publishes the events of a lab process, so that diagrams draw it as one. */
export class Instance {
  readonly #context: InstanceContext;
  readonly #process: SimProcess;
  #state: InstanceView['state'] = 'running';
  #statement: number | null = null;
  #error: string | null = null;
  #hasFatalError = false;
  #wasPaused = false;
  #hasStalled = false;

  /** Starts the program in a process with a label such as `A`. */
  constructor(process: string, context: InstanceContext) {
    this.#context = context;
    this.#process = new SimProcess(process, context.cluster.clock);
    this.#run().then(
      () => this.#exit(null),
      (error: Error) =>
        this.#exit(`${'exception' in error ? error.exception : error.name}: ${error.message}`),
    );
  }

  get view(): InstanceView {
    return {
      process: this.#process.name,
      state: this.#state,
      statement: this.#statement,
      error: this.#error,
    };
  }

  /** True if it exited with an exception that no pause explains. A zombie is expected to be fenced. */
  get hasCrashed(): boolean {
    return this.#error !== null && !this.#wasPaused;
  }

  /** True if its transaction timed out while it was running, and no pause explains that. */
  get hasStalled(): boolean {
    return this.#hasStalled;
  }

  pause(): void {
    this.#wasPaused = true;
    this.#state = 'paused';
    this.#publishState('paused');
    this.#process.pause();
  }

  resume(): void {
    this.#state = 'running';
    this.#publishState('running');
    this.#process.resume();
  }

  kill(): void {
    this.#state = 'failed';
    this.#publishState('dead', 'SIGKILL');
    this.#process.kill();
  }

  async #run(): Promise<void> {
    const { challenge, program, cluster } = this.#context;
    const clock = this.#process;
    const { name: process } = clock;
    const clientId = toClientId(process);
    const settings = selectSettings(challenge, program, 'client', 'producer');
    const transactionalId = settings['transactional.id']?.replace(INSTANCE_PLACEHOLDER, process) ?? null;
    cluster.bus.publish('process.started', { process, clientId, osPid: -1, name: process, transactionalId });
    this.#watchTimeouts(transactionalId);
    const platform = { ...cluster.platform, clock, network: attachNetwork(cluster.platform.network, clock) };
    const common = { 'bootstrap.servers': cluster.bootstrap, 'client.id': clientId };
    const producer = new KafkaProducer({
      platform,
      config: {
        ...common,
        ...settings,
        ...(transactionalId && { 'transactional.id': transactionalId }),
      },
      observer: this.#createObserver({ process, clientId }),
    });
    await runProgram(challenge, program, {
      clock,
      producer,
      consumer: new KafkaConsumer({
        platform,
        config: { ...common, ...selectSettings(challenge, program, 'client', 'consumer') },
      }),
      send: (value) => producer.send({ topic: challenge.output, value }),
      onStatement: (statement) => {
        this.#statement = statement;
      },
    });
  }

  #watchTimeouts(transactionalId: string | null): void {
    const unsubscribe = this.#context.cluster.bus.subscribe(({ type, data }) => {
      if (type === 'txn.stateChanged' && data.cause === 'timeout' && data.transactionalId === transactionalId)
        this.#hasStalled ||= !this.#wasPaused;
    });
    this.#process.resources.add(unsubscribe);
  }

  /** Reports sends, request timeouts and fatal errors, which a broker cannot observe. */
  #createObserver(origin: { readonly process: string; readonly clientId: string }): ClientObserver {
    const { cluster, pipelinedSends } = this.#context;
    const { bus, clock, history } = cluster;
    const values = new Map<number, string>();
    const inFlight = new Set<number>();
    return {
      onRecordAppended({ batch, recordIndex, value }) {
        if (recordIndex === 0) values.set(batch, new TextDecoder().decode(value ?? undefined));
      },
      onBatchSent({ topic, partition, batch, attempt, correlationId, nodeId, recordCount, sizeBytes }) {
        const sent = { topic, partition, batch, attempt, correlationId, nodeId, recordCount, sizeBytes };
        bus.publish('producer.batchSent', { ...origin, ...sent });
        const { process } = origin;
        if (inFlight.size > 0)
          pipelinedSends.push({
            seq: history.last,
            atMs: clock.nowMs(),
            process,
            value: values.get(batch) ?? '',
          });
        inFlight.add(batch);
      },
      onBatchRetried: ({ batch }) => void inFlight.delete(batch),
      onBatchCompleted: ({ batch }) => void inFlight.delete(batch),
      onStateChange: ({ state }) => {
        this.#hasFatalError = state === 'FATAL_ERROR';
      },
      onResponse({ api, correlationId, nodeId, sizeBytes, errors: [failure] }) {
        if (sizeBytes === 0 && failure)
          bus.publish('producer.requestFailed', {
            ...origin,
            api,
            correlationId,
            nodeId,
            error: failure.error,
          });
      },
    };
  }

  #exit(error: string | null): void {
    this.#state = error === null ? 'finished' : 'failed';
    this.#error = error;
    this.#publishState(this.#hasFatalError ? 'fenced' : 'dead');
    this.#process.kill();
  }

  #publishState(state: ProcessState, signal: string | null = null): void {
    this.#context.cluster.bus.publish('process.stateChanged', {
      process: this.#process.name,
      state,
      exitCode: null,
      signal,
    });
  }
}

/** Returns a network whose outbound sockets deliver their events through a process, and close when it ends. */
function attachNetwork(network: Network, process: SimProcess): Network {
  return {
    listen: (...args) => network.listen(...args),
    async connect(host, port) {
      const socket = await network.connect(host, port);
      process.resources.add(() => socket.destroy());
      return {
        localAddress: socket.localAddress,
        remoteAddress: socket.remoteAddress,
        onBytes: (listener) => socket.onBytes((chunk) => process.run(() => listener(chunk))),
        onClose: (listener) => socket.onClose((error) => process.run(() => listener(error))),
        onDrain: (listener) => socket.onDrain(() => process.run(listener)),
        write: (chunks) => socket.write(chunks),
        pause: () => socket.pause(),
        resume: () => socket.resume(),
        destroy: () => socket.destroy(),
        end: () => socket.end(),
      };
    },
  };
}
