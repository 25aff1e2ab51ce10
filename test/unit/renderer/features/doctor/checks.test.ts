import { expect, it } from 'vitest';
import { type DiagnosisView, REPLICA_CODES } from '#core/lab-api/views/diagnosis-views.ts';
import { listPassedChecks } from '../../../../../renderer/features/doctor/state/checks.ts';

it.each([
  [true, 'lso-blocked', REPLICA_CODES],
  [true, 'under-replicated', ['offline-partition', 'below-min-isr']],
  [true, 'below-min-isr', ['offline-partition']],
  [true, 'offline-partition', []],
  [false, 'lso-blocked', []],
])(
  'rules out only the replica problems that do not exist (live: %s, finding: %s)',
  (isLive, code, expected) => {
    const passed = listPassedChecks({
      isLive,
      findings: [{ code }],
      skipped: [],
      unobservable: [{ codes: ['producer-error'] }],
    } as unknown as DiagnosisView);
    expect(REPLICA_CODES.filter((each) => passed.includes(each))).toEqual(expected);
    expect(passed).not.toContain('producer-error');
    expect(passed).not.toContain(code);
  },
);
