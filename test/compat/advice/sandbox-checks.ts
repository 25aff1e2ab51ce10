/** Checks the sandbox's advice for a consumer that receives nothing, with Kafka's own consumers. */
import { fetchKafka } from '../support/java.ts';
import type { AdviceCheck } from './advice-check.ts';
import type { Trial } from './trial.ts';

/** Most of the default session timeout of 45 s, and far more than a consumer needs to start. */
const STALL_MS = 35_000;
const ASSIGNED = /partitions_assigned/;

function startTool(trial: Trial, name: string, ...options: string[]) {
  const source = ['--bootstrap-server', trial.proxy.bootstrap, '--topic', trial.id];
  const tool = `org.apache.kafka.tools.${name}`;
  return trial.start(['java', '-cp', `${fetchKafka()}/*`, tool, ...source, ...options]);
}

/** Returns a consumer that has received its first assignment, and whether that has a partition. */
async function join(trial: Trial, groupId: string, ...options: string[]) {
  const program = startTool(trial, 'VerifiableConsumer', '--group-id', groupId, ...options);
  return { program, hasPartition: (await program.waitForLine(ASSIGNED)).includes('"partition"') };
}

/** Ends a member with a signal, and judges the wait of the next one. */
async function replace(trial: Trial, signal: NodeJS.Signals, ...[first = [], next = []]: string[][]) {
  await trial.createTopic(trial.id);
  const { program } = await join(trial, trial.id, ...first);
  program.signal(signal);
  await program.exited;
  const endedAtMs = Date.now();
  await join(trial, trial.id, ...next);
  return Date.now() - endedAtMs > STALL_MS ? 'stall' : 'none';
}

export const SANDBOX_CHECKS: readonly AdviceCheck[] = [
  {
    name: 'sandbox: close a consumer before its program ends',
    covers: ['condition.silentMember'],
    harm: 'stall',
    run: (trial) => replace(trial, trial.isAdvised ? 'SIGINT' : 'SIGKILL'),
  },
  {
    name: 'sandbox: restart a static member with the same group.instance.id',
    covers: ['condition.silentMember'],
    harm: 'stall',
    run: (trial) =>
      replace(
        trial,
        'SIGKILL',
        ['--group-instance-id', 'a'],
        ['--group-instance-id', trial.isAdvised ? 'a' : 'b'],
      ),
  },
  ...['more partitions', 'its own group.id'].map(
    (remedy): AdviceCheck => ({
      name: `sandbox: give a surplus member ${remedy}`,
      covers: ['condition.surplusMember'],
      harm: 'stall',
      async run(trial) {
        const applied = trial.isAdvised ? remedy : '';
        await trial.createTopic(trial.id, applied === 'more partitions' ? 2 : 1);
        const first = await join(trial, trial.id);
        const hasOwnGroup = applied === 'its own group.id';
        const second = await join(trial, hasOwnGroup ? `${trial.id}-own` : trial.id);
        const kept = await first.program.waitForLine(ASSIGNED, hasOwnGroup ? 1 : 2);
        return second.hasPartition && kept.includes('"partition"') ? 'none' : 'stall';
      },
    }),
  ),
  {
    name: 'sandbox: read the old records from the beginning with a new group.id',
    covers: ['condition.startedAtEnd'],
    harm: 'lost',
    async run(trial) {
      await trial.write(await trial.createTopic(trial.id), ['old']);
      const readUntil = async (value: string, ...options: string[]) => {
        const program = startTool(trial, 'consumer.ConsoleConsumer', ...options);
        const isPrinted = () => program.lines.includes(value);
        await trial.waitUntil(() => trial.write(trial.id, [value]).then(isPrinted));
        program.signal('SIGINT');
        await program.exited;
        return program.lines;
      };
      await readUntil('new', '--group', trial.id);
      const groupId = trial.isAdvised ? `${trial.id}-new` : trial.id;
      return (await readUntil('last', '--group', groupId, '--from-beginning')).includes('old')
        ? 'none'
        : 'lost';
    },
  },
];
