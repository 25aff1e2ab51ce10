/** The verdict of a run that was played again, in as many words as fit its last slide. */
import { joinFirst } from '#core/base/join-first.ts';
import type { ScenarioLanguage } from '../views/scenario-text.ts';
import { contrastOutcomes } from './describe-outcomes.ts';
import { describeStep, hasOtherSteps, isKeyless } from './describe-steps.ts';
import { listActors } from './experiment-clients.ts';
import type { PlayedStep, RerunChanges, RerunView } from './experiment-contract.ts';
import { formatText, type TextParams } from './experiment-text.ts';

type Result = Pick<RerunView, 'changes' | 'played' | 'newTimeout' | 'end'>;
type Change = { readonly kind: 'setting' | 'version' | 'unticked' | 'added'; readonly params: TextParams };

/** The room in the headline of a slide and in one line of its body, in small Latin letters. */
const ROOM = { headline: 64, line: 120 };
const CONSUMER_KEYS = ['isolation.level', 'group.id'];
const NAME_LENGTH_MAX = 40;
const VALUE_LENGTH_MAX = 24;
/**
 * How much the body tells, in order of preference: the numbers of changes, of facts of each outcome, of named steps and of differing
 * steps. The later difference is often the point of the experiment, so it may begin a third line.
 */
const DETAILS = [
  { changes: 3, facts: 2, names: 2, steps: 2, lines: 2 },
  { changes: 3, facts: 1, names: 2, steps: 2, lines: 2 },
  { changes: 3, facts: 1, names: 1, steps: 2, lines: 2 },
  { changes: 3, facts: 1, names: 0, steps: 2, lines: 2.5 },
  { changes: 1, facts: 1, names: 0, steps: 2, lines: 2.5 },
  { changes: 1, facts: 1, names: 0, steps: 1, lines: 2.5 },
] as const;
type Detail = (typeof DETAILS)[number];

/** Returns what was changed and what followed. Both texts are plain, and may contain the user's. */
export function describeRerun(
  result: Result,
  language: ScenarioLanguage,
): { readonly headline: string; readonly body: string } {
  const changes = listChanges(result.changes, language);
  const verdict = result.end?.verdict ?? 'incomplete';
  const isCaused = changes.length > 0 && (verdict === 'same' || verdict === 'differs');
  const blame = (kind: Change['kind'] | 'count', params: TextParams) =>
    formatText(language, 'headline.changed', {
      cause: formatText(language, `cause.${kind}`, params),
      claim: verdict === 'same' ? limitSameness(result.changes) : verdict,
    });
  const named =
    isCaused && changes.length === 1
      ? changes.find(({ kind, params }) => measure(blame(kind, params)) <= ROOM.headline)
      : undefined;
  const tellChanges = (max: number): string => {
    if (named) return named.kind === 'setting' ? formatText(language, 'values', named.params) : '';
    const texts = changes.map(({ kind, params }) => formatText(language, `change.${kind}`, params));
    return texts.length > 0 ? formatText(language, 'changes', { changes: joinFirst(texts, max) }) : '';
  };
  const bodies = DETAILS.map((detail) =>
    [tellChanges(detail.changes), ...explainVerdict(result, detail, language)].filter(Boolean).join(' '),
  );
  const body = bodies.find((text, index) => measure(text) <= ROOM.line * (DETAILS[index]?.lines ?? 0));
  return {
    headline: isCaused
      ? blame(named?.kind ?? 'count', named?.params ?? { count: changes.length })
      : formatText(language, `headline.${verdict === 'incomplete' ? findFailure(result).kind : verdict}`),
    body: body ?? shorten(bodies.at(-1) ?? '', 2 * ROOM.line),
  };
}

/** Returns the first step that could not be repeated or compared. */
function findFailure({ played }: Result) {
  const failed = played.find(({ status, reason }) => status === 'skipped' || reason !== undefined);
  return { failed, kind: isKeyless(failed?.reason) ? 'keyless' : 'incomplete' } as const;
}

/** Returns the scope of the verdict `same`. Neither a step that only one run has nor what consumers read is compared. */
function limitSameness(changes: RerunChanges): 'same' | 'sameSteps' | 'sameWrites' {
  if (hasOtherSteps(changes)) return 'sameSteps';
  return changes.settings.some(({ key }) => CONSUMER_KEYS.includes(key)) ? 'sameWrites' : 'same';
}

