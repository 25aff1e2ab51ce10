import fs from 'node:fs';
import { beforeEach, describe, expect, test } from 'vitest';
import { isProcessAlive } from '#core/platform/node/process-info.ts';
import { runClean } from '#core/verify/trial/clean-run.ts';
import { SetupError } from '#core/verify/verify-host.ts';
import { requireFeature } from '../../../support/system/system-features.ts';
import { findConsumer, findService, READ_ROWS } from '../../../support/verify/applications.ts';
import { createDirectory, runSearch, SEARCH_TIMEOUT } from '../../../support/verify/run-search.ts';
import { withApplication } from '../../../support/verify/run-trial.ts';
import { WORKLOAD } from '../../../support/verify/workload.ts';

const HANG = 'sleep 600 & echo $! >> "$PIDS"; wait';
const FLOOD = 'yes & echo $! >> "$PIDS"; wait';
const DATABASE_DOWN = 'echo "connection refused" >&2; exit 2';

/** Each has the option, its command, and what the result must report. The first two wait a minute for the service to start. */
const CASES = [
  ['send', 'echo ECONNREFUSED; exit 1', /accepted no input.+--send exited with status 1: "ECONNREFUSED"/],
  ['send', HANG, /accepted no input.+--send did not end within 10 s/],
  ['read', HANG, /could not be read.+--read did not end within 10 s/],
  ['read', DATABASE_DOWN, /could not be read.+status 2: "connection refused"/],
  ['read', 'echo 42', /printed no input ID, only lines such as "42"/],
  ['read', 'true', /--read printed nothing/],
  ['reset', HANG, /--reset did not end within 10 s/],
  ['check', 'exit 2 #', /must exit with status 0 or 1/],
  ['send', FLOOD, /--send printed more than 20000 lines/],
  ['read', FLOOD, /--read printed more than 20000 lines/],
  ['read', 'echo rec004x', /printed rec004x before it was submitted/],
  ['read', 'echo rec001x rec002x', /several input IDs on one line/],
  ['reset', DATABASE_DOWN, /"connection refused".+Check that the database is running/],
] as const;

describe.concurrent('a bad command', SEARCH_TIMEOUT, () => {
  beforeEach((context) => requireFeature(context, 'shell'));

  test.for(CASES)(
    '--%s %s is inconclusive and leaves no process',
    async ([option, command, summary], context) => {
      const pidFile = `${createDirectory(context)}/pids`;
      const isService = option === 'send';
      // This service never listens.
      const application = isService ? ['sleep', '600'] : await findConsumer(context, 'KafkaJS', 'sink');
      const wrapper = ['sh', '-c', 'echo $$ >> "$0"; exec "$@"', pidFile, ...application];
      const report = await runSearch(context, wrapper, {
        workload: { ...WORKLOAD, ...(isService ? { inputs: [] } : { outputs: [] }) },
        commands: { ...(!isService && { read: READ_ROWS }), [option]: `PIDS="${pidFile}"; ${command}` },
        settleMs: 3_000,
      });
      expect(report).toMatchObject({
        result: 'inconclusive',
        summary: { text: expect.stringMatching(summary) },
      });
      const pids = fs.readFileSync(pidFile, { encoding: 'utf8', flag: 'a+' }).match(/\d+/g) ?? [];
      await context.expect.poll(() => pids.map(Number).filter((pid) => isProcessAlive(pid))).toEqual([]);
    },
  );

  test.for(['send', 'read', 'reset'] as const)(
    '--%s that does not exist is a usage error',
    async (option, context) => {
      const search = runSearch(context, findService('waits'), {
        workload: { ...WORKLOAD, inputs: [] },
        commands: { send: 'false', [option]: 'no-such-program' },
      });
      await expect(search).rejects.toThrow(SetupError);
      await expect(search).rejects.toThrow(`The shell cannot run --${option}`);
    },
  );

  test('--read may fail for as long as the application takes to start', async (context) => {
    const log = `${createDirectory(context)}/failures`;
    const application = await findConsumer(context, 'KafkaJS', 'sink');
    // A failed read is repeated after 0.5 s, so these failures outlast the 10 s that are allowed otherwise.
    const script = 'until [ "$(cat "$0" | wc -l)" -gt 22 ]; do sleep 0.2; done; exec "$@"';
    const { output } = await withApplication(
      ['sh', '-c', script, log, ...application],
      { workload: { outputs: [] }, commands: { read: `${READ_ROWS} 2>> "${log}"` }, settleMs: 10_000 },
      (trial) => runClean(trial, { isBatched: false, first: undefined }),
    );
    expect(output).toHaveLength(WORKLOAD.count);
  });
});
