import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { formatCommandLine } from '#core/host/command-line.ts';
import { runCli } from '../../../support/system/cli.ts';
import { APPLICATION, createDirectory, runSchedule } from '../../../support/verify/run-schedule.ts';

const outputs = ['invoices', 'audit'].map((name) => ({ name, partitions: 1 }));

describe.concurrent('one fault', () => {
  test.for([
    ['swallows-errors', 'zombie before Produce', 'stuck', 'swallowedFencing'],
    ['random-id', 'zombie before Produce', 'duplicate', 'unfencedZombie'],
    ['offset-behind', 'kill after EndTxn', 'duplicate', 'offsetBehind'],
    ['at-most-once', 'kill before Produce', 'lost', 'commitBeforeAck'],
    ['at-least-once', 'lose-response after Produce', 'duplicate', 'noIdempotence'],
    ['two-transactions', 'kill after EndTxn', 'partial', 'separateOutputs'],
  ] as const)('%s under %s: %s because of %s', async ([mode, fault, anomaly, cause], context) => {
    context.skip(process.platform === 'win32' && fault.startsWith('zombie'));
    const { violations } = await runSchedule(context, mode, fault, anomaly === 'partial' ? { outputs } : {});
    expect(violations).toMatchObject([{ anomaly, cause: { key: `verify.cause.${cause}` } }]);
  });

  test('reports a hang without a fencing error, but not as a violation', async (context) => {
    const { result, trialDetails } = await runSchedule(
      context,
      'hangs-on-error',
      'fatal-error before Produce',
    );
    expect([result, trialDetails.at(-1)?.note?.key]).toEqual(['inconclusive', 'verify.note.restarted']);
  });

  test.for([
    ['at-least-once', 'kill before OffsetCommit'],
    ['at-most-once', 'kill before Produce'],
  ] as const)('an application keeps %s under %s', async ([guarantee, fault], context) => {
    expect((await runSchedule(context, guarantee, fault, { guarantee })).result).toBe('passed');
  });

  test.for([
    ['at-least-once', 'summary.notReplayed'],
    ['random-output', 'error.disagree'],
    ['no-output', 'error.noOutput'],
    ['flood', 'error.flood'],
  ] as const)('%s is inconclusive at EndTxn: %s', async ([mode, key], context) => {
    expect(await runSchedule(context, mode, 'kill before EndTxn')).toMatchObject({
      result: 'inconclusive',
      summary: { key: `verify.${key}` },
    });
  });

  test('a record that a fault diverts to another output topic is not lost', async (context) => {
    const { result, trialDetails } = await runSchedule(
      context,
      'at-least-once-dead-letter',
      'fatal-error before Produce',
      { outputs, guarantee: 'at-least-once' },
    );
    expect([result, trialDetails.at(-1)?.note?.key]).toEqual(['inconclusive', 'verify.error.diverted']);
  });

  test("the user's check decides", async (context) => {
    const script = `${createDirectory(context)}/check.cjs`;
    fs.writeFileSync(
      script,
      `const [input, output] = process.argv.slice(2).map((file) => require('fs').readFileSync(file, 'utf8').split('\\n'));
      process.exit(input.length === output.length ? 0 : 1);`,
    );
    const checkCommand = formatCommandLine([process.execPath, script]);
    const { violations } = await runSchedule(context, 'at-least-once', 'kill before OffsetCommit', {
      commands: { check: checkCommand },
    });
    expect(violations).toMatchObject([{ anomaly: 'check-failed', cause: null }]);
  });

  test('a saved failure fails again, and passes once the mistake is fixed', async (context) => {
    const { outDirectory: out } = await runSchedule(context, 'at-least-once', 'kill before OffsetCommit');
    const replay = (mode: string) =>
      runCli(
        'verify',
        '--replay',
        `${out}/failure-1.fence`,
        '--out',
        `${out}/${mode}`,
        '--junit',
        `${out}/${mode}.xml`,
        '--',
        ...APPLICATION,
        mode,
      );
    fs.cpSync(`${out}/failure-1.fence`, `${out}/transactional/failure-1.fence`);
    const [faulty, fixed] = await Promise.all([replay('at-least-once'), replay('transactional')]);
    expect(faulty).toMatchObject({ status: 1, out: expect.stringMatching(/DUPLICATE.+Cause.+--replay/s) });
    expect(fixed).toMatchObject({
      status: 0,
      out: expect.stringMatching(/Not tried.+No violation in 4 trials/s),
    });
    expect(fs.readdirSync(`${out}/transactional`)).toEqual(['report.html']);
    expect(fs.readFileSync(`${out}/at-least-once.xml`, 'utf8')).toContain('<failure message="duplicate">');
  });
});
