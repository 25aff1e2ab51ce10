/** The last slide of a run that was played again: one result, or the results without and with a change. */

import type { ExperimentStep, Omission } from '#core/lab-api/experiment/experiment.ts';
import type { ChangeList } from '#core/lab-api/experiment/experiment-contract.ts';
import type { ResultFigure, ResultVerdict } from '#core/lab-api/experiment/result-figure.ts';
import { describeStep } from '#core/lab-api/texts/experiment/describe-steps.ts';
import type { Bilingual, ScenarioLanguage } from '#core/lab-api/views/scenario-text.ts';
import {
  describeChanges,
  describeDelivery,
  describeFinding,
  describeOmissions,
  shorten,
} from './describe-findings.ts';
import { drawResults } from './draw-result.ts';
import { type Difference, type Finding, type Findings, isFault, isNotable } from './findings.ts';
import { formatResultText as format, inBoth, type ResultTextKey } from './result-text.ts';
import type { ResultTopic, RunResult } from './run-result.ts';

/** The number of further findings that the body names. */
const ALSO_MAX = 2;

/** A result with its findings. */
export interface JudgedResult {
  readonly result: RunResult;
  readonly findings: Findings;
}

/** A slide without a position in a history. */
export interface ResultSlide extends Pick<ResultFigure, 'panels' | 'footnote'> {
  readonly text: Bilingual<{ readonly headline: string; readonly body: string }>;
  /** Its first finding or difference, for a list of questions. */
  readonly summary: ResultVerdict;
  /** The topic that it draws, and all whose names or records it can quote. */
  readonly topic: string | undefined;
  readonly quotedTopics: readonly string[];
}

/** The contents of a slide besides its results. */
interface Circumstances {
  readonly changes: ChangeList | undefined;
  readonly omissions: readonly Omission[];
  /** The texts that end its body. */
  readonly remarks: readonly ResultTextKey[];
}

/** How a changed run differs from its control. */
interface Comparison {
  readonly control: JudgedResult;
  readonly differences: readonly Difference[];
  /** The steps that only the control could perform. */
  readonly skipped: readonly ExperimentStep[];
}

/** Returns the slide of a run, alone or below its control. */
export function createSlide(
  run: JudgedResult,
  { changes, omissions, remarks }: Circumstances,
  { control, differences = [], skipped = [] }: Partial<Comparison> = {},
): ResultSlide {
  const all = [...run.findings.values()];
  const leading = all.find(isLeading);
  const others = all.filter(
    (each) => each !== leading && (isNotable(each) || /^(fenced|open)$/.test(each.kind)),
  );
  const told = omitImplied(
    control ? differences : [leading ?? [], others].flat().map((finding) => ({ finding })),
  );
  const first = control || leading ? told.shift() : undefined;
  const also = told.slice(0, ALSO_MAX);
  const focus = first?.finding ?? leading;
  const runs = control ? [control, run] : [run];
  const topic =
    focus?.topic ?? runs.map(({ result }) => findMainTopic(result, focus?.process)).findLast(Boolean);
  const topics = runs.map(({ result }) => result.topics.find(({ id }) => id === topic?.id));
  const isDoubtful = remarks.includes('dependsOnTiming') || remarks.includes('notRepeated');
  const texts = inBoth((language) => {
    const { name: change = '', sentence = '' } = changes ? describeChanges(changes, language) : {};
    const params = {
      ...{ change, isSimulated: change !== '', isRepeated: !remarks.includes('notRepeated') },
      hasAutoSends: omissions.includes('autoSend'),
    };
    const write = (key: ResultTextKey, own = {}) => format(language, key, { ...params, ...own });
    const tell = (each: (typeof told)[number]) => describeFinding(each, run.result, language);
    const summary = summarize(run, topics.at(-1), focus, language, !change || control !== undefined).text;
    const step = skipped[0] && shorten(describeStep(skipped[0], language, true), 40);
    const body = [
      control && !first ? write('sentence', { clause: summary }) : [],
      also.map((each) => write('also', { clause: tell(each) })),
      told.length > ALSO_MAX ? write('more', { count: told.length - ALSO_MAX }) : [],
      step ? write('skipped', { step, count: skipped.length - 1 }) : [],
      remarks.map((key) => write(key)),
    ];
    const clause = first ? tell(first) : control ? write('summary.same') : summary;
    return {
      headline: write(change ? 'with' : 'sentence', {
        clause: first ? tell(first) : control ? write('same') : summary,
      }),
      body: body.flat().join(' '),
      titles: control ? [write('title.control'), write('title.changed')] : [write('title.own')],
      footnote: [...(control ? [sentence, write('simulated')] : []), describeOmissions(omissions, language)]
        .join(' ')
        .trim(),
      summary: isDoubtful ? write('summary.timing', { clause }) : clause,
    };
  });
  const isWorse = first !== undefined && isFault(first.finding) && !('isGone' in first && first.isGone);
  // A tick covers the whole changed run, and is given only to a change that brought it about.
  const { tone } = summarize(run, topics.at(-1), focus, 'en', true);
  const isBetter = tone === 'holds' && (!control || (first !== undefined && isNotable(first.finding)));
  return {
    text: inBoth((language) => ({ headline: texts[language].headline, body: texts[language].body })),
    summary: {
      tone: isWorse ? 'fails' : isBetter && !isDoubtful ? 'holds' : 'plain',
      text: inBoth((language) => texts[language].summary),
    },
    panels: drawResults(topics, focus).map((drawing, index) => {
      const { en, ko } = inBoth((language) =>
        summarize(runs[index] ?? run, topics[index], focus, language, true),
      );
      const title = inBoth((language) => texts[language].titles[index] ?? '');
      return { ...drawing, title, verdict: { tone: en.tone, text: { en: en.text, ko: ko.text } } };
    }),
    footnote: texts.en.footnote ? inBoth((language) => texts[language].footnote) : undefined,
    topic: topic?.name,
    quotedTopics: [topic, ...also.map(({ finding }) => finding.topic), ...(skipped[0]?.topics ?? [])].flatMap(
      (each) => each?.name ?? [],
    ),
  };
}

