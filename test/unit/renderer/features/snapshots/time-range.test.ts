import { expect, it } from 'vitest';
import { addDate } from '../../../../../renderer/features/logs/jump-target.ts';
import {
  isTimeRangeInvalid,
  validateTimeRange,
} from '../../../../../renderer/features/snapshots/export/time-range.ts';

it('accepts empty bounds and rejects invalid times and reversed ranges', () => {
  expect(validateTimeRange({ from: '', to: '' })).toBeUndefined();
  expect(validateTimeRange({ from: '@1000', to: '@1000' })).toBeUndefined();
  expect(validateTimeRange({ from: '@1000', to: '' })).toBeUndefined();
  expect(validateTimeRange({ from: 'yesterday', to: '' })).toBe('bad');
  expect(validateTimeRange({ from: '', to: '1042' })).toBe('bad');
  expect(validateTimeRange({ from: '@1001', to: '@1000' })).toBe('reversed');
});

it('accepts a clock time, and adds the date of the source to it', () => {
  expect(validateTimeRange({ from: '9:05', to: '10:00' })).toBeUndefined();
  expect(validateTimeRange({ from: '10:00', to: '9:05' })).toBe('reversed');
  const dayMs = new Date(2026, 10, 30, 23, 59).getTime();
  expect([' 9:05', '@1000', ''].map((text) => addDate(text, dayMs))).toEqual([
    '2026-11-30 9:05',
    '@1000',
    '',
  ]);
});

it('validates the entered times only when a time range is selected', () => {
  const timeRangeInputs = { from: 'yesterday', to: '' };
  expect(isTimeRangeInvalid({ timeRange: { kind: 'all' }, timeRangeInputs })).toBe(false);
  expect(
    isTimeRangeInvalid({ timeRange: { kind: 'between', fromMs: null, toMs: null }, timeRangeInputs }),
  ).toBe(true);
});
