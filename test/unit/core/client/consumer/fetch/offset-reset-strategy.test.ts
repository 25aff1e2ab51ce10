import { expect, test } from 'vitest';
import { parseOffsetReset } from '#core/client/consumer/fetch/position-initializer.ts';
import { SimClock } from '#core/sim/sim-clock.ts';

const clock = new SimClock(1_700_000_000_000);

test.each([
  ['earliest', -2],
  ['latest', -1],
  ['none', undefined],
  ['by_duration:P1D', 1_700_000_000_000 - 86_400_000],
  ['by_duration:PT1H30M', 1_700_000_000_000 - 5_400_000],
  ['by_duration:P2DT0.5S', 1_700_000_000_000 - 172_800_500],
  ['by_duration:+PT1,5S', 1_700_000_000_000 - 1500],
  ['by_duration:PT1H-30M', 1_700_000_000_000 - 1_800_000],
])('auto.offset.reset=%s maps to ListOffsets timestamp %s', (text, timestamp) => {
  expect(parseOffsetReset(text)(clock)).toBe(timestamp);
});

test.each([
  'first',
  'by_duration:',
  'by_duration:P',
  'by_duration:1D',
  'by_duration:PT',
  'by_duration:-PT1H',
])('rejects auto.offset.reset=%s', (text) => {
  expect(() => parseOffsetReset(text)).toThrow(
    /must be either 'earliest', 'latest', 'none' or of the format/,
  );
});
