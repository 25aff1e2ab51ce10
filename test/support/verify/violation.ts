import { violationMessage } from '#core/lab-api/texts/violation-messages.ts';
import type { ViolationView } from '#core/lab-api/views/verify-views.ts';

/** A duplicate row, with its cause and fix. */
export const VIOLATION: ViolationView = {
  anomaly: 'duplicate',
  headline: violationMessage('verify.headline.duplicate'),
  input: null,
  outputs: [],
  story: [],
  cause: violationMessage('verify.cause.noUniqueKey'),
  fix: violationMessage('verify.fix.noUniqueKey'),
  lesson: 'duplicates',
  applicationOutput: [{ instance: 2, text: 'stored rec002x' }],
  schedule: [{ kind: 'restart', step: 2, nth: 1 }],
  reproduced: { times: 3, of: 3 },
  trialIds: [4],
  snapshot: 'failure-1.fence',
};
