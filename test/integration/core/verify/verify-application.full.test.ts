import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { ApplicationHost } from '#core/host/application-host.ts';
import { formatCommandLine } from '#core/host/command-line.ts';
import { readTrial } from '#core/verify/trial-snapshot.ts';
import { requireFeature } from '../../../support/system/system-features.ts';
import { findConsumer, READ_ROWS } from '../../../support/verify/applications.ts';
import { createDirectory, runSearch, SEARCH_TIMEOUT } from '../../../support/verify/run-search.ts';
import { toFault, WORKLOAD } from '../../../support/verify/workload.ts';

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

  test('reports a loss in a trial whose fault was not reached as a violation without a fault', async (context) => {
    requireFeature(context, 'shell');
    const { violations } = await runSearch(context, await findConsumer(context, 'KafkaJS', 'sink'), {
      workload: { ...WORKLOAD, outputs: [] },
      commands: { read: `${READ_ROWS} | awk '{trial} != 4 || !/rec002x/'` },
      replay: [toFault('kill before EndTxn')],
      settleMs: 10_000,
      jobs: 1,
    });
    expect(violations).toMatchObject([{ anomaly: 'lost', schedule: [] }]);
    expect(violations[0]?.story[0]?.text.key).toBe('verify.story.noFault');
  });

  test('explains a loss in a further round of a kill, and saves the round for a replay', async (context) => {
    const fault = { ...toFault('kill after OffsetCommit'), round: 2 };
    const { violations, outDirectory } = await runSearch(
      context,
      await findConsumer(context, 'KafkaJS', 'sink-commits-first'),
      {
        workload: { ...WORKLOAD, outputs: [] },
        commands: { read: READ_ROWS },
        replay: [fault],
        settleMs: 5_000,
      },
    );
    const host = new ApplicationHost([]);
    context.onTestFinished(() => host.close());
    expect(violations).toMatchObject([{ cause: { key: 'verify.cause.commitBeforeStore' } }]);
    expect((await readTrial(host, `${outDirectory}/failure-1.fence`)).schedule).toEqual([fault]);
  });

  test('tries no further fault after a violation if it is to fail fast', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'sink');
    const { violations, trialDetails } = await runSearch(context, command, {
      workload: { ...WORKLOAD, outputs: [] },
      commands: { read: READ_ROWS },
      failsFast: true,
      settleMs: 5_000,
      jobs: 1,
    });
    const statuses = trialDetails.flatMap(({ purpose, status }) => (purpose === 'single' ? status : []));
    expect(violations).toMatchObject([{ reproduced: { of: 3 } }]);
    expect(new Set(statuses.slice(statuses.indexOf('failed') + 1))).toEqual(new Set(['notTried']));
  });

  test('gives no verdict for a service that never connects, although there is no page to draw', async (context) => {
    requireFeature(context, 'shell');
    const report = await runSearch(context, ['sleep', '600'], {
      workload: { ...WORKLOAD, inputs: [], outputs: [] },
      commands: { send: 'echo {id} >> "{tmp}/rows"', read: READ_ROWS },
    });
    expect(report).toMatchObject({ result: 'inconclusive', summary: { key: 'verify.error.noConnection' } });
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
