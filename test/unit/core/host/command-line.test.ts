import fs from 'node:fs';
import { delimiter } from 'node:path';
import { expect, test } from 'vitest';
import { isBatchFile } from '#core/host/command-line.ts';
import { createDirectory } from '../../../support/verify/run-search.ts';

test('finds a batch file by its path or on the search path', (context) => {
  const directory = createDirectory(context);
  fs.writeFileSync(`${directory}/mvn.cmd`, '');
  const find = (program: string) => isBatchFile(program, `other${delimiter}"${directory}"`);
  expect(['mvn', 'mvn.cmd', `${directory}/mvn`, 'gradle'].map(find)).toEqual([true, true, true, false]);
});
