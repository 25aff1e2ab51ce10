import { expect, test } from 'vitest';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import type { VerifyReport } from '#core/lab-api/views/verify-views.ts';
import { describePage } from '#core/verify/format-report.ts';
import { VIOLATION } from '../../../support/verify/violation.ts';

const REPORT: VerifyReport = {
  result: 'failed',
  summary: VIOLATION.headline,
  trials: 9,
  trialDetails: [],
  violations: [VIOLATION, { ...VIOLATION, snapshot: 'failure-2.fence' }],
  notTried: [verifyMessage('verify.notTried.replay')],
  notes: [],
  risks: [],
  applicationOutput: [],
  seed: 1,
  elapsedMs: 0,
  remainingMs: null,
};
const OPTIONS = {
  commands: { read: 'psql postgres://user:secret@db' },
  port: 0,
  settleMs: 5000,
  allowsRestart: true,
  database: { host: 'secret', port: 5432 },
};

test('gives the cause, the fix and the replay command without the commands of the user', () => {
  const page = describePage(REPORT, OPTIONS);
  expect(page.en.sections.map(({ lines }) => lines.join())).toEqual([
    expect.stringContaining('Restart with SIGTERM'),
    VIOLATION.cause?.text,
    VIOLATION.fix?.text,
    'fencepost verify --replay failure-1.fence --settle 5 --allow-restart --database <host:port> --read "<read command>" -- <application command>',
    'instance-2: stored rec002x',
    expect.stringMatching(/^failure-2\.fence: .*unique key/),
    REPORT.notTried[0]?.text,
  ]);
  expect(JSON.stringify(page)).not.toContain('secret');
});

test('does not ask for the command of the bundled example', () => {
  expect(JSON.stringify(describePage(REPORT, { ...OPTIONS, isExample: true }))).not.toContain(
    '--replay failure',
  );
});

test('shows the risks of a pass, and the plan only on request', () => {
  const risks = [verifyMessage('verify.risk.oneBroker')];
  const { en } = describePage({ ...REPORT, result: 'passed', violations: [], risks }, OPTIONS);
  expect(en.sections).toMatchObject([
    { heading: 'Result' },
    { kind: 'list', lines: [risks[0]?.text] },
    { kind: 'details' },
  ]);
});

test('opens in the requested language', () => {
  const { language, ko } = describePage(REPORT, { ...OPTIONS, language: 'ko' });
  expect([language, ko.title]).toEqual(['ko', '애플리케이션이 레코드를 중복으로 기록합니다.']);
});
