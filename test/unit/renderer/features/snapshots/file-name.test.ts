import { expect, it } from 'vitest';
import { toFileName } from '../../../../../renderer/features/snapshots/export/file-name.ts';

it.each([
  [['Why was A fenced?'], 'why-was-a-fenced.fence'],
  [['좀비 펜싱: TV1'.normalize('NFD')], '좀비-펜싱-tv1.fence'],
  [['../..\\C:<orders>|*.exe'], 'c-orders-exe.fence'],
  [['', '?!', 'NUL', 'sandbox'], 'sandbox.fence'],
  [['🙂'], 'snapshot.fence'],
  [[`${'a'.repeat(58)} word`], `${'a'.repeat(58)}.fence`],
  [[`${'a'.repeat(55)} word b`], `${'a'.repeat(55)}-word.fence`],
  [['가'.repeat(70)], `${'가'.repeat(60)}.fence`],
  [[`${'a'.repeat(59)} b`], `${'a'.repeat(59)}.fence`],
])('names the file of %j %s', (titles, name) => {
  expect(toFileName(titles, 'fence')).toBe(name);
});