/** A record that is not stored, such as a zombie's, tells less than what the consumers receive. It only rules out a tick. */
function isLeading(finding: Finding): boolean {
  return isNotable(finding) && finding.kind !== 'notStored';
}

/** Leaves out what follows from a more telling finding: that a lost record is not stored, for example. */
function omitImplied<Told extends Pick<Difference, 'finding'>>(all: readonly Told[]): Told[] {
  const told = new Set<string>();
  return all.filter(({ finding }) => {
    const ids = [...finding.items.values()].map(({ record }) => `${finding.topic?.id} ${record?.id}`);
    const isNew = finding.topic === undefined || isFault(finding) || ids.some((id) => !told.has(id));
    for (const id of ids) told.add(id);
    return isNew;
  });
}

/** Returns the topic of a client, or else the one that tells the most: at the end of a pipeline, with a consumer, with the most records. */
function findMainTopic({ topics }: RunResult, process?: string): ResultTopic | undefined {
  const rank = ({ producers, groups, records }: ResultTopic) => [
    Number(producers.some(({ id }) => id === process)),
    Number(records.length > 0),
    Number(groups.some(({ isProcessor }) => !isProcessor)) -
      Number(groups.some(({ isProcessor }) => isProcessor)),
    records.length,
  ];
  return topics.toSorted((a, b) => {
    const other = rank(a);
    return rank(b).reduce((order, value, index) => order || value - (other[index] ?? 0), 0);
  })[0];
}

/** Returns the clause about a run's topic: its finding like `focus`, or its most telling one, or else that each record is delivered once. */
function summarize(
  { result, findings }: JudgedResult,
  topic: ResultTopic | undefined,
  focus: Finding | undefined,
  language: ScenarioLanguage,
  isStart: boolean,
): { readonly text: string; readonly tone: 'holds' | 'fails' | 'plain' } {
  const notable = [...findings.values()].filter(isNotable);
  const own = notable.filter((each) => each.topic === topic);
  const finding =
    own.find(({ kind, group }) => kind === focus?.kind && group?.id === focus.group?.id) ??
    own.find(isLeading);
  if (finding)
    return {
      text: describeFinding({ finding }, result, language),
      tone: isFault(finding) ? 'fails' : 'plain',
    };
  const { groups = [] } = topic ?? {};
  const group = groups.find(({ id }) => id === focus?.group?.id) ?? groups.find((each) => !each.isProcessor);
  const { text, count } = describeDelivery(result, topic, group ?? groups[0], language, isStart);
  // A tick is taken to cover the whole run, and a record of an open transaction can still be aborted.
  const isSettled = notable.length === 0 && !group?.received.some(({ status }) => status === 'open');
  return { text, tone: count > 0 && isSettled ? 'holds' : 'plain' };
}
