import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { readEntries, writeEntries } from '../../../support/snapshot/edit-archive.ts';
import { runCli } from '../../../support/system/cli.ts';
import { fixturePath } from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';
import { findConsumer, READ_ROWS } from '../../../support/verify/applications.ts';
import { createDirectory, runSearch, SEARCH_TIMEOUT } from '../../../support/verify/run-search.ts';
import { toFault, WORKLOAD } from '../../../support/verify/workload.ts';

/** Version 0.2.0 saved this duplicate, under a zombie at Produce. */
const OLD_FAILURE = fixturePath('snapshots/verify-0.2.0.fence');

describe.concurrent('fencepost verify', SEARCH_TIMEOUT, () => {
  test.for([
    [[], 3],
    [['--allow-restart'], 0],
  ] as const)(
    'saves and reports a forced restart, which with %j gives status %i',
    async ([options, status], context) => {
      requireFeature(context, 'signals');
      const command = await findConsumer(context, 'KafkaJS', 'hangs-on-error');
      const out = createDirectory(context);
      const result = await runCli(
        'verify',
        '--replay',
        OLD_FAILURE,
        '--settle',
        '15',
        '--budget',
        '1',
        '--out',
        out,
        ...options,
        '--',
        ...command,
      );
      const [last, other] = status === 0 ? [result.out, result.err] : [result.err, result.out];
      expect(result.status).toBe(status);
      expect(last).toMatch(/only after a forced restart: 1\.\n(Untested risks:\n( {2}- .+\n)+)?$/);
      expect(/The last output of instance-1:\n.*processing/s.test(result.out)).toBe(status === 3);
      expect(fs.readFileSync(`${out}/report.html`, 'utf8')).toContain('instance-1 makes no progress');
      expect(other).not.toContain('forced restart: 1');
      expect(fs.readdirSync(out)).toEqual(['report.html', expect.stringMatching(/^trial-\d+\.fence$/)]);
    },
  );

  test('replays a failure that version 0.2.0 saved, which passes once the mistake is fixed', async (context) => {
    requireFeature(context, 'signals');
    const out = createDirectory(context);
    const replay = async (mode: string) =>
      runCli(
        'verify',
        '--replay',
        OLD_FAILURE,
        '--out',
        `${out}/${mode}`,
        ...(mode === 'transactional' ? ['--verbose'] : []),
        '--junit',
        `${out}/${mode}.xml`,
        '--',
        ...(await findConsumer(context, 'KafkaJS', mode)),
      );
    fs.mkdirSync(`${out}/transactional`);
    fs.writeFileSync(`${out}/transactional/failure-1.fence`, '');
    const [faulty, fixed] = await Promise.all([replay('at-least-once'), replay('transactional')]);
    expect(faulty).toMatchObject({ status: 1, out: expect.stringMatching(/DUPLICATE.+Cause.+--replay/s) });
    expect(faulty.out).not.toContain('Not tried');
    expect(fixed).toMatchObject({
      status: 0,
      out: expect.stringMatching(
        /Not tried.+No violation\. Replays of the fault: 10\..+exactly-once.+Only the replayed fault/s,
      ),
    });
    expect(fs.readdirSync(`${out}/transactional`)).toEqual(['report.html']);
    expect(fs.readFileSync(`${out}/at-least-once.xml`, 'utf8')).toContain('<failure message="duplicate">');
  });

  test('stores no command in a log snapshot, and runs none that is planted in one', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'sink');
    const { outDirectory: out } = await runSearch(context, command, {
      workload: { ...WORKLOAD, outputs: [] },
      commands: { read: READ_ROWS, reset: 'echo secret' },
      replay: [toFault('kill before OffsetCommit')],
    });
    const entries = await readEntries(`${out}/failure-1.fence`);
    expect([...entries].filter(([, data]) => /secret|rows"|application\.cjs/.test(String(data)))).toEqual([]);

    const attack = `echo > "${out}/attacked"`;
    const commands = { send: attack, read: attack, reset: attack, check: attack };
    const planted = { ...commands, commands, command: ['sh', '-c', attack] };
    const { definition, ...scenario } = JSON.parse(String(entries.get('scenario.json')));
    const forged = { ...definition, ...planted, workload: { ...definition.workload, ...planted } };
    const path = `${out}/planted.fence`;
    writeEntries(
      path,
      entries.set('scenario.json', Buffer.from(JSON.stringify({ ...scenario, definition: forged }))),
    );
    const replay = (...options: string[]) =>
      runCli('verify', '--replay', path, '--out', `${out}/replay`, ...options, '--', ...command);
    expect([await runCli('open', path), await replay(), await replay('--read', READ_ROWS)]).toMatchObject([
      { status: 0 },
      { status: 2, err: expect.stringContaining('needs --read again') },
      { status: 1, out: expect.stringContaining('DUPLICATE') },
    ]);
    expect(fs.existsSync(`${out}/attacked`)).toBe(false);
  });

  test('gives status 3 and the time of a full search if the budget ends first', async (context) => {
    const command = await findConsumer(context, 'KafkaJS', 'transactional');
    const options = ['--input', 'orders', '--output', 'invoices', '--count', '3', '--budget', '1'];
    expect(
      await runCli('verify', ...options, '--out', createDirectory(context), '--', ...command),
    ).toMatchObject({
      status: 3,
      err: expect.stringMatching(
        /budget ended before (\d+) of \1 single faults\. A full search needs about \d+ s/,
      ),
    });
  });
});