function listChanges(
  { settings, transactionVersion, unticked, addedCount }: RerunChanges,
  language: ScenarioLanguage,
): Change[] {
  const changes = settings.map(({ process, key, ...values }): Change => {
    const unset = formatText(language, 'change.unset');
    const [was, value] = shortenPair(values.was ?? unset, values.value ?? unset);
    return { kind: 'setting', params: { process, key: shorten(key, NAME_LENGTH_MAX), was, value } };
  });
  if (transactionVersion)
    changes.unshift({
      kind: 'version',
      params: { ...transactionVersion, version: `TV${transactionVersion.value}` },
    });
  if (unticked.length > 0)
    changes.push({
      kind: 'unticked',
      params: { count: unticked.length, numbers: joinFirst(unticked.map(String), 4) },
    });
  if (addedCount > 0) changes.push({ kind: 'added', params: { count: addedCount } });
  return changes;
}

function explainVerdict(result: Result, detail: Detail, language: ScenarioLanguage): string[] {
  const { changes, played, end } = result;
  const nameStep = ({ number, step }: PlayedStep, hasName: boolean) =>
    formatText(language, 'step', {
      number,
      hasName,
      name: shorten(describeStep(step, language, hasOtherSteps(changes)), NAME_LENGTH_MAX),
    });
  if (end?.verdict === 'same') {
    const hasAutoSend = played.some(({ step }) => step.outcome.records.some((row) => row.isUncounted));
    const scope = limitSameness(changes);
    if (!hasAutoSend) return [formatText(language, scope)];
    return [
      formatText(language, scope === 'same' ? 'sameOutcomes' : scope),
      formatText(language, 'exceptAutoSend'),
    ];
  }
  if (end === null || end.verdict === 'incomplete') {
    const { failed, kind } = findFailure(result);
    return failed ? [formatText(language, kind, { step: nameStep(failed, true) })] : [];
  }
  const [first, ...others] = played
    .filter(({ status }) => status === 'differs' || status === 'timing')
    .map((each) => ({ each, ...contrastOutcomes(each.step.outcome, each.outcome, language, detail.facts) }));
  const isTiming = end.verdict === 'timing';
  const told = first
    ? [first, ...others.sort((a, b) => a.rank - b.rank)].slice(0, isTiming ? 1 : detail.steps)
    : [];
  return [
    isTiming ? describeTimeout(result, language) : '',
    ...told.map(({ each, text }, index) =>
      formatText(language, index === 0 ? 'first' : 'later', {
        step: nameStep(each, index < detail.names),
        contrast: text,
      }),
    ),
  ];
}

/** Names the first timeout that only one of the runs had. */
function describeTimeout({ played, newTimeout }: Result, language: ScenarioLanguage): string {
  const old = played.find(({ step, status }) => step.origin === 'timer' && status !== 'same');
  const found = newTimeout && newTimeout.number <= (old?.number ?? Infinity) ? newTimeout : old;
  if (found === undefined) return formatText(language, 'played.timing');
  const { number, step } = found;
  const timeout = step.call === 'consumers.expireSession' ? 'session.timeout.ms' : 'transaction.timeout.ms';
  return formatText(language, found === old ? 'timeout.old' : 'timeout.new', {
    timeout,
    number,
    process: listActors(step).join(', '),
  });
}

/** Estimates the width of a text in small Latin letters. */
function measure(text: string): number {
  return [...text].reduce(
    (sum, character) => sum + (character >= '\u2e80' ? 2 : /[A-Z]/.test(character) ? 1.3 : 1),
    0,
  );
}

function shorten(text: string, room: number): string {
  if (measure(text) <= room) return text;
  const characters = [...text].slice(0, room);
  while (measure(characters.join('')) > room - 1) characters.pop();
  return `${characters.join('')}…`;
}

/** Shortens two values so that they do not read alike: long ones lose most of the start that they share. */
function shortenPair(a: string, b: string): readonly [string, string] {
  const [first, second] = [[...a], [...b]];
  const differing = first.findIndex((character, index) => character !== second[index]);
  const isLong = Math.max(measure(a), measure(b)) > VALUE_LENGTH_MAX;
  const start = isLong ? Math.max(0, (differing < 0 ? first.length : differing) - 8) : 0;
  const cut = (characters: string[]) =>
    shorten((start > 0 ? '…' : '') + characters.slice(start).join(''), VALUE_LENGTH_MAX);
  return [cut(first), cut(second)];
}
