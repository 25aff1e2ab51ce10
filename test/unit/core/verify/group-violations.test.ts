import { expect, test } from 'vitest';
import { type Cause, violationMessage } from '#core/lab-api/texts/violation-messages.ts';
import type { Anomaly } from '#core/lab-api/views/verify-views.ts';
import { groupViolations, type Symptom } from '#core/verify/group-violations.ts';

/** Returns the symptom of one trial, from a text such as `lost:noRewind`. */
function toSymptom(text: string, id: number): Symptom {
  const [anomaly, cause] = text.split(':') as [Anomaly, Cause?];
  const headline = violationMessage(`verify.headline.${anomaly}`);
  return {
    anomaly,
    headline,
    input: null,
    outputs: [],
    story: [{ seq: id, text: headline }],
    cause: cause ? violationMessage(`verify.cause.${cause}`) : null,
    fix: null,
    lesson: '',
    applicationOutput: [],
    schedule: [],
    reproduced: { times: 0, of: 0 },
    trialIds: [id],
  };
}

function permute<T>(items: readonly T[]): T[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((item, index) => permute(items.toSpliced(index, 1)).map((rest) => [item, ...rest]));
}

test.each([
  ['lost:commitBeforeAck lost:earlyCommit lost:commitAfterFailedSend lost', [[0, 1, 2, 3]]],
  ['lost:commitBeforeAck lost:commitAfterFailedSend', [[0, 1]]],
  ['lost:acceptedBeforeAck lost:acceptedAfterFailedSend lost:weakAcks', [[0, 1], [2]]],
  ['lost:noRewind lost:noRewindAfterBrokerAbort lost:startsAtLatest lost', [[0, 1, 3], [2]]],
  ['lost duplicate:noTransaction', [[0], [1]]],
])('groups %s as %j in any order, and shows the first of each group', (texts, expected) => {
  for (const symptoms of permute(texts.split(' ').map(toSymptom))) {
    const violations = groupViolations(symptoms);
    expect(violations.map(({ trialIds: [shown, ...rest] }) => [shown, ...rest.sort()]).sort()).toEqual(
      expected,
    );
    for (const [index, { story, trialIds, snapshot }] of violations.entries())
      expect([story[0]?.seq, snapshot]).toEqual([trialIds[0], `failure-${index + 1}.fence`]);
  }
});

test('finds a root for every cause, so the table has no cycle', () => {
  const causes = Object.keys(violationMessage.templates).flatMap(
    (key) => /^verify\.cause\.(.+)/.exec(key)?.[1] ?? [],
  );
  const violations = groupViolations(causes.map((cause, id) => toSymptom(`lost:${cause}`, id)));
  expect(violations.flatMap(({ trialIds }) => trialIds)).toHaveLength(causes.length);
});
