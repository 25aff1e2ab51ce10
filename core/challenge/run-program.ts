import { requireNonNull } from '#core/base/assert.ts';
import type { Program, StatementView } from '#core/lab-api/views/challenge-views.ts';
import { IllegalStateError, KafkaError } from '#core/protocol/kafka-error.ts';
import type { Challenge } from './challenge.ts';
import { INPUT, type Variables } from './statements.ts';

const POLL_MS = 1_000;
/** Ends an edited program that rewinds forever. */
const RECORDS_MAX = 20;

interface ProgramHost extends Omit<Variables, 'order'> {
  /** Called before each statement with its index, and with null after the last of a block. */
  onStatement(statement: number | null): void;
}

/**
 * Runs a program to its end, as `listProgram` displays it.
 * @throws The client's exception, unless the program catches it.
 */
export async function runProgram(challenge: Challenge, program: Program, host: ProgramHost): Promise<void> {
  const { statements, isProcessor, expected } = challenge;
  const { producer, consumer, onStatement } = host;

  async function runBlock(wanted: StatementView['block'], order = ''): Promise<void> {
    for (const { statement, isEnabled } of program.steps) {
      const { run, block } = requireNonNull(statements[statement], 'statement');
      if (!isEnabled || block !== wanted) continue;
      onStatement(statement);
      await run({ ...host, order });
    }
    onStatement(null);
  }

  async function runSteps(order: string): Promise<void> {
    try {
      await runBlock(undefined, order);
    } catch (error) {
      if (!(error instanceof KafkaError && statements.some(({ block }) => block === 'catch'))) throw error;
      await runBlock('catch', order);
    }
  }

  /** A member without the partition keeps polling, because it may have to take over. */
  async function hasUnreadOrders(): Promise<boolean> {
    return consumer.assignment().length === 0 || (await consumer.position(INPUT)) < expected.length;
  }

  if ('transactional.id' in program.settings) await producer.initTransactions();
  if (!isProcessor) return runSteps('');
  await runBlock('setup');
  let recordCount = 0;
  while (await hasUnreadOrders()) {
    const [record] = await consumer.poll(POLL_MS);
    if (record === undefined) continue;
    if (++recordCount > RECORDS_MAX)
      throw new IllegalStateError(`Fencepost stopped the loop after ${RECORDS_MAX} records.`);
    await runSteps(String(record.value));
  }
}
