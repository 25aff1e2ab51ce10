/** Compares the sandbox's text with the files in `expected`. `npm run transcripts` rewrites them; read the diff against their logs. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'pathe';
import { expect, it } from 'vitest';
import { CONDITION_NAMES, MOMENT_NAMES } from '#core/lab-api/views/moment-views.ts';
import { repositoryPath } from '../support/system/files.ts';
import { recordTranscript } from './record-transcript.ts';
import { RUNS } from './runs.ts';

const DIRECTORY = repositoryPath('test/transcripts/expected');

it.each(Object.entries(RUNS))('narrates the run %s', async (name, run) => {
  await expect(await recordTranscript(run)).toMatchFileSnapshot(join(DIRECTORY, `${name}.txt`));
});

it('reaches every kind of moment and condition', () => {
  const files = Object.keys(RUNS).map((name) => `${name}.txt`);
  expect(readdirSync(DIRECTORY).sort()).toEqual(files.sort());
  const text = files.map((file) => readFileSync(join(DIRECTORY, file), 'utf8')).join();
  const tags = [...MOMENT_NAMES.map((name) => `[${name}]`), ...CONDITION_NAMES.map((name) => `(${name})`)];
  expect(tags.filter((tag) => !text.includes(tag))).toEqual([]);
});
