/**
 * Runs a full fault search of each program in docs/examples, with the settings that the course's last page fills in. Exits with 1 unless
 * all pass, and then keeps their reports.
 *
 *   node test/compat/examples-in-verify.ts [PROJECT…]
 *
 * It needs `curl` and `sqlite3`.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse, picklist } from 'valibot';
import { splitArguments, toSearchOptions } from '#core/lab/runs/verify/search-arguments.ts';
import { EXAMPLE_PROJECTS } from '#core/lab-api/course-outline.ts';
import { PROJECT_APPLICATIONS } from '#core/lab-api/verify-contract.ts';
import { buildExample, runVerify } from './support/examples.ts';

const selected = process.argv.slice(2).map((name) => parse(picklist(EXAMPLE_PROJECTS), name));

for (const project of selected.length > 0 ? selected : EXAMPLE_PROJECTS) {
  const directory = await mkdtemp(join(tmpdir(), 'compat-search-'));
  const settings = PROJECT_APPLICATIONS[project];
  const { result, summary } = await runVerify(
    [...toSearchOptions(settings), '--', ...splitArguments(settings.command)],
    await buildExample(project, directory),
  );
  process.stdout.write(`${project}: ${result}. ${summary.text}\n`);
  if (result === 'passed') await rm(directory, { recursive: true });
  else {
    process.stdout.write(`The report is in ${join(directory, project, 'fencepost-verify')}.\n`);
    process.exitCode = 1;
  }
}
