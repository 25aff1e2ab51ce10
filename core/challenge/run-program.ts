import { requireNonNull } from '#core/base/assert.ts';
import { type Clock, sleep } from '#core/base/clock.ts';
import type { Program } from '#core/lab-api/views/challenge-views.ts';
import { IllegalStateError, KafkaError } from '#core/protocol/kafka-error.ts';
import type { Challenge } from './challenge.ts';
import { INPUT, type Variables } from './statements.ts';

const POLL_MS = 1_000;
/** Ends an edited program that rewinds forever. */
const POLLS_MAX = 20;
/** The simulated duration of a statement. It gives consecutive sends a batch each. */
const STATEMENT_MS = 1;

interface ProgramHost extends Omit<Variables, 'order'> {
  readonly clock: Clock;
  /** Called before each statement with its index, and with null after the last of a block. */
  onStatement(statement: number | null): void;
}

/**
 * Runs a program to its end, as `listProgram` displays it.
 * @throws The client's exception, unless the program catches it.
 */
export async function runProgram(challenge: Challenge, program: Program, host: ProgramHost): Promise<void> {
  const { statements, isProcessor, expected } = challenge;
  const { producer, consumer, clock, onStatement } = host;

  async function runBlock(order: string, wantsCatch: boolean): Promise<void> {
    for (const { statement, isEnabled } of program.steps) {
      const { run, isInCatch = false } = requireNonNull(statements[statement], 'statement');
      if (!isEnabled || isInCatch !== wantsCatch) continue;
      onStatement(statement);
      await sleep(clock, STATEMENT_MS);
      await run({ ...host, order });
    }
    onStatement(null);
  }

  async function runSteps(order: string): Promise<void> {
    try {
      await runBlock(order, false);
    } catch (error) {
      if (!(error instanceof KafkaError && statements.some(({ isInCatch }) => isInCatch))) throw error;
      await runBlock(order, true);
    }
  }

  if ('transactional.id' in program.settings) await producer.initTransactions();
  if (!isProcessor) return runSteps('');
  consumer.assign([INPUT]);
  for (let polls = 0; (await consumer.position(INPUT)) < expected.length; polls++) {
    if (polls === POLLS_MAX)
      throw new IllegalStateError(`Fencepost stopped the loop after ${POLLS_MAX} polls.`);
    const [record] = await consumer.poll(POLL_MS);
    if (record !== undefined) await runSteps(String(record.value));
  }
}
