import { equal, match } from 'node:assert/strict';
import { buildJavaCommand, KAFKA_RELEASE } from '../support/java.ts';
import { type AdviceCheck, findHarm } from './advice-check.ts';
import type { ProxyRule } from './fault-proxy.ts';
import type { Trial } from './trial.ts';

const END_TIMEOUT = 'diagnosis.client.end-timeout.description';

/** Runs commands of `CommandProducer.java` in order, and returns the result of the last one. */
type Run = (...commands: string[]) => Promise<string>;

function startProducer(trial: Trial, ...settings: string[]): Run {
  const { id, proxy } = trial;
  const args = [proxy.bootstrap, id, '5000', `topic=${id}`, `transactional.id=${id}`, 'max.block.ms=20000'];
  const program = trial.start(
    buildJavaCommand(KAFKA_RELEASE, 'CommandProducer.java', [...args, ...settings]),
  );
  let count = 0;
  return (...commands) => {
    for (const command of commands) program.writeLine(command);
    count += commands.length;
    return program.waitForLine(/^ok|^\S+Exception/, count);
  };
}

/** Starts a producer, and leaves a transaction open with the record `first`. */
async function begin(trial: Trial, ...settings: string[]): Promise<Run> {
  await trial.createTopic(trial.id);
  const run = startProducer(trial, ...settings);
  equal(await run('begin', 'send first'), 'ok 0');
  return run;
}

/** Returns a producer whose commit or abort has timed out. */
async function timeOut(trial: Trial, call: 'commit' | 'abort', phase: ProxyRule['phase']): Promise<Run> {
  const run = await begin(trial);
  const fault = trial.proxy.inject({ api: 'EndTxn', phase, action: 'drop' });
  match(await run(call), /TimeoutException.*while awaiting EndTxn/);
  fault.clear();
  return run;
}

/** Commits one more transaction, which must follow exactly the expected records. */
async function judge(trial: Trial, run: Run, expected: readonly string[]): ReturnType<AdviceCheck['run']> {
  if (!(await run('begin', 'send last')).startsWith('ok')) return 'stall';
  equal(await run('commit'), 'ok');
  await trial.waitUntil(async () => (await trial.read(trial.id)).includes('last'));
  return findHarm(await trial.read(trial.id), [...expected, 'last']);
}

/** The checks of Doctor's advice for a transaction whose end timed out or failed. */
export const DOCTOR_CHECKS: readonly AdviceCheck[] = [
  {
    name: 'doctor: repeat a timed-out commit instead of its records',
    covers: [END_TIMEOUT],
    harm: 'duplicate',
    async run(trial) {
      let run = await timeOut(trial, 'commit', 'response');
      if (!trial.isAdvised) {
        run = startProducer(trial);
        await run('begin', 'send first');
      }
      await run('commit');
      return judge(trial, run, ['first']);
    },
  },
  ...(['commit', 'abort'] as const).map(
    (call): AdviceCheck => ({
      name: `doctor: repeat the ${call} whose request was lost`,
      covers: [END_TIMEOUT],
      harm: 'stall',
      async run(trial) {
        const run = await timeOut(trial, call, 'request');
        if (trial.isAdvised) await run(call);
        return judge(trial, run, call === 'commit' ? ['first'] : []);
      },
    }),
  ),
  {
    name: 'doctor: abort a failed transaction instead of repeating its commit',
    covers: [END_TIMEOUT, 'kafka.TRANSACTION_ABORTABLE.hint'],
    harm: 'stall',
    async run(trial) {
      const run = await begin(trial, 'delivery.timeout.ms=15000');
      const fault = trial.proxy.inject({ api: 'Produce', phase: 'response', action: 'drop' });
      // The message depends on whether the sender thread has already handled the expired batch.
      match(await run('send second', 'commit'), /error state|TransactionAbortableException|safe to abort/);
      fault.clear();
      await run(trial.isAdvised ? 'abort' : 'commit');
      return judge(trial, run, []);
    },
  },
];
