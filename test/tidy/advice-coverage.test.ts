import { expect, test } from 'vitest';
import * as lessons from '#core/course/lessons/lesson-exports.ts';
import { violationMessage } from '#core/lab-api/texts/violation-messages.ts';
import { ADVICE_CHECKS } from '../compat/advice/all-checks.ts';

test('every fix of verify has a check on Apache Kafka, and no check names a removed fix', () => {
  const isFix = (key: string) => /^verify\.(?!headline|story|cause|client)/.test(key);
  const covered = ADVICE_CHECKS.flatMap(({ covers }) => covers).filter(isFix);
  expect(new Set(covered)).toEqual(new Set(Object.keys(violationMessage.templates).filter(isFix)));
});

test('every lesson has a check on Apache Kafka', () => {
  const covered = ADVICE_CHECKS.flatMap(({ covers }) => covers);
  const unchecked = Object.values(lessons)
    .map(({ id }) => id)
    .filter((id) => !covered.includes(id));
  expect(unchecked).toEqual([]);
});
