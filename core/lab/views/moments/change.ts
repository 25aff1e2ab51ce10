/** The result of narrating one entry of a history, and the facts about its client that every narration uses. */

import { isExternalProcess } from '#core/base/external-process.ts';
import { parsePartitionName, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { Request, Transaction } from '#core/history/entities.ts';
import type { Entry } from '#core/history/entry.ts';
import type { History } from '#core/history/history.ts';
import { findClient, isStepped } from '#core/history/stepping.ts';
import { isBy, type Seq } from '#core/history/timeline.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { MomentName, NarrationValues } from '#core/lab-api/views/moment-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { InputReads } from './input-reads.ts';

/** A client's writes are one moment while they follow each other within this time, as the requests of one Send do. */
const WRITE_GAP_MS_MAX = 250;

/**
 * The claim of a moment to the live headline; see `Headlines`.
 * - `fault`: something failed, was lost or was fenced.
 * - `action`: the result of the user's own action.
 * - `outcome`: the result of an external program's work, such as a commit.
 * - `progress`: a step towards one, such as a write in an open transaction.
 * - `background`: a lab client's automatic work, or a detail of an earlier moment. Only the story has it.
 */
export type Weight = 'fault' | 'action' | 'outcome' | 'progress' | 'background';

/** A change that a user would recognise. */
export interface Change {
  readonly name: MomentName;
  /** Without those that name its client. */
  readonly values?: NarrationValues;
  /** By default `outcome` or `progress` for an external client, `background` for a lab client in auto mode, and otherwise `action`. */
  readonly weight?: Weight | undefined;
  /** True for a step of a client's work that is not its result. */
  readonly isProgress?: boolean;
  /** True if a timeout caused it, and the user did not skip to that. */
  readonly isTimed?: boolean;
  /** The process ID of the client that it is about. Null if that client is unknown. */
  readonly processId?: string | null | undefined;
  /** The position at which that client acted. If A sends at 10 and restarts at 15, the write that arrives at 20 is "the earlier A"'s. */
  readonly actedSeq?: Seq | undefined;
  readonly partition?: TopicPartition | undefined;
  /** Consecutive changes with the same key, such as the markers of one transaction, are one moment. The last one describes it. */
  readonly key?: unknown;
  /** A request that the broker is handling. Its first effect replaces this change: "reached the broker" becomes "stored 1 record". */
  readonly awaits?: Request;
  /** The number of records of the writes that a `stored` change stands for. */
  readonly recordCount?: number;
  /** The record key that it is about. Only the headline names it, because an export stores `values` without redaction. */
  readonly recordKey?: string | undefined;
  /** True for a write to another topic after a `keyMoved` change of the same Send, which keeps the headline. */
  readonly followsMove?: boolean;
  /** True for a write or a commit that went as usual. A story summarises long stretches of these. */
  readonly isRoutine?: boolean;
  /** The position of the request, or of the first attempt of its batch, from which the result can be explained. */
  readonly originSeq?: Seq | undefined;
}

/** The past of the entry that is being narrated. */
export interface Context {
  readonly history: History;
  /** The entry's position. Nothing later may be read. */
  readonly at: Seq;
  readonly inputs: Pick<InputReads, 'findRepeat' | 'findCommitted'>;
  /** The latest change, and the time since it. */
  readonly last: Change | undefined;
  readonly sinceLastMs: number;
  /** The latest wait that the user skipped. */
  readonly skipped: Entry<'timeSkipped'> | undefined;
  /** Returns the latest change of a process or, of those without a client, of a partition name. */
  findPrevious(subject: string | null): Change | undefined;
}

/** A position in a history. */
export type Position = Pick<Context, 'history' | 'at'>;

/** Returns the values that name a client. An export filters them by `process`. */
export function nameClient(
  { history, at }: Position,
  processId: string | null,
  actedSeq = at,
): NarrationValues {
  if (processId === null) return { client: '?', role: 'producer', instance: 'unknown' };
  const role =
    history.processes.find(processId, at)?.settings.consumer?.role ??
    history.externalClients.find(processId, at)?.role;
  return {
    process: processId,
    client: toProcessLabel(processId),
    role: role ?? (isExternalProcess(processId) ? 'unknown' : 'producer'),
    instance: history.processes.hasRestarted(processId, actedSeq, at) ? 'earlier' : 'current',
  };
}

/** Returns true if the instance that acted at `actedSeq` is known to be able to send requests, now or once it resumes. */
export function isAlive({ history, at }: Position, processId: string | null, actedSeq = at): boolean {
  if (processId === null) return false;
  if (isExternalProcess(processId)) return history.externalClients.find(processId, at)?.isConnected === true;
  if (history.clients.hasEnded(processId, at) || history.processes.hasRestarted(processId, actedSeq, at))
    return false;
  return history.processes.find(processId, at)?.failedSeq === undefined;
}

/** Returns true for a paused lab process. */
export function isPaused({ history, at }: Position, processId: string | null): boolean {
  return history.processes.find(processId ?? '', at)?.change?.state === 'paused';
}

/** Returns true if a client is at work without the user: an external program, or a lab process in auto mode, unless it is stepped. */
export function isUnattended({ history, at }: Position, processId: string | null): boolean {
  if (processId === null) return true;
  if (isStepped(history, processId, at)) return false;
  if (isExternalProcess(processId)) return !history.externalClients.find(processId, at)?.hasLeft;
  const found = history.processes.find(processId, at);
  if (found?.change?.state !== 'running') return false;
  return found.settings.transactionsPerSecond > 0 || found.settings.consumer?.commitMode === 'auto';
}

/** Returns true if a write of a client directly follows another, which is the latest change. */
export function isSameSend({ last, sinceLastMs }: Context, processId: string | null): boolean {
  const isWrite = last?.name === 'stored' || last?.name === 'keyMoved';
  return isWrite && last.processId === processId && sinceLastMs < WRITE_GAP_MS_MAX;
}

/** Returns the values that name the position of a batch. */
export function locate(batch: TopicPartition & { readonly baseOffset: number }): NarrationValues {
  return { partition: partitionName(batch), offset: batch.baseOffset };
}

/** Returns the first partition of a user's topic that a transaction had written to by a position. */
export function findFirstPartition(
  transaction: Transaction | undefined,
  at: Seq,
): TopicPartition | undefined {
  return transaction?.copies.find(({ seq, append }) => seq <= at && !isInternalTopic(append.topic))?.append;
}

/** Returns the values that name a transaction's topics, if it has more than one. */
export function nameTopics({ history, at }: Position, transaction: Transaction | undefined): NarrationValues {
  if (transaction === undefined) return {};
  // The state of a completed transaction has no partitions.
  const seq = Math.min(at, transaction.decision?.seq ?? at);
  const partitions = history.transactions.findState(transaction.transactionalId, seq)?.partitions ?? [];
  const topics = new Set(
    partitions
      .flatMap((name) => parsePartitionName(name)?.topic ?? [])
      .filter((topic) => !isInternalTopic(topic)),
  );
  const [firstTopic, secondTopic] = topics;
  return firstTopic && secondTopic ? { firstTopic, secondTopic, topicCount: topics.size } : {};
}

/** Returns the outcome of a client's transaction that is in PrepareCommit or PrepareAbort, and whether that record is replicated. */
export function findPreparedEnd(
  { history, at }: Position,
  processId: string | null,
): { readonly marker: 'COMMIT' | 'ABORT'; readonly isReplicated: boolean } | undefined {
  const transaction = history.transactions.findLatest(
    findClient(history, processId ?? '', at)?.transactionalId,
    at,
  );
  if (transaction?.processId !== processId) return undefined;
  const state = history.transactions.findState(transaction.transactionalId, at)?.to;
  if (!state?.startsWith('Prepare')) return undefined;
  return {
    marker: state === 'PrepareCommit' ? 'COMMIT' : 'ABORT',
    isReplicated: isBy(transaction.decision?.replicated, at),
  };
}
