/** Runs the starter project with the lessons' code pasted into it, as the window gives it or without its advice. */
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { saveExample } from '#core/host/example-projects.ts';
import {
  type LessonId,
  STARTER_FILES,
  STARTER_PROJECT,
  type StarterProgram,
} from '#core/lab-api/course-outline.ts';
import type { Excerpt } from '#core/lab-api/views/lesson-views.ts';
import { CODE_BOXES, EXAMPLES, pasteBox } from '../../support/code-boxes.ts';
import type { AdviceCheck } from './advice-check.ts';
import { type Edit, editFiles, fetchDependencies } from './example.ts';
import type { Program } from './program.ts';
import type { Trial } from './trial.ts';

/** Starts a program with system properties (`key=value`). By default, it connects to the trial's proxy. */
export type StartProgram = (program: StarterProgram, ...properties: string[]) => Program;

/** A check of a lesson's code. The topic `orders`, the transactional ID and the group are renamed to the trial's ID. */
export interface StarterCheck extends Omit<AdviceCheck, 'run'> {
  /** The lessons whose boxes are pasted. */
  readonly paste: readonly LessonId[];
  /** Removes the advice. */
  readonly without: Edit;
  /** The workload or the fault, both with and without the advice. These must not add a safeguard. */
  readonly edits?: readonly Edit[];
  /** The partitions of `orders`; 1 by default. */
  readonly partitions?: number;
  run(trial: Trial, start: StartProgram): ReturnType<AdviceCheck['run']>;
}

/** Matches the line at which the transactional producer waits. */
export const PROMPT = /^Press Enter/;

/** Matches the line with the result of a send. */
const SEND_RESULT = /^(Stored|Not acknowledged) /;

/** Makes the producer take its orders from its input, up to the word `end`. */
export const ORDERS_FROM_INPUT: Edit = [
  'Lab.createOrders(3)',
  '(Iterable<String>) new Scanner(System.in).tokens().takeWhile(word -> !word.equals("end"))::iterator',
];

/** Returns an edit that adds a setting after the pasted ones. `value` is a Java expression. */
export function addSetting(key: string, value: string | number): Edit {
  return [/try \(var (producer|consumer) |try \{\s+runAndClose/, `props.put("${key}", ${value}); $&`];
}

/** Saves the starter project in `parent`, pastes boxes into it, and returns the paths of its sources. */
export async function saveStarter(
  parent: string,
  boxes: readonly Excerpt[],
  language: 'en' | 'ko',
): Promise<string[]> {
  const root = join(
    await saveExample(EXAMPLES, { name: STARTER_PROJECT, parent, language }),
    'src/main/java/example',
  );
  for (const box of boxes) {
    if (!('paste' in box)) continue;
    const path = join(root, STARTER_FILES[box.program]);
    await writeFile(path, pasteBox(await readFile(path, 'utf8'), box, language));
  }
  return (await readdir(root)).map((name) => join(root, name));
}

/** Returns a function that starts the compiled programs of a Java package. */
export function createLauncher(trial: Trial, classPath: string, javaPackage = 'example'): StartProgram {
  return (program, ...properties) => {
    const options = [`bootstrap.servers=${trial.proxy.bootstrap}`, ...properties].map((pair) => `-D${pair}`);
    return trial.start([
      'java',
      ...options,
      '-cp',
      classPath,
      `${javaPackage}.${basename(STARTER_FILES[program], '.java')}`,
    ]);
  };
}

/** Returns a check that first pastes and compiles the code for its trial. */
export function toAdviceCheck({
  paste,
  without,
  edits = [],
  partitions,
  run,
  ...check
}: StarterCheck): AdviceCheck {
  return {
    ...check,
    async run(trial) {
      const boxes = CODE_BOXES.flatMap(({ id, boxes }) =>
        paste.some((lesson) => lesson === id) ? boxes : [],
      );
      const paths = await saveStarter(trial.directory, boxes, 'en');
      await editFiles(paths, [
        ...(trial.isAdvised ? [] : [without]),
        ...edits,
        [/"(orders|shop|billing)"/g, `"${trial.id}"`],
      ]);
      const classPath = await trial.compile(await fetchDependencies(STARTER_PROJECT, trial.directory), paths);
      await trial.createTopic(trial.id, partitions);
      return run(trial, createLauncher(trial, classPath));
    },
  };
}

/** Returns the values of the records that a program has printed with a label, such as `Stored`. */
export function listPrinted({ lines }: Program, label: string): string[] {
  return lines.flatMap((line) => new RegExp(`^${label} (.*?):`).exec(line)?.[1] ?? []);
}

/** Enters a line, by default an empty one, and waits until the program has ended. */
export async function complete(program: Program, line = ''): Promise<Program> {
  program.writeLine(line);
  await program.exited;
  return program;
}

/** Presses Ctrl-C once a consumer has received a value, and waits until it has ended. */
export async function consumeUntil(consumer: Program, value: string): Promise<Program> {
  await consumer.waitForLine(new RegExp(`^Received ${value}:`));
  consumer.signal('SIGINT');
  await consumer.exited;
  return consumer;
}

/** Waits for the results of a producer's first `count` sends. */
export async function waitForSends(producer: Program, count: number): Promise<void> {
  await producer.waitForLine(SEND_RESULT, count);
}
