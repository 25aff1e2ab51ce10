/** Puts the result of a scenario into words, for the window and the command line. */
import { formatMessage } from '#core/base/format-message.ts';
import { getOwn } from '#core/base/get-own.ts';
import type { ScenarioLanguage, ScenarioText, Statement } from '../views/scenario-text.ts';
import type { ClaimOutcome, ScenarioCheckView, ScenarioVariant } from '../views/scenario-views.ts';

const en = {
  onRelease: 'On Kafka {variant} this {holds, select, true {holds} other {does not hold}}.',
  inRun: 'In this run this {holds, select, true {holds} other {does not hold}}.',
  since: '{holds, select, true {It first held in {version}} other {It holds only from {version} on}}.',
  until:
    '{holds, select, true {From {version} on it no longer holds} false {It held before {version}} other {It holds only before {version}}}.',
  measured: 'The figures depend on the load and on this computer.',
  unjudged: 'This run measured {value}.',
  untested: 'This run does not test this statement.',
  failed: 'No result: the run did not behave as Apache Kafka does. The unexpected values are marked.',
  unfinished: 'No result: the run did not finish.',
  inconclusive:
    'No result: a timing was outside its expected range, possibly because this computer is busy. Close other programs and run again.',
  misconception: 'Often taught instead of {claim}:',
  observed: 'Observed on the built-in broker, which emulates Kafka {variant}',
  expected: 'unexpected; expected {expected}',
  totals:
    'Results: {passed} as on Apache Kafka, {failed} unexpected, {inconclusive} inconclusive, {observed} measured',
  /** Words for the identifiers in observed values that are not Kafka's own names. */
  words: {
    NONE: 'no error',
    '[]': 'none',
    RoundRobin: 'round robin:',
    Sticky: 'sticky 2.4:',
    BuiltIn: 'sticky 3.3+:',
  },
  sources: {
    measured: 'measured on the built-in broker',
    recorded: 'recorded from a real client',
    'emulated-client': 'older clients are emulated',
  },
};

const ko: typeof en = {
  onRelease: 'Kafka {variant}에서는 이 설명이 {holds, select, true {맞습니다} other {맞지 않습니다}}.',
  inRun: '이번 실행에서는 이 설명이 {holds, select, true {맞습니다} other {맞지 않습니다}}.',
  since: '이 동작은 {version}에서 처음 적용되었습니다.',
  until:
    '{holds, select, true {{version}부터는 맞지 않습니다} false {{version} 미만에서는 맞았습니다} other {{version} 미만에서만 맞습니다}}.',
  measured: '수치는 부하와 컴퓨터에 따라 달라집니다.',
  unjudged: '이번 실행의 측정값: {value}.',
  untested: '이번 실행에서는 이 설명을 검사하지 않습니다.',
  failed: '판단할 수 없습니다. Apache Kafka와 다르게 동작했으며, 예상과 다른 값을 표시했습니다.',
  unfinished: '판단할 수 없습니다. 실행이 끝나지 않았습니다.',
  inconclusive:
    '판단할 수 없습니다. 측정값이 예상 범위를 벗어났습니다. 컴퓨터의 부하가 높기 때문일 수 있으니 다른 프로그램을 닫고 다시 실행하세요.',
  misconception: '{claim} 대신 흔히 하는 설명:',
  observed: '내장 브로커에서 관찰한 값(Kafka {variant} 에뮬레이션)',
  expected: '예상과 다름. 예상한 값: {expected}',
  totals:
    '결과: Apache Kafka와 같음 {passed}개, 예상과 다름 {failed}개, 판단 불가 {inconclusive}개, 측정 {observed}개',
  words: {
    NONE: '오류 없음',
    '[]': '없음',
    RoundRobin: '라운드 로빈:',
    Sticky: '스티키 2.4:',
    BuiltIn: '스티키 3.3+:',
  },
  sources: {
    measured: '내장 브로커에서 측정',
    recorded: '실제 클라이언트 기록',
    'emulated-client': '구버전 클라이언트는 에뮬레이션',
  },
};

/** The wording of results in each language. */
export const CLAIM_MESSAGES = { en, ko };

/** A check of a live or a stored run. */
export type ObservedCheck = Omit<ScenarioCheckView, 'claim' | 'refs'>;

/** What one run found out about one claim. */
export interface ClaimRun {
  readonly outcome: ClaimOutcome;
  readonly checks: readonly ObservedCheck[];
  /** From `formatVariant`. Null if a log snapshot does not store it. */
  readonly variant: string | null;
  /** Undefined for a scenario of another version. */
  readonly text: ScenarioText | undefined;
  readonly language: ScenarioLanguage;
}

