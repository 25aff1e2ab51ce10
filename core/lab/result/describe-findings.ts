/** Findings and changes in words. All of it is plain text, and may contain the user's. */
import { joinFirst } from '#core/base/join-first.ts';
import { countShared } from '#core/base/preview-among.ts';
import { formatRecordName } from '#core/format/record-content.ts';
import type { Omission } from '#core/lab-api/experiment/experiment.ts';
import type { ChangeList } from '#core/lab-api/experiment/experiment-contract.ts';
import { NO_OUTCOME } from '#core/lab-api/experiment/outcome.ts';
import { countColumns, LABEL_COLUMNS } from '#core/lab-api/experiment/result-figure.ts';
import { describeStep } from '#core/lab-api/texts/experiment/describe-steps.ts';
import type { ScenarioLanguage } from '#core/lab-api/views/scenario-text.ts';
import type { Difference, Finding } from './findings.ts';
import { formatResultText as format } from './result-text.ts';
import { isDeliverable, type ResultGroup, type ResultTopic, type RunResult } from './run-result.ts';

/** The room for the names of records, for a group's or a setting's value, and for a change in a title, in monospace characters. */
const COLUMNS = { records: 34, value: 28, change: 52 };

/** Returns the names of a finding's records, or undefined if they are too many or too long, or other records have them too. */
function nameRecords({ kind, items, topic }: Finding, language: ScenarioLanguage): string | undefined {
  if (items.size > 3) return undefined;
  const names = [...items.values()].flatMap(({ record }) => (record ? formatRecordName(record) : []));
  const bearers = topic?.records.filter((record) => names.includes(formatRecordName(record))) ?? [];
  const isClear =
    kind === 'keySplit' || (bearers.length === items.size && new Set(names).size === items.size);
  if (!isClear || names.some((name) => countColumns(name) > LABEL_COLUMNS)) return undefined;
  const text = language === 'ko' ? names.join(', ') : new Intl.ListFormat('en-GB').format(names);
  return countColumns(text) <= COLUMNS.records ? text : undefined;
}

/** Returns a clause about a finding of a run, or about one that a change has removed. */
export function describeFinding(
  { finding, isGone = false, hasOthers = false }: Pick<Difference, 'finding'> & Partial<Difference>,
  result: RunResult,
  language: ScenarioLanguage,
): string {
  const { kind, topic, group, process = '', error = '', items } = finding;
  const names = nameRecords(finding, language);
  const counts = new Set([...items.values()].map(({ value }) => value));
  const params = { count: items.size, isNamed: names !== undefined };
  const clause = format(language, kind, {
    ...{ ...params, process, error, isGone, isAllGone: isGone && !hasOthers },
    records: names ?? format(language, 'count', params),
    not: format(language, 'not', params),
    group: shorten(group?.groupId ?? ''),
    status: [...items.values()][0]?.value === 'aborted' ? 'aborted' : 'committed',
    times: counts.size > 1 ? 0 : ([...counts][0] ?? 0),
  });
  return group ? clause : addTopic(clause, topic, result, language);
}

/** Names the topic of a clause if the run has records in another one too. */
function addTopic(
  clause: string,
  topic: ResultTopic | undefined,
  { topics }: RunResult,
  language: ScenarioLanguage,
) {
  const isAmbiguous = topic && topics.some((each) => each.name !== topic.name && each.records[0]);
  return isAmbiguous ? format(language, 'inTopic', { clause, topic: shorten(topic.name) }) : clause;
}

/** Returns a clause about the delivery of a topic that has no notable finding, and the number of records that it is about. */
export function describeDelivery(
  result: RunResult,
  topic: ResultTopic | undefined,
  group: ResultGroup | undefined,
  language: ScenarioLanguage,
  isStart: boolean,
): { readonly text: string; readonly count: number } {
  if (!topic?.records.length)
    return {
      text: addTopic(format(language, 'once.nothing', { isStart }), topic, result, language),
      count: 0,
    };
  const count = group
    ? new Set(group.received.map(({ record }) => record)).size
    : topic.records.filter(({ copies }) => copies.some(isDeliverable)).length;
  const key = group ? (group.isProcessor ? 'once.processor' : 'once.group') : 'once.anyConsumer';
  const clause = format(language, key, { count, isStart, group: shorten(group?.groupId ?? '') });
  return { text: group ? clause : addTopic(clause, topic, result, language), count };
}

/** Returns the changes as a title names them, and a sentence with all their old and new values. */
export function describeChanges(
  { settings, transactionVersion, partitions, omitted }: ChangeList,
  language: ScenarioLanguage,
) {
  const alike = Map.groupBy(settings, ({ key, was, value }) => JSON.stringify([key, was, value]));
  const changes = [...alike.values()].map((each) => {
    const [{ key, was, value }] = each as [(typeof each)[number]];
    const process = joinFirst(
      each.map((change) => change.process),
      4,
    );
    const [before = '', after = ''] = shortenPair(was ?? format(language, 'change.wasUnset'), value ?? '');
    const setting = value === null ? format(language, 'change.unset', { key }) : `${key}=${after}`;
    return {
      name: format(language, 'change.setting', { process, setting }),
      details: format(language, 'change.was', { process, setting, was: before }),
    };
  });
  if (partitions) {
    const name = format(language, 'change.partitions', { ...partitions, topic: shorten(partitions.topic) });
    changes.push({
      name,
      details: format(language, 'change.wasCount', { change: name, was: partitions.was }),
    });
  }
  if (omitted) {
    // The labels of a step's outcome are not among the records that a run is played from.
    const step = shorten(describeStep({ ...omitted.step, outcome: NO_OUTCOME }, language), COLUMNS.change);
    const name = format(language, 'change.omitted', { step, ordinal: omitted.ref.ordinal + 1 });
    changes.push({ name, details: name });
  }
  if (transactionVersion) {
    const { was, value } = transactionVersion;
    changes.unshift({ name: `TV${value}`, details: format(language, 'change.version', { was, value }) });
  }
  const [a = '', b, ...others] = changes.map(({ name }) => name);
  const both = b === undefined ? a : format(language, 'and', { a, b });
  const fits = b === undefined || (others.length === 0 && countColumns(both) <= COLUMNS.change);
  const details = changes.map((each) => each.details);
  return {
    name: fits ? both : format(language, 'change.count', { count: changes.length }),
    sentence: format(language, 'changes', { changes: joinFirst(details, 4) }),
  };
}

/** Returns a sentence about what a run does not repeat, or an empty text. */
export function describeOmissions(omissions: readonly Omission[], language: ScenarioLanguage): string {
  const missing = omissions.map((omission) => format(language, `omission.${omission}`)).join(', ');
  return missing && format(language, 'omissions', { missing });
}

/** Shortens a name that the user has chosen. */
export function shorten(text: string, columns = COLUMNS.value): string {
  if (countColumns(text) <= columns) return text;
  const characters = [...text].slice(0, columns);
  while (countColumns(characters.join('')) >= columns) characters.pop();
  return `${characters.join('')}…`;
}

/** Shortens two values so that they do not read alike: long ones lose most of the start that they share. */
function shortenPair(a: string, b: string): readonly string[] {
  const isLong = Math.max(countColumns(a), countColumns(b)) > COLUMNS.value;
  const start = isLong ? countShared(a, b) - 8 : 0;
  return [a, b].map((text) =>
    shorten(start > 0 ? `…${text.slice(start).replace(/^[\udc00-\udfff]/, '')}` : text),
  );
}
