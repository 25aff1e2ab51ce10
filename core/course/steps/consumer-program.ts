import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import type { ConsumerCall, PolledRecord } from '#core/lab/clients/producers/producer-messages.ts';
import type { RunProducerSettings } from '#core/lab/runs/runner.ts';
import type { ScriptContext } from '#core/lab/runs/scenarios/script-context.ts';
import { skipBetweenPolls, skipToSessionTimeout } from '#core/lab/sandbox/skip-time.ts';
import type { ConsumerSettings } from '#core/lab-api/views/client-views.ts';
import type { GroupView } from '#core/lab-api/views/group-views.ts';

const INPUT = 'orders';
const GROUP_ID = 'billing';

/** The ways in which a program differs from a consumer with Java's defaults, manual commits and `auto.offset.reset=earliest`. */
export type ProgramOptions = Partial<RunProducerSettings> &
  Partial<Pick<ConsumerSettings, 'role' | 'isolation'>> & {
    readonly consumerConfig?: { readonly [key: string]: string };
  };

/** A process that reads `orders` in the group `billing`, one call at a time. */
export class ConsumerProgram {
  readonly process: LabProcess;
  readonly #context: ScriptContext;

  private constructor(context: ScriptContext, process: LabProcess) {
    this.#context = context;
    this.process = process;
  }

  /** Starts the process. It joins the group at its first poll. */
  static async start(context: ScriptContext, options: ProgramOptions = {}): Promise<ConsumerProgram> {
    const { role = 'consumer', isolation = 'read_committed', consumerConfig, ...settings } = options;
    const process = await context.startReadyProducer({
      name: role,
      topic: INPUT,
      consumer: { role, topic: INPUT, groupId: GROUP_ID, isolation, commitMode: 'manual' },
      scriptedConfig: { 'enable.auto.commit': 'false', 'auto.offset.reset': 'earliest', ...consumerConfig },
      ...settings,
    });
    return new ConsumerProgram(context, process);
  }

  /** True while the coordinator lists it as a member. */
  get isMember(): boolean {
    const { clientId } = this.process;
    return findGroup(this.#context)?.members.some((member) => member.clientId === clientId) ?? false;
  }

  /** @throws {LabError} With the exception that the call threw. */
  async call(call: ConsumerCall): Promise<readonly PolledRecord[]> {
    return (await this.process.request({ kind: 'consumerCall', call })) as readonly PolledRecord[];
  }

  /** Polls until it has received at least a number of records, and returns them. */
  async receive(count = 1): Promise<readonly PolledRecord[]> {
    const records: PolledRecord[] = [];
    await this.#context.eventually(
      async () => records.push(...(await this.call({ name: 'poll' }))) >= count,
      `${this.process.label} did not receive its orders.`,
    );
    return records;
  }

  /** Skips a time in which the program works on a record, or waits to poll again. */
  work(durationMs: number): Promise<void> {
    return skipBetweenPolls(this.#context.lab, this.process, durationMs);
  }

  /** Skips the session timeout that began with a pause or a kill, and waits until the coordinator has removed the member. */
  async expireSession(): Promise<void> {
    await skipToSessionTimeout(this.#context.lab, this.process);
    await this.waitUntilRemoved();
  }

  async waitUntilRemoved(): Promise<void> {
    await this.#context.eventually(() => !this.isMember, `${this.process.label} stayed in the group.`);
  }
}

/** Writes one order for each key to `orders`. */
export function addOrders(
  context: ScriptContext,
  partition: number,
  ...keys: readonly string[]
): Promise<void> {
  return context.lab.writeSeedRecords(
    INPUT,
    keys.map((key) => ({ partition, key, value: key })),
  );
}

/** Lets programs with no records to read poll until they are the group's members, and have received their assignments. */
export async function rebalance(
  context: ScriptContext,
  ...programs: readonly ConsumerProgram[]
): Promise<void> {
  await context.eventually(async () => {
    await Promise.all(programs.map((program) => program.call({ name: 'poll' })));
    const { state, members = [] } = findGroup(context) ?? {};
    const hasJoined = ({ process }: ConsumerProgram) =>
      context.lab.history.processes.find(process.id)?.member?.hasJoined;
    return state === 'Stable' && members.length === programs.length && programs.every(hasJoined);
  }, 'The group did not rebalance.');
}

/** Returns the group's committed offset in a partition of `orders`, or 0 if it has none. */
export function getCommittedOffset(context: ScriptContext, partition = 0): number {
  return findGroup(context)?.partitions.find((each) => each.partition === partition)?.committedOffset ?? 0;
}

function findGroup({ lab }: ScriptContext): GroupView | undefined {
  return lab.cluster.metadata.groups().find(({ groupId }) => groupId === GROUP_ID);
}