/** A run's answer to one statement. `holds` is undefined if the run does not decide it. */
export interface Judgement {
  readonly holds?: boolean | undefined;
  readonly sentence: string;
  /** The observation that decides a misconception. */
  readonly evidence?: string;
}

/**
 * Formats a variant as client release and transaction version: `4.3.1 TV2`. The transaction version is omitted for clients before 4.0,
 * and if it is the same in all `variants`.
 */
export function formatVariant(
  { profile, release = profile, transactionVersion }: ScenarioVariant,
  variants?: readonly ScenarioVariant[],
): string {
  const isFixed = variants?.every((other) => other.transactionVersion === transactionVersion);
  return profile === '4.x' && !isFixed ? `${release} TV${transactionVersion}` : release;
}

function formatHolds(holds: boolean, { variant, language }: ClaimRun): string {
  const { inRun, onRelease } = CLAIM_MESSAGES[language];
  return formatMessage(variant === null ? inRun : onRelease, { variant: variant ?? '', holds: `${holds}` });
}

/** Returns why a run decides nothing, or undefined if it ran as expected. */
function findNoResult({ outcome: { result, ok }, language }: ClaimRun): Judgement | undefined {
  if (result !== 'failed' && result !== 'inconclusive') return undefined;
  return { sentence: CLAIM_MESSAGES[language][result === 'inconclusive' && !ok ? 'unfinished' : result] };
}

/** Returns whether a claim's own statement held in a run. A passed run only matched Kafka, and so can also refute the statement. */
export function judgeClaim(run: ClaimRun): Judgement {
  const noResult = findNoResult(run);
  if (noResult) return noResult;
  const { verdict } = run.outcome;
  const messages = CLAIM_MESSAGES[run.language];
  const votes = run.checks.flatMap(({ supportsClaim }) => supportsClaim ?? []);
  const holds = votes.length === 0 ? undefined : votes.every(Boolean);
  if (verdict.kind === 'measured') {
    if (holds === undefined) return { sentence: formatMessage(messages.unjudged, verdict) };
    return { holds, sentence: `${formatHolds(holds, { ...run, variant: null })} ${messages.measured}` };
  }
  if ('version' in verdict) {
    const history = formatMessage(messages[verdict.kind], { ...verdict, holds: `${holds}` });
    return { holds, sentence: holds === undefined ? history : `${formatHolds(holds, run)} ${history}` };
  }
  return { holds: verdict.kind === 'holds', sentence: formatHolds(verdict.kind === 'holds', run) };
}

/** Returns whether a misconception held in a run, with the observation that decides it. */
export function judgeMisconception({ check: id }: Statement, run: ClaimRun): Judgement {
  const noResult = findNoResult(run);
  if (noResult) return noResult;
  const check = run.checks.find((each) => each.id === id);
  const holds = check?.supportsMisconception;
  if (check === undefined || holds === undefined) return { sentence: CLAIM_MESSAGES[run.language].untested };
  return { holds, sentence: formatHolds(holds, run), evidence: formatCheck(check, run).join(': ') };
}

/** Returns a check's label, and its value in words. An unexpected value is followed by the expected one. */
export function formatCheck(
  { id, observed, expected, result }: ObservedCheck,
  { text, language }: ClaimRun,
): readonly [label: string, value: string] {
  const messages = CLAIM_MESSAGES[language];
  const words = new Map(Object.entries(messages.words));
  const toWords = (value: string) => value.replaceAll(/\[\]|\w+/g, (word) => words.get(word) ?? word);
  // A snapshot from another version can contain checks that have no label here.
  const entry = getOwn(text?.checks ?? {}, id) ?? id;
  const [label, template] = typeof entry === 'string' ? [entry, '{value}'] : entry;
  if (result === 'failed' || result === 'inconclusive')
    return [
      label,
      `${toWords(observed)} (${formatMessage(messages.expected, { expected: toWords(expected) })})`,
    ];
  // `47 INVALID_PRODUCER_EPOCH` is one error, and `5 ms` is one duration.
  const named = observed.replace(/^(\d+) ([A-Z_]+)$/, '$2 ($1)');
  const isList = /^[\w@-]+( (?!ms$)[\w@-]+)+$/.test(named);
  const value = toWords(isList ? named.replaceAll(' ', ', ') : named);
  const parts = Object.fromEntries(
    observed
      .split(/[ ,/×→]+/)
      .map(toWords)
      .entries(),
  );
  return [label, formatMessage(template, { ...parts, value })];
}
