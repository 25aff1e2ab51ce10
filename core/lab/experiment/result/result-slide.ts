/** The last slide of a run that was played again: one result, or the results without and with a change. */
import { describeStep } from '#core/lab-api/experiment/describe-steps.ts';
import type { ExperimentStep, Omission } from '#core/lab-api/experiment/experiment.ts';
import type { ChangeList } from '#core/lab-api/experiment/experiment-contract.ts';
import type { ResultFigure, ResultPanel } from '#core/lab-api/experiment/result-figure.ts';
import type { ScenarioLanguage } from '#core/lab-api/views/scenario-text.ts';
import type { Bilingual } from '#core/lab-api/views/story-views.ts';
import { describeChanges, describeDelivery, describeFinding, shorten } from './describe-findings.ts';
import { drawResults } from './draw-result.ts';
import { type Difference, type Finding, type Findings, isFault, isNotable } from './findings.ts';
import { formatResultText as format, type ResultTextKey } from './result-text.ts';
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
  /** The topic that it draws, and all whose names or records it can quote. */
  readonly topic: string | undefined;
  readonly quotedTopics: readonly string[];
}

/** What a slide says besides its results. */
interface Circumstances {
  readonly changes: ChangeList | undefined;
  readonly omissions: readonly Omission[];
  /** The texts that end its body. */
  readonly remarks: readonly ResultTextKey[];
}

const inBoth = <T>(write: (language: ScenarioLanguage) => T): Bilingual<T> => ({
  en: write('en'),
  ko: write('ko'),
});

/** Returns the slide of one run. */
export function createOwnSlide(
  run: JudgedResult,
  { changes, omissions, remarks }: Circumstances,
): ResultSlide {
  const all = [...run.findings.values()];
  const [focus, ...others] = omitImplied(all.filter(isNotable).map((finding) => ({ finding })));
  const told = [
    ...others,
    ...all.flatMap((finding) => (/^(fenced|open)$/.test(finding.kind) ? { finding } : [])),
  ];
  const topic = focus?.finding.topic ?? findMainTopic(run.result);
  const also = told.slice(0, ALSO_MAX);
  const [drawing] = drawResults([topic], focus?.finding);
  const title = inBoth((language) => format(language, 'title.own'));
  return {
    text: inBoth((language) => {
      const change = changes && describeChanges(changes, language).name;
      const clause = summarize(run, topic, focus?.finding, language, !change).text;
      const body = [
        ...also.map((each) =>
          format(language, 'also', { clause: describeFinding(each, run.result, language) }),
        ),
        ...remarks.map((key) =>
          format(language, key, {
            isSimulated: changes !== undefined,
            hasAutoSends: omissions.includes('autoSend'),
          }),
        ),
      ];
      return {
        headline: format(language, change ? 'with' : 'sentence', { change: change ?? '', clause }),
        body: body.join(' '),
      };
    }),
    panels: drawing ? [{ ...drawing, title, verdict: judgePanel(run, topic, focus?.finding) }] : [],
    footnote: omissions.length > 0 ? inBoth((language) => describeOmissions(omissions, language)) : undefined,
    topic: topic?.name,
    quotedTopics: [topic, ...also.map(({ finding }) => finding.topic)].flatMap((each) => each?.name ?? []),
  };
}

/**
 * Returns the slide of a control and a changed run.
 * @param skipped The steps that only the control could perform.
 */
export function createPairSlide(
  runs: readonly [JudgedResult, JudgedResult],
  differences: readonly Difference[],
  skipped: readonly ExperimentStep[],
  { changes, omissions, remarks }: Circumstances & { readonly changes: ChangeList },
): ResultSlide {
  const [control, changed] = runs;
  const [first, ...others] = omitImplied(differences);
  const also = others.slice(0, ALSO_MAX);
  const focus = first?.finding ?? [...changed.findings.values()].find(isNotable);
  const topic =
    focus?.topic ?? findMainTopic(changed.result, focus?.process) ?? findMainTopic(control.result);
  const topics = runs.map(({ result }) => result.topics.find(({ id }) => id === topic?.id));
  const titles = [
    inBoth((language) => format(language, 'title.control', { isRepeated: !remarks.includes('notRepeated') })),
    inBoth((language) =>
      format(language, 'title.changed', { change: describeChanges(changes, language).name }),
    ),
  ] as const;
  const narrate = (language: ScenarioLanguage) => {
    const { name, sentence } = describeChanges(changes, language);
    const tell = (each: Difference) => describeFinding(each, changed.result, language);
    const summary = { clause: summarize(changed, topics[1], focus, language, true).text };
    const step = skipped[0] && shorten(describeStep(skipped[0], language, true), 40);
    const body = [
      first ? [] : format(language, 'sentence', summary),
      also.map((each) => format(language, 'also', { clause: tell(each) })),
      step ? format(language, 'skipped', { step, count: skipped.length - 1 }) : [],
      remarks.map((key) => format(language, key)),
    ];
    return {
      headline: format(language, 'with', {
        change: name,
        clause: first ? tell(first) : format(language, 'same'),
      }),
      body: body.flat().join(' '),
      footnote: [sentence, format(language, 'simulated'), describeOmissions(omissions, language)]
        .join(' ')
        .trim(),
    };
  };
  const texts = inBoth(narrate);
  return {
    text: inBoth((language) => ({ headline: texts[language].headline, body: texts[language].body })),
    panels: drawResults(topics, focus).map((drawing, index) => ({
      ...drawing,
      title: titles[index === 0 ? 0 : 1],
      verdict: judgePanel(index === 0 ? control : changed, topics[index], focus),
    })),
    footnote: inBoth((language) => texts[language].footnote),
    topic: topic?.name,
    quotedTopics: [topic, ...also.map(({ finding }) => finding.topic), ...(skipped[0]?.topics ?? [])].flatMap(
      (each) => each?.name ?? [],
    ),
  };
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
    own.find(({ kind, group }) => kind === focus?.kind && group?.id === focus.group?.id) ?? own[0];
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

function judgePanel(
  run: JudgedResult,
  topic: ResultTopic | undefined,
  focus?: Finding,
): ResultPanel['verdict'] {
  const { en, ko } = inBoth((language) => summarize(run, topic, focus, language, true));
  return { tone: en.tone, text: { en: en.text, ko: ko.text } };
}

function describeOmissions(omissions: readonly Omission[], language: ScenarioLanguage): string {
  const names = omissions.map((omission) => format(language, `omission.${omission}`));
  return names.length > 0 ? format(language, 'omissions', { omissions: names.join(', ') }) : '';
}
