/** Judges the runs in which a producer was killed, and puts them into one table. */
import type { Omission } from '#core/lab-api/experiment/experiment.ts';
import type { AnswerView } from '#core/lab-api/experiment/experiment-contract.ts';
import type { ResultCell, ResultVerdict } from '#core/lab-api/experiment/result-figure.ts';
import type { MessageRef } from '#core/lab-api/experiment/step-inputs.ts';
import type { KillChoice, KillTable } from '#core/lab-api/experiment/what-if.ts';
import type { ScenarioLanguage } from '#core/lab-api/views/scenario-text.ts';
import { describeOmissions } from './describe-findings.ts';
import { createLabeller } from './draw-result.ts';
import { formatKillText as format, type KillTextKey } from './kill-text.ts';
import type { Send } from './ledger.ts';
import { formatResultText, inBoth } from './result-text.ts';
import { isDeliverable, type ResultCopy, type RunResult } from './run-result.ts';

/** The number of records that a row draws. */
const CELLS_MAX = 3;

/** One run of a transaction or, without a transactional ID, of one Send. */
export interface KillTrial {
  readonly result: RunResult;
  readonly isTransactional: boolean;
  readonly awaitsAcks: boolean;
  /** The producer's own setting. */
  readonly resendsByDefault: boolean;
  /** The messages that waited, until the kill. */
  readonly messages: readonly MessageRef[];
  /** True if `commitTransaction()` had returned by then. */
  readonly hasReturned: boolean;
  /** The producer's, from the start of the transaction. */
  readonly sends: readonly Send[];
}

/** The numbers of records that a `read_committed` consumer would receive too often, and never. */
export interface Harm {
  readonly duplicates: number;
  readonly missing: number;
}

/** A kill while one message waits. */
export interface KillMoment extends Omit<KillChoice, 'resends'> {
  readonly waiting: MessageRef;
  /** The status of the killed process's records. It is `none` if it stored none, or has no transactions. */
  readonly transaction: 'none' | 'aborted' | 'committed';
  readonly phase: 'none' | 'ongoing' | 'decided' | 'returned' | 'some' | 'all';
  readonly cells: readonly ResultCell[];
  readonly storedCount: number;
  /** After a restart with the default setting, and after one that sends again. */
  readonly harms: readonly Harm[];
}

/** Returns the stored copies of some sends, in the order of those. */
function listCopies({ topics }: RunResult, sends: readonly Send[]): readonly ResultCopy[] {
  const copies = topics.flatMap(({ records }) => records.flatMap((record) => record.copies));
  const bySender = Map.groupBy(copies, ({ sender }) => sender?.record);
  return sends.flatMap(({ record }) => bySender.get(record) ?? []);
}

/** Compares what a trial delivers with what was sent without a kill. */
export function measureHarm({ result, sends }: KillTrial, whole: KillTrial): Harm {
  const excess = new Map<string, number>();
  const add = ({ record: { topic, origin, keyCrc } }: Pick<Send, 'record'>, count: number) => {
    const id = JSON.stringify([topic, origin ?? keyCrc]);
    excess.set(id, (excess.get(id) ?? 0) + count);
  };
  for (const send of whole.sends) add(send, -1);
  for (const { sender } of listCopies(result, sends).filter(isDeliverable)) if (sender) add(sender, 1);
  const sum = (sign: number) =>
    [...excess.values()].reduce((total, count) => total + Math.max(0, sign * count), 0);
  return { duplicates: sum(1), missing: sum(-1) };
}

/** Returns true if any record is duplicated or missing. */
export const isHarmed = (harm: Harm | undefined): boolean => Boolean(harm?.duplicates || harm?.missing);

/** Returns what the killed process of a trial left behind. */
export function describeKill(
  trial: KillTrial,
  whole: KillTrial,
): Omit<KillMoment, keyof KillChoice | 'harms'> {
  const { result, sends, isTransactional, hasReturned, messages } = trial;
  const copies = listCopies(
    result,
    sends.filter(({ launch }) => launch === sends[0]?.launch),
  );
  const isCommitted = copies.some(({ status }) => status === 'committed');
  const transaction =
    !isTransactional || copies.length === 0 ? 'none' : isCommitted ? 'committed' : 'aborted';
  const phases = {
    none: copies.length === 0 ? 'none' : copies.length < whole.sends.length ? 'some' : 'all',
    aborted: 'ongoing',
    committed: hasReturned ? 'returned' : 'decided',
  } as const;
  const shown = copies
    .slice(0, CELLS_MAX)
    .flatMap(({ record, status }) => (record ? { record, status } : []));
  const toLabel = createLabeller(
    shown.map(({ record }) => record),
    false,
  );
  const cells: ResultCell[] = shown.map(({ record, status }) => ({ label: toLabel(record), status }));
  if (transaction !== 'none')
    cells.push({ label: '', status: isCommitted ? 'marker-commit' : 'marker-abort' });
  const waiting = messages.at(-1) as MessageRef;
  return { waiting, transaction, phase: phases[transaction], cells, storedCount: copies.length };
}

