import { describe, expect, test } from 'vitest';
import { Task } from '#core/base/task.ts';
import { CATALOGUE, COURSE_TEXT } from '#core/course/catalogue.ts';
import { atLeastOnce as scenario } from '#core/course/delivery/at-least-once/scenario.ts';
import { KAFKA_4_TV2 as variant } from '#core/lab/runs/scenarios/scenario.ts';
import { ScenarioRun } from '#core/lab/runs/scenarios/scenario-run.ts';
import type { LessonSettings } from '#core/lab-api/views/lesson-views.ts';
import type { ScenarioResult, ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { rateMatch } from '../../../../../renderer/features/course/course-search.ts';
import { formatHeadline } from '../../../../../renderer/features/course/lesson/lesson-headline.ts';
import {
  getEventRange,
  groupPanels,
  listPages,
  selectSharedSettings,
} from '../../../../../renderer/features/course/lesson/lesson-pages.ts';
import { createTranslator } from '../../../../../renderer/i18n/messages.svelte.ts';

/** Omits the scenario's own headline for edited runs, so that the default one is tested. */
const { observation: _, ...messages } = scenario.text.en;

/** Returns a run of two steps with a question between them, whose only check has the given result. */
async function createRun(
  result: ScenarioResult,
  edits: LessonSettings | null = null,
): Promise<ScenarioRunView> {
  const clock = new SimClock();
  const run = new ScenarioRun({
    clock,
    task: new Task({ clock }),
    scenario,
    runId: 1,
    variant,
    edits,
    onChange: () => undefined,
  });
  await run.step('start', () => run.addTopic('t', 1));
  run.askQuestion();
  await run.step('lostAck', () =>
    run.check({ claim: 'C17', id: 'once', expected: '', observed: '', result, sources: [], refs: [] }),
  );
  run.positions.push(
    { step: 'start', panel: null, untilSeq: 10 },
    { step: 'lostAck', panel: 'left', untilSeq: 15 },
    { step: 'lostAck', panel: null, untilSeq: 20 },
  );
  const totals = [
    {
      topic: 't',
      records: 1,
      batches: 1,
      abortMarkers: 0,
      deduplicated: 1,
      failed: 0,
      openRecords: 0,
      truncatedRecords: 0,
    },
  ];
  run.recording = { endSeq: 30, totals };
  run.end({ state: 'done' });
  return run.view();
}

function listHeadlines(run: ScenarioRunView): readonly string[] {
  const text = createTranslator(() => 'en');
  return listPages(run).map((page) => formatHeadline({ run, messages, text }, page).title);
}

describe('lesson pages', () => {
  test("hide later events at the question, and prefer a panel's own position", async () => {
    const run = await createRun('passed');
    const pages = listPages(run);
    const listEnds = (panel: string) => pages.map((page) => getEventRange(run, page, panel).untilSeq);
    expect(pages.map(({ kind }) => kind)).toEqual(['setup', 'step', 'predict', 'step', 'result']);
    expect(listEnds('left')).toEqual([0, 10, 10, 15, 15]);
    expect(listEnds('right')).toEqual([0, 10, 10, 20, 20]);
  });

  test.each([
    ['ab', true, [2]],
    ['aa', false, [1, 1]],
    ['aaa', true, [1, 1, 1]],
    ['aab', true, [2, 1]],
  ])('group the panels of the steps %s (wide: %s) into tabs of %j', (steps, isWide, sizes) => {
    const panels = [...steps].map((step, i) => ({
      id: `${i}`,
      clientIds: [],
      topics: [],
      settings: {},
      steps: [step],
    }));
    expect(groupPanels(panels, isWide).map(({ length }) => length)).toEqual(sizes);
  });
});

describe('lesson headlines', () => {
  test('follow the script if the checks pass', async () => {
    expect(listHeadlines(await createRun('passed')).slice(-2)).toEqual([
      messages.steps['lostAck'],
      messages.result,
    ]);
  });

  test.each([
    ['failed', null, /^Failed/],
    ['inconclusive', null, /^Inconclusive/],
    ['passed', { acks: '1' }, /^The broker stored 1 record\. 1 retry was deduplicated\.$/],
  ] as const)('omit the script after a %s check with the edits %j', async (result, edits, expected) => {
    const headlines = listHeadlines(await createRun(result, edits));
    expect(headlines).not.toContain(messages.steps['lostAck']);
    expect(headlines.at(-1)).toMatch(expected);
  });

  test.each([
    ['transaction.timeout.ms', /transaction\.timeout\.ms is above 15,000 ms/],
    [undefined, /^The scenario could not continue/],
  ])('explain an early end with the unawaited setting %s', async (unawaitedSetting, expected) => {
    const run = { ...(await createRun('passed', { acks: '1' })), state: 'failed', unawaitedSetting } as const;
    const source = { run, messages, text: createTranslator(() => 'en') };
    expect(formatHeadline(source, { kind: 'result', step: undefined }).detail).toMatch(expected);
  });
});

describe('course search', () => {
  const findClaims = (query: string) =>
    CATALOGUE.filter((entry) => rateMatch(COURSE_TEXT, entry, query) > 0).flatMap(({ claims }) => claims);

  test.each([
    ['lso', 'C38'],
    ['적어도 한번', 'C17'],
    ['ack lost', 'C17'],
    ['Why do retries duplicate?', 'C17'],
    ['왜 중복?', 'C17'],
    ['중복없는 전송', 'C20'],
    ['exactly-once', 'C29'],
    ['라운드로빈', 'C04'],
    ['좀비', 'C39'],
    ['beginTransaction(', 'C32'],
  ])('finds "%s" in %s', (query, claim) => {
    expect(findClaims(query)).toContain(claim);
  });

  test.each(['ticky', '?', '.*', '[\\'])('finds nothing for "%s"', (query) => {
    expect(findClaims(query)).toEqual([]);
  });
});

test('the settings line omits settings that the visible panels or charts do not use', () => {
  const settings = { 'batch.size': '16384', 'linger.ms': '300' };
  const panel = { id: '', clientIds: [], topics: [], settings: {}, steps: [] };
  expect(selectSharedSettings(settings, [panel])).toEqual(settings);
  expect(selectSharedSettings(settings, [panel, { ...panel, settings: { 'linger.ms': '0' } }])).toEqual({
    'batch.size': '16384',
  });
  expect(selectSharedSettings(settings, [{ ...panel, usesDefaults: true }])).toEqual({});
  expect(selectSharedSettings(settings, [])).toEqual({});
});
