import { readFile, rm } from 'node:fs/promises';
import { join } from 'pathe';
import { expect, it, onTestFinished } from 'vitest';
import { saveExample } from '#core/host/example-projects.ts';
import { BROKEN_EXAMPLE, type SavedExample } from '#core/lab-api/course-outline.ts';
import { createTestDirectory } from '../../../support/system/files.ts';

const FILE = 'src/main/java/example/Billing.java';

async function readSavedFile(name: SavedExample, language: 'en' | 'ko'): Promise<string> {
  const parent = createTestDirectory();
  onTestFinished(() => rm(parent, { recursive: true }));
  return readFile(join(await saveExample('docs/examples', { name, parent, language }), FILE), 'utf8');
}

it('saves an example as it is, and the broken one without exactly one line', async () => {
  const source = await readFile(join('docs/examples/java-processor', FILE), 'utf8');
  expect(await readSavedFile('java-processor', 'en')).toBe(source);
  const lines = source.split('\n');
  const index = lines.findIndex((line) => line.includes(BROKEN_EXAMPLE.removedLine));
  expect(await readSavedFile(BROKEN_EXAMPLE.name, 'en')).toBe(lines.toSpliced(index, 1).join('\n'));
});

it('saves an example with Korean comments', async () => {
  expect(await readSavedFile('java-processor', 'ko')).toContain(
    '"billing"); // 모든 인스턴스가 같은 값을 사용\n',
  );
});
