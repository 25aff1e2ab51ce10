/** Compares the window with the Java producer's own results under a lost ACK, a held EndTxn and fencing. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { defineExternalClientTests } from '../e2e/external-client-tests.ts';
import { buildJavaCommand, KAFKA_RELEASE } from './support/java.ts';

defineExternalClientTests(
  `apache-kafka-java ${KAFKA_RELEASE}`,
  async ({ bootstrap, clientId, requestTimeoutMs }) => {
    const [java, ...args] = buildJavaCommand(KAFKA_RELEASE, 'CommandProducer.java', [
      bootstrap,
      clientId,
      String(requestTimeoutMs),
    ]);
    const child = spawn(java, args, { stdio: ['pipe', 'pipe', 'inherit'] });
    const exited = once(child, 'exit');
    const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
    const run = async (command: string): Promise<number> => {
      child.stdin.write(`${command}\n`);
      const { value = 'The Java producer exited.' } = await lines.next();
      if (!value.startsWith('ok')) throw new Error(value);
      return Number(value.split(' ')[1]);
    };
    await run('begin');
    return {
      send: (key) => run(`send ${key}`),
      commit: () => run('commit'),
      close() {
        child.kill();
        return exited;
      },
    };
  },
);