/** Returns a moment's name, such as "EndTxn request lost". */
export function nameMoment(
  { waiting: { api, phase }, outcome }: KillMoment,
  language: ScenarioLanguage,
): string {
  return format(language, 'moment', { api, phase, outcome });
}

/** The question's producer, and what the table leaves out. */
interface Circumstances {
  readonly process: string;
  readonly omissions: readonly Omission[];
  /** True if the steps before the transaction had their recorded outcomes. */
  readonly isRepeated: boolean;
}

/** Returns the slide of a kill at every moment. @param whole The trial without a kill. */
export function createKillSlide(
  moments: readonly KillMoment[],
  whole: KillTrial,
  { process, omissions, isRepeated }: Circumstances,
): Exclude<AnswerView, { failure: unknown }> {
  const { isTransactional, sends, messages, result } = whole;
  const write = (key: KillTextKey, params = {}) =>
    inBoth((language) => format(language, key, { process, isTransactional, total: sends.length, ...params }));
  const runs: KillMoment[][] = [];
  const identify = (moment: KillMoment | undefined) => JSON.stringify([moment?.phase, moment?.harms]);
  for (const moment of moments)
    if (identify(runs.at(-1)?.[0]) === identify(moment)) runs.at(-1)?.push(moment);
    else runs.push([moment]);
  const rows = runs.map((run): KillTable['rows'][number] => {
    const last = run.at(-1) as KillMoment;
    const { message, outcome, phase, cells, storedCount, harms } = last;
    const resends = isHarmed(harms[0]) === isHarmed(harms[1]) ? whole.resendsByDefault : isHarmed(harms[1]);
    return {
      title: write(`phase.${phase}`),
      detail: inBoth((language) =>
        format(language, 'moments', {
          count: run.length,
          last: nameMoment(last, language),
        }),
      ),
      cells,
      laterCount: Math.max(0, storedCount - CELLS_MAX),
      outcomes: harms.map((harm): ResultVerdict => {
        const key = harm.missing > 0 ? 'missing' : harm.duplicates > 0 ? 'duplicates' : 'once';
        return { tone: isHarmed(harm) ? 'fails' : 'holds', text: write(`outcome.${key}`, { ...harm }) };
      }),
      choice: { message, outcome, resends },
    };
  });
  const has = (column: number, kind: keyof Harm) => moments.some(({ harms }) => harms[column]?.[kind]);
  const finding = findPattern(whole, has);
  const counts = {
    count: moments.filter(({ harms }) => harms.some(isHarmed)).length,
    moments: moments.length,
  };
  const isIdempotent = result.topics.some(({ producers }) =>
    producers.some(({ id, writes }) => id === process && writes?.isIdempotent),
  );
  const [headline, body] = [write(`headline.${finding}`, counts), write(`body.${finding}`, { isIdempotent })];
  const limits = write('limits', {
    ...counts,
    all: 2 * messages.length,
    isCut: 2 * messages.length > moments.length,
  });
  const footnote = inBoth((language) =>
    [
      limits[language],
      isRepeated ? '' : formatResultText(language, 'notRepeated'),
      formatResultText(language, 'simulated'),
      describeOmissions(omissions, language),
    ]
      .filter(Boolean)
      .join(' '),
  );
  const headers = (['killed', 'log', 'receives'] as const).map((key) => write(`header.${key}`));
  const table = { headers, columns: [write('column.default'), write('column.resends')], rows };
  return {
    summary: { tone: finding === 'safe' ? 'holds' : 'fails', text: write(`summary.${finding}`, counts) },
    text: inBoth((language) => ({ headline: headline[language], body: body[language] })),
    scene: { diagram: 'kills', atMs: 0, table, footnote },
  };
}

/** Returns the text that is true of all moments. */
function findPattern(
  { isTransactional, awaitsAcks }: KillTrial,
  has: (column: number, kind: keyof Harm) => boolean,
) {
  if (!awaitsAcks && has(0, 'missing') && !has(0, 'duplicates') && !has(1, 'duplicates')) return 'loss';
  const isOnly = !has(0, 'duplicates') && !has(1, 'missing');
  if (!isOnly || (isTransactional && has(0, 'missing'))) return 'mixed';
  if (!has(0, 'missing') && !has(1, 'duplicates')) return 'safe';
  if (isTransactional) return 'unknownCommit';
  return has(0, 'missing') && has(1, 'duplicates') ? 'choice' : 'mixed';
}
