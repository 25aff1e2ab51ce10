/** Divides a history into moments. The headline, the slider, stories and the choice of excerpts all read this one list. */

import { BoundedMap } from '#core/base/bounded-map.ts';
import { isExternalProcess } from '#core/base/external-process.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { Entry } from '#core/history/entry.ts';
import type { History } from '#core/history/history.ts';
import { getBrokerOutcome } from '#core/history/request.ts';
import { hasWaitingStep, isStepped } from '#core/history/stepping.ts';
import { countBy, type Seq } from '#core/history/timeline.ts';
import type { NarrationValues } from '#core/lab-api/views/moment-views.ts';
import { type Change, isUnattended, nameClient, type Position, type Weight } from './change.ts';
import { Headlines } from './headlines.ts';
import { InputReads } from './input-reads.ts';
import { narrate } from './narrate.ts';

/** The requests with which a client begins something new, so that the previous moment ends before them. */
const OPENING_APIS = ['Produce', 'EndTxn', 'InitProducerId', 'AddPartitionsToTxn', 'AddOffsetsToTxn'];
const SUBJECTS_MAX = 1_000;

/** A change with its immediate consequences. */
export interface Moment extends Change {
  readonly history: History;
  /** The entry that describes it. */
  readonly entry: Entry;
  readonly values: NarrationValues;
  readonly weight: Weight;
  /** The position of its first change. */
  readonly startSeq: Seq;
  /** The last position before anything else began. */
  readonly seq: Seq;
  readonly isOfDemo: boolean;
}

type GrowingMoment = Omit<Moment, 'seq'> & { seq: Seq };

const LISTS = new WeakMap<History, MomentList>();

/** Returns the moments of a history that end at or after a position, oldest first. */
export function listMoments(history: History, sinceSeq: Seq = 0): readonly Moment[] {
  const { moments } = getList(history);
  return moments.slice(countBy(moments, sinceSeq - 1));
}

/** Returns the sandbox's headlines. */
export function getHeadlines(history: History): Pick<Headlines, 'latest' | 'findLive' | 'firstActionSeq'> {
  return getList(history).headlines;
}

/** Returns a text that is equal for moments that repeat each other, such as two kills. */
export function classifyMoment({ name, values: { change, cause, action, errorCode } }: Moment): string {
  return [name, change, cause, action, errorCode].join();
}

function getList(history: History): MomentList {
  const known = LISTS.get(history);
  // A complete history with another first position was cleared.
  const list =
    known && (!history.isComplete || known.first === history.first) ? known : new MomentList(history);
  LISTS.set(history, list);
  list.advance();
  return list;
}

/** Narrates each entry of a history once, when its moments are first needed. */
class MomentList {
  /** The history's first position at the latest call of `advance`. */
  first: Seq;
  readonly moments: GrowingMoment[] = [];
  readonly headlines = new Headlines();
  readonly #history: History;
  readonly #inputs: InputReads;
  readonly #bySubject = new BoundedMap<string | null, Change>(SUBJECTS_MAX);
  #lastEntry: Entry | undefined;
  #skipped: Entry<'timeSkipped'> | undefined;
  /** The last moment, until something else begins. */
  #open: GrowingMoment | undefined;

  constructor(history: History) {
    this.first = history.first;
    this.#history = history;
    this.#inputs = new InputReads(history);
  }

