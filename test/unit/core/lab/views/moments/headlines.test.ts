import { expect, it } from 'vitest';
import { PRESENT } from '#core/history/timeline.ts';
import { Headlines } from '#core/lab/views/moments/headlines.ts';

const KINDS = {
  click: { name: 'process', weight: 'action' },
  fault: { name: 'fenced', weight: 'fault' },
  timeout: { name: 'decided', weight: 'fault', isTimed: true },
  commit: { name: 'committed', weight: 'outcome' },
  abort: { name: 'aborted', weight: 'outcome' },
  write: { name: 'stored', weight: 'progress' },
  auto: { name: 'committed', weight: 'background' },
} as const;

function add(headlines: Headlines, moment: string, seq: number): void {
  const [second, processId, kind] = moment.split(' ') as [string, string, keyof typeof KINDS];
  headlines.add(
    { ...KINDS[kind], values: { kind }, processId, startSeq: seq },
    { seq, atMs: Number(second) * 1_000 },
  );
}

/** Returns each change of the live headline within a minute. A moment is written as its second, its client and its kind. */
function watch(moments: string): string {
  const headlines = new Headlines();
  const changes: string[] = [];
  let seq = 0;
  let announcedMs: number | undefined;
  for (let second = 0; second < 60; second++) {
    const added = moments.split(', ').filter((each) => each.startsWith(`${second} `));
    for (const each of added) add(headlines, each, ++seq);
    const { moment, untilMs } = headlines.findLive(PRESENT, second * 1_000);
    const text = `${moment?.processId} ${moment?.values['kind']}`;
    if (!changes.at(-1)?.endsWith(text)) {
      changes.push(`${second} ${text}`);
      // Without an event, the window reloads only at the announced time.
      if (added.length === 0) expect(announcedMs).toBe(second * 1_000);
    }
    announcedMs = untilMs;
  }
  return changes.join(', ');
}

const busy = (processId: string, seconds = 60) =>
  Array.from(
    { length: seconds / 2 },
    (_, index) => `${2 * index} ${processId} write, ${2 * index + 1} ${processId} commit`,
  ).join(', ');

it.each([
  ['clicks and faults', '0 A click, 1 B fault, 2 C click'],
  ['the runs of a program', '0 A write, 1 A commit, 2 B abort, 20 C write'],
  ['the outcome of a click', '0 A click, 1 A commit'],
  ['a repeated outcome of the write in the headline', '0 A commit, 1 A click, 2 A write, 3 A commit'],
  ['the timeout of the client in the headline', '0 A fault, 1 A timeout'],
  ['an outcome long after a fault', '0 A fault, 40 B commit, 41 B abort'],
])('shows %s at once', (_, moments) => {
  expect(watch(moments)).toBe(moments);
});

it.each([
  ['lets a timeout wait for a click', '0 A click, 1 B timeout', '0 A click, 8 B timeout'],
  ['shows the latest outcome after a fault', '0 A fault, 1 B commit, 2 C abort', '0 A fault, 8 C abort'],
  [
    'prefers an outcome to later writes',
    '0 A click, 1 B commit, 2 B write, 3 C write',
    '0 A click, 8 B commit',
  ],
  ['drops the writes that directly follow a fault', '0 A fault, 1 B write', '0 A fault'],
  ['never returns to an earlier moment', '0 A click, 1 B commit, 2 C click', '0 A click, 2 C click'],
  ['drops those after an outcome too', '0 A commit, 1 B write', '0 A commit'],
  ['shows a busy program that starts just after a click', `0 B click, ${busy('A')}`, '0 B click, 8 A commit'],
  [
    'returns to the commits of a busy program after its abort',
    `${busy('A')}, 6 A abort`,
    '0 A write, 1 A commit, 6 A abort, 14 A commit',
  ],
  [
    'lets a slow repetition wait for an outcome',
    '0 A commit, 8 B abort, 10 A commit',
    '0 A commit, 8 B abort, 16 A commit',
  ],
  ['ignores auto-send', '0 A click, 1 A auto, 30 A auto', '0 A click'],
  ['stands still for a busy program', busy('A'), '0 A write, 1 A commit'],
  ['stands still for two', `${busy('A')}, ${busy('B')}`, '0 B write, 1 B commit'],
  ['keeps an outcome beside a busy program', `${busy('A')}, 5 B abort`, '0 A write, 1 A commit, 5 B abort'],
  [
    'shows a program that starts beside a busy one',
    `${busy('A')}, 20 B write`,
    '0 A write, 1 A commit, 20 B write',
  ],
  [
    'shows the last outcome of a series',
    `${busy('A', 20)}, 5 B click`,
    '0 A write, 1 A commit, 5 B click, 27 A commit',
  ],
])('%s', (_, moments, expected) => {
  expect(watch(moments)).toBe(expected);
});

it('does not wait for a system clock that was set back', () => {
  const headlines = new Headlines();
  for (const [seq, moment] of ['3600 A click', '0 B commit'].entries()) add(headlines, moment, seq);
  expect(headlines.findLive(PRESENT, 0).moment?.processId).toBe('B');
});
