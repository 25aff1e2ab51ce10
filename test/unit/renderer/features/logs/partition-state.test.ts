import { expect, test } from 'vitest';
import type { SourcePartitionView } from '#core/inspect/views/log-views.ts';
import type { FindingView } from '#core/lab-api/views/diagnosis-views.ts';
import { isPartitionProblem } from '../../../../../renderer/features/doctor/state/partition-problems.ts';
import { explainEmptyLog } from '../../../../../renderer/features/logs/empty-log.ts';

const ORDERS = { topic: 'orders', partition: 0 };
const OPEN = { openTransaction: { ...ORDERS, startOffset: 3 } };

test.each<[string, object, boolean]>([
  ['an overdue transaction', OPEN, true],
  ['a transaction within its timeout', { ...OPEN, isWithinTimeout: true }, false],
  ['a recent transaction', { ...OPEN, severity: 'info' }, false],
  ['its missing replica', { code: 'under-replicated', partitions: [0] }, true],
  ['the missing replica of another', { code: 'under-replicated', partitions: [1] }, false],
  ['a group’s deleted offset', { code: 'offset-below-log-start', partitions: [0] }, false],
  ['a client’s error', { evidence: [ORDERS] }, false],
])('decides whether a partition gets a warning sign for %s', (_, fields, expected) => {
  expect(isPartitionProblem({ severity: 'warning', ...ORDERS, ...fields } as FindingView, ORDERS)).toBe(
    expected,
  );
});

test.each<[object, boolean, string]>([
  [{}, false, 'opened.empty'],
  [{ isEndKnown: false, logStartOffset: 5 }, false, 'logs.unscanned'],
  [{ logStartOffset: 5 }, false, 'logs.deleted'],
  [{ logStartOffset: 5 }, true, 'opened.empty'],
  [{ corruptions: [{ kind: 'crc' }] }, false, 'opened.nothing'],
])('explains a table without rows: %j, single file: %s', (fields, isSingleFile, title) => {
  const view: object = { isEndKnown: true, logStartOffset: 0, segments: [{}], corruptions: [], ...fields };
  expect(explainEmptyLog(view as SourcePartitionView, { isLive: false, isLab: false, isSingleFile })[0]).toBe(
    title,
  );
});
