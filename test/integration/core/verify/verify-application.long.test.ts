import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { formatCommandLine } from '#core/host/command-line.ts';
import { findConsumer } from '../../../support/verify/applications.ts';
import { createDirectory, runSearch, SEARCH_TIMEOUT } from '../../../support/verify/run-search.ts';
import { toFault } from '../../../support/verify/workload.ts';

const replay = [toFault('kill before OffsetCommit')];

describe.concurrent('a search', SEARCH_TIMEOUT, () => {
  test.for([
    ['content', 'KafkaJS', 'encodes'],
    ['content', 'librdkafka', 'encodes'],
    ['total', 'KafkaJS', 'sums'],
    ['total', 'librdkafka', 'sums'],
  ] as const)('matches by %s with %s, after a control run', async ([matching, client, mode], context) => {
    const report = await runSearch(context, await findConsumer(context, client, mode), { replay });
    expect(report.trialDetails).toContainEqual(expect.objectContaining({ purpose: 'control' }));
    expect(report.notes[0]?.key).toBe(`verify.matching.${matching}`);
    expect(report.violations).toMatchObject([{ anomaly: 'duplicate', input: null }]);
  });

  test.for([
    ['random-output', 'disagree', 60_000],
    ['ignores-repeats', 'unproven', 60_000],
    ['no-output', 'noOutput', 3_000],
    ['flood', 'flood', 60_000],
  ] as const)('stops at the application %s: %s', async ([mode, key, settleMs], context) => {
    expect(
      await runSearch(context, await findConsumer(context, 'KafkaJS', mode), { settleMs }),
    ).toMatchObject({
      result: 'inconclusive',
      summary: { key: `verify.error.${key}` },
    });
  });

  test.for(['KafkaJS', 'librdkafka'] as const)("lets the user's check judge %s", async (client, context) => {
    const script = `${createDirectory(context)}/check.cjs`;
    fs.writeFileSync(
      script,
      `const [input, output] = process.argv.slice(2).map((file) => require('fs').readFileSync(file, 'utf8').split('\\n'));
      if (output.length > input.length) console.log('duplicate invoices');
      process.exitCode = output.length === input.length ? 0 : 1;`,
    );
    const { violations, notes } = await runSearch(
      context,
      await findConsumer(context, client, 'at-least-once'),
      {
        replay,
        settleMs: 3_000,
        commands: { check: formatCommandLine([process.execPath, script]) },
      },
    );
    expect(notes[0]?.key).toBe('verify.matching.check');
    expect(violations).toMatchObject([{ anomaly: 'duplicate', cause: null }]);
  });
});
