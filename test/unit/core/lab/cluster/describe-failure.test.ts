import { expect, test } from 'vitest';
import { describeFailure } from '#core/lab/cluster/describe-failure.ts';

test('describes a storage error by its cause and remedy', () => {
  const cause = Object.assign(new Error('ENOSPC: write'), { code: 'ENOSPC' });
  expect(describeFailure(new Error('not saved', { cause }))).toMatchObject({
    code: 'DISK_FAILED',
    message: expect.stringContaining('the disk is full; free up space'),
  });
});

test('does not blame the disk for a denied port', () => {
  const error = Object.assign(new Error('listen EACCES'), { code: 'EACCES', port: 80 });
  expect(describeFailure(error).code).toBe('FAILED');
});