  advance(): void {
    const history = this.#history;
    for (const entry of history.listEntriesAfter(this.#lastEntry)) this.#add(entry);
    if (this.#open !== undefined) this.#open.seq = history.last;
    if (this.first === history.first) return;
    this.first = history.first;
    const kept = this.moments.findIndex(({ entry }) => entry.seq > history.first);
    this.moments.splice(0, kept < 0 ? Infinity : kept);
    this.headlines.trim(history.first);
  }

  #add(entry: Entry): void {
    const history = this.#history;
    const last = this.moments.at(-1);
    const context = {
      history,
      at: entry.seq,
      inputs: this.#inputs,
      last,
      sinceLastMs: entry.atMs - (last?.entry.atMs ?? 0),
      skipped: this.#skipped,
      findPrevious: this.#findPrevious,
    };
    this.#lastEntry = entry;
    if (entry.kind === 'timeSkipped') this.#skipped = entry;
    this.#inputs.add(entry);
    const renamed = last && findRenamedJoin(last, entry);
    const change = narrate(renamed ?? entry, context);
    if (this.#open !== undefined && (change !== undefined || isOpening(entry, this.#open))) {
      this.#open.seq = Math.max(this.#open.entry.seq, entry.seq - 1);
      this.#open = undefined;
    }
    if (change === undefined) return;
    const { name, key, partition } = change;
    // An application's consumer has the name of the card that it shares with its producer.
    const processId = change.processId && history.externalClients.findCard(change.processId, entry.seq);
    const isStep = isStepped(history, processId, entry.seq);
    const weight = weigh({ ...change, processId }, context);
    const replaced =
      last && (renamed || continues(last, entry, { key, processId }, isStep))
        ? this.moments.pop()
        : undefined;
    const values = {
      ...(processId !== undefined && nameClient(context, processId, change.actedSeq)),
      ...(processId !== change.processId && { role: 'processor' }),
      ...change.values,
    };
    const moment = {
      ...change,
      ...(isStep && { isRoutine: false }),
      processId,
      history,
      entry,
      values,
      weight,
      startSeq: replaced?.startSeq ?? entry.seq,
      seq: entry.seq,
      isOfDemo: isOfDemo(history, change, entry.seq),
    };
    this.moments.push(moment);
    this.#open = moment;
    this.#bySubject.set(change.processId ?? (partition ? partitionName(partition) : ''), {
      name,
      values,
      weight,
      key,
    });
    if (!moment.isOfDemo) this.headlines.add(moment, entry);
  }

  readonly #findPrevious = (subject: string | null) => this.#bySubject.get(subject);
}

/** The user has requested every message of a stepped client, and other programs must not take the headline from one that waits. */
function weigh({ processId = null, weight, isProgress }: Change, position: Position): Weight {
  const { history, at } = position;
  if (weight === 'fault' || weight === 'action') return weight;
  if (isStepped(history, processId, at)) return weight ?? 'action';
  const isProgram = processId === null || isExternalProcess(processId);
  if (weight === undefined && !isProgram) return isUnattended(position, processId) ? 'background' : 'action';
  return hasWaitingStep(history, at) ? 'background' : (weight ?? (isProgress ? 'progress' : 'outcome'));
}

/**
 * Returns true if the change of an entry is a later state of a moment, as "A is ready to send" is of "A is starting". Each release of a
 * message begins a new one.
 */
function continues(
  last: Moment,
  { kind, seq }: Entry,
  { key, processId }: Pick<Change, 'key' | 'processId'>,
  isStep: boolean,
): boolean {
  if (kind === 'faultReleased') return false;
  const isEffect =
    (isStep || processId === last.processId) &&
    kind !== 'processChanged' &&
    last.awaits &&
    getBrokerOutcome(last.awaits, seq - 1) === 'handling';
  return isEffect || last.entry.seq === seq || (key !== undefined && key === last.key);
}

/**
 * Returns the rebalance of the last moment if an entry has moved its consumer to a producer's card. A consumer usually joins its group
 * before its OS process is known, and the headline must not keep naming a card that no longer exists.
 */
function findRenamedJoin({ history, entry, processId }: Moment, { kind, seq }: Entry): Entry | undefined {
  if (kind !== 'osProcessIdentified' || entry.kind !== 'groupRebalanced' || !processId) return undefined;
  return history.externalClients.findCard(processId, seq) === processId ? undefined : entry;
}

function isOfDemo(history: History, { processId, partition, values }: Change, at: Seq): boolean {
  const owner =
    history.processes.find(processId ?? '', at) ??
    history.cluster.findTopic(partition?.topic ?? '', at) ??
    // A launch aborts the previous demo's transaction after its producer and its topic are gone.
    (processId ? undefined : history.cluster.transactionalIds.get(String(values?.['transactionalId']), at));
  return owner?.workspace === 'demo';
}

function isOpening(entry: Entry, open: Moment): boolean {
  switch (entry.kind) {
    case 'batchChanged':
      return open.name === 'buffered';
    case 'requestReceived':
      return entry.request.processId !== null && OPENING_APIS.includes(entry.request.api);
    case 'faultReleased':
    case 'requestAbandoned':
      return entry.request.faults.some(({ isStep }) => isStep);
    case 'brokerChanged':
      return entry.state === 'stopping' || entry.state === 'starting';
    default:
      return [
        'sessionExpired',
        'transactionBegun',
        'rebalanceBegun',
        'processReplaced',
        'timeSkipped',
      ].includes(entry.kind);
  }
}
