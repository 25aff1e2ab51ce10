import { describe, expect, it } from 'vitest';
import { LaneMotion, parseDuration } from '../../../../renderer/drawings/lane/lane-motion.ts';

describe('motion', () => {
  const at = (logEndOffset: number, nowMs: number) => ({
    name: 'orders-0',
    logEndOffset,
    refusedCount: 0,
    nowMs,
  });

  it('moves only what arrived with the last change', () => {
    const motion = new LaneMotion();
    motion.observe(at(5, 0));
    expect(motion.isFresh(4)).toBe(false);
    motion.observe(at(7, 10));
    expect([motion.isFresh(4), motion.isFresh(5), motion.isFresh(6)]).toEqual([false, true, true]);
  });

  it('is off above twenty records a second', () => {
    const motion = new LaneMotion();
    motion.observe(at(0, 0));
    motion.observe(at(21, 100));
    expect(motion.isFresh(20)).toBe(false);
    motion.observe(at(22, 1500));
    expect(motion.isFresh(21)).toBe(true);
  });

  it('starts anew with another partition or a log that became shorter', () => {
    const motion = new LaneMotion();
    motion.observe(at(5, 0));
    motion.observe(at(2, 10));
    expect(motion.isFresh(1)).toBe(false);
  });

  it('reads durations of tokens', () => {
    expect([parseDuration('420ms'), parseDuration('.42s'), parseDuration('0ms'), parseDuration('')]).toEqual([
      420, 420, 0, 0,
    ]);
  });
});
