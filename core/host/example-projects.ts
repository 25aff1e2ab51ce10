/** Gives the learner a copy of a project from docs/examples, which the build puts in dist/examples. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { cp, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { isAbsolute, join } from 'node:path';
import { describeDiskError } from '#core/base/disk-error.ts';
import { translateComments } from '#core/course/example-comments.ts';
import type { InputOf, OutputOf } from '#core/lab-api/contract.ts';
import { BROKEN_EXAMPLE, SAVED_EXAMPLES } from '#core/lab-api/course-outline.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { resolveUserEnvironment } from './login-path.ts';

const JAVA_VERSION_MIN = 25;
const JAVA_TIMEOUT_MS = 20_000;

const isProject = (directory: string) => existsSync(join(directory, 'pom.xml'));

/** Returns the example projects that are in a folder. */
export function findExamples(parent: string): OutputOf<'lessons.describeComputer'>['examples'] {
  return SAVED_EXAMPLES.map((name) => ({ name, directory: join(parent, name) })).filter(({ directory }) =>
    isProject(directory),
  );
}

/**
 * Copies a project into a new folder of its name, with its comments in a language, and returns that folder. A project that is already
 * there is left as it is.
 * @throws {LabError} If `parent` is relative, the folder holds something else, or it cannot be written.
 */
export async function saveExample(
  examples: string,
  { name, parent, language }: InputOf<'lessons.saveExample'>,
): Promise<string> {
  if (!isAbsolute(parent))
    throw labError('BAD_INPUT', labMessage('lab.relativePath', { path: parent }), 'hint.fullPath');
  const path = join(parent, name);
  const isBroken = name === BROKEN_EXAMPLE.name;
  if (isProject(path)) return path;
  try {
    await mkdir(parent, { recursive: true });
    await mkdir(path);
    await cp(join(examples, isBroken ? BROKEN_EXAMPLE.excerpt.project : name), path, { recursive: true });
    await cp(join(examples, 'README.md'), join(path, 'README.md'));
    for (const file of await readdir(path, { recursive: true })) {
      if (!/\.(java|properties)$/.test(file)) continue;
      const copy = join(path, file);
      const lines = (await readFile(copy, 'utf8')).split('\n');
      const kept = lines.filter((line) => !isBroken || line.trim() !== BROKEN_EXAMPLE.removedLine);
      await writeFile(copy, translateComments(kept.join('\n'), language));
    }
    return path;
  } catch (error) {
    const failure = error as NodeJS.ErrnoException;
    if (failure.code === 'EEXIST' && failure.path === path)
      throw labError('FAILED', labMessage('lab.exampleExists', { path }));
    throw labError(
      'FAILED',
      labMessage('lab.exportFailed', { name: path, reason: describeDiskError(failure) }),
    );
  }
}

/** Returns whether the `java` on the user's PATH is recent enough for the examples. */
export async function hasJava(): Promise<boolean> {
  const env = await resolveUserEnvironment();
  return new Promise((resolve) => {
    execFile(
      'java',
      ['-version'],
      { env, timeout: JAVA_TIMEOUT_MS, windowsHide: true },
      (_error, _stdout, stderr) => resolve(Number(/version "(\d+)/.exec(stderr)?.[1]) >= JAVA_VERSION_MIN),
    );
  });
}
