import { IllegalStateError, KafkaError } from '#core/protocol/kafka-error.ts';
import type { SimProcess } from '#core/sim/sim-process.ts';
import type { Environment } from './environment.ts';
import { getBrokerName } from './sim-cluster.ts';
import type { ClientContext, Workload } from './workloads.ts';

const RESTART_DELAY_MS = 200;

type SharedContext = Omit<ClientContext, 'client' | 'platform'>;

/** Runs an application in a simulated process, and starts a new instance whenever the latest one exits with an error. */
export class SimClient {
  /** Also the name of its processes on the network. */
  readonly name: string;
  /** The process of the latest instance. */
  process: SimProcess;
  /** True once the latest instance has returned. */
  isDone = false;
  readonly #environment: Environment;
  readonly #workload: Workload;
  readonly #context: SharedContext;
  #instanceCount = 0;

  constructor(environment: Environment, workload: Workload, context: SharedContext) {
    this.name = context.application;
    this.#environment = environment;
    this.#workload = workload;
    this.#context = context;
    this.process = this.startInstance();
  }

  /** The client ID of the latest instance. */
  get clientId(): string {
    return `${this.name}.${this.#instanceCount}`;
  }

  /** Starts a new instance. If the previous one is still alive, it becomes a zombie. */
  startInstance(): SimProcess {
    const environment = this.#environment;
    const process = environment.createProcess(this.name);
    const platform = {
      clock: process,
      random: environment.random,
      network: environment.network.attach(process, getBrokerName),
    };
    this.process = process;
    this.#instanceCount++;
    const client = this.clientId;
    this.#workload({ ...this.#context, client, platform }).then(
      () => {
        if (this.process === process) this.isDone = true;
      },
      (error) => {
        if (!(error instanceof KafkaError || error instanceof IllegalStateError)) environment.fail(error);
        environment.trace(`${client} exited: ${error.exception}: ${error.message}`);
        this.kill(process);
      },
    );
    return process;
  }

  /** Kills an instance, and replaces it if it is the latest. */
  kill(process: SimProcess): void {
    process.kill();
    this.#environment.clock.schedule(RESTART_DELAY_MS, () => {
      if (this.process === process) this.startInstance();
    });
  }
}
