import { describe, expect, it } from 'vitest';
import { parseJump } from '../../../../../renderer/features/logs/jump-target.ts';

describe('jump targets', () => {
  it('parses digits as an offset', () => {
    expect(parseJump(' 1042 ')).toEqual({ kind: 'offset', offset: 1042 });
  });

  it('parses @ followed by digits as a Unix timestamp in milliseconds', () => {
    expect(parseJump('@1764499320900')).toEqual({ kind: 'time', timestampMs: 1764499320900 });
  });

  it('parses a date and time in the given time zone, or else in local time', () => {
    expect(parseJump('2026-11-30T20:50:01Z')).toEqual({
      kind: 'time',
      timestampMs: Date.UTC(2026, 10, 30, 20, 50, 1),
    });
    expect(parseJump('2026-11-30 20:50')).toEqual({
      kind: 'time',
      timestampMs: new Date(2026, 10, 30, 20, 50).getTime(),
    });
    expect(parseJump('2026-11-30')).toEqual({
      kind: 'time',
      timestampMs: new Date(2026, 10, 30).getTime(),
    });
  });

  it('parses a clock time on the local day of a timestamp, if one is given', () => {
    const dayMs = new Date(2026, 10, 30, 23, 59).getTime();
    expect(parseJump('03:39:08.955', dayMs)).toEqual(parseJump('2026-11-30 03:39:08.955'));
    expect(parseJump('3:39', dayMs)).toEqual(parseJump('2026-11-30 03:39'));
    expect(parseJump('2026-11-30 3:39')).toEqual(parseJump('3:39', dayMs));
    expect(parseJump('25:00', dayMs)).toBeUndefined();
    expect(parseJump('03:39')).toBeUndefined();
  });

  it.each(['2026-02-30', '2026-02-29 09:00', '2026-04-31T00:00:00Z', '2026-11-301'])(
    'rejects the date %j',
    (text) => {
      expect(parseJump(text)).toBeUndefined();
      expect(parseJump(text.replace(/^2026-..-\d+/, '2028-02-29'))).toBeDefined();
    },
  );

  it.each(['', 'yesterday', '-1', '2026-13-45', '1.5', '@'])('rejects %j', (text) => {
    expect(parseJump(text)).toBeUndefined();
  });
});
