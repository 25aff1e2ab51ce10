/** Runs the methods of `docs/examples/Snippets.java`, as shipped or without their advice. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from '../own-client/compat-harness.ts';
import { fetchJars, KAFKA_RELEASE } from '../support/java.ts';
import type { AdviceCheck } from './advice-check.ts';
import type { Program } from './program.ts';
import type { Trial } from './trial.ts';

const SNIPPETS = 'docs/examples/Snippets.java';
const RUNNER = 'test/compat/advice/java/SnippetRunner.java';

/** Starts `SnippetRunner.java` with a topic and steps. */
export type StartSnippets = (topic: string, ...steps: string[]) => Program;

/** A check of a snippet. */
export interface SnippetCheck extends Omit<AdviceCheck, 'run'> {
  /** The substitution in the source that removes the advice. */
  readonly without: readonly [pattern: string | RegExp, replacement: string];
  run(trial: Trial, start: StartSnippets): ReturnType<AdviceCheck['run']>;
}

/** Returns a check that first compiles the snippets for its trial. */
export function toAdviceCheck({ without, run, ...check }: SnippetCheck): AdviceCheck {
  return {
    ...check,
    async run(trial) {
      const jars = fetchJars(`snippets-${KAFKA_RELEASE}`, [
        `org.apache.kafka:kafka-clients:${KAFKA_RELEASE}`,
        'org.xerial:sqlite-jdbc:3.50.3.0',
      ]);
      const shipped = await readFile(SNIPPETS, 'utf8');
      const changed = shipped.replaceAll(...without);
      expect(changed !== shipped, `${SNIPPETS} does not contain ${without[0]}`);
      const changedFile = join(trial.directory, 'Snippets.java');
      await writeFile(changedFile, changed);
      const classPath = await trial.compile(jars, [trial.isAdvised ? SNIPPETS : changedFile, RUNNER]);
      return run(trial, (...args) => trial.start(['java', '-cp', classPath, 'SnippetRunner', ...args]));
    },
  };
}

/** Returns the rest of each line that a program has printed with a label, such as `processed`. */
export function listPrinted({ lines }: Program, label: string): string[] {
  return lines.filter((line) => line.startsWith(`${label} `)).map((line) => line.slice(label.length + 1));
}

/** Waits until the runner has completed all its steps. */
export async function complete(program: Program): Promise<Program> {
  await program.waitForLine(/^done$/);
  return program;
}

/** Waits for the results of the first `count` sends of the step `produce`. */
export async function waitForSends(producer: Program, count: number): Promise<void> {
  await producer.waitForLine(/^(acknowledged|failed) /, count);
}
