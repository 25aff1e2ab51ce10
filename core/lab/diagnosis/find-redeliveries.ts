import { isExternalInstance, isExternalProcess } from '#core/base/external-process.ts';
import { findFirstIndex } from '#core/base/find-first-index.ts';
import {
  isSamePartition,
  parsePartitionName,
  partitionName,
  type TopicPartition,
} from '#core/base/topic-partition.ts';
import type { Redelivery, RequestHistory } from '#core/doctor/evidence.ts';
import type { Copy, Request } from '#core/history/entities.ts';
import type { Entry } from '#core/history/entry.ts';
import { ROLE_BY_API } from '#core/history/handlers/external-clients.ts';
import type { History } from '#core/history/history.ts';
import type { Partition } from '#core/history/partition.ts';
import { findErrorCode } from '#core/history/request.ts';
import { hasSenderDied } from '#core/history/stepping.ts';
import { isBy, PRESENT, type Seq, type Stamp } from '#core/history/timeline.ts';
import { formatClient } from '#core/lab-api/process-id.ts';
import { type ErrorName, errorName } from '#core/protocol/errors.ts';

/** The errors of a commit by a consumer that is no longer a member, and by a member that is overtaken by a rebalance. */
const REMOVAL_ERRORS: readonly ErrorName[] = ['UNKNOWN_MEMBER_ID', 'FENCED_INSTANCE_ID'];
const REBALANCE_ERRORS: readonly ErrorName[] = ['REBALANCE_IN_PROGRESS', 'ILLEGAL_GENERATION'];
/** The name of Kafka Streams' assignor. */
const STREAMS_ASSIGNOR = 'stream';

/** An instance from its joining a group until it joins as a new member. A consumer that assigns its own partitions names its group only when it commits. */
interface Member {
  readonly processId: string;
  readonly groupId?: string;
  readonly memberId?: string | undefined;
  /** The position of its latest group request that succeeded. */
  acceptedSeq?: Seq;
  left?: Stamp & { readonly connection: number; readonly isPollTimeout: boolean | undefined };
  hasRejoined?: boolean;
  /** True if it ended a fetch session, which a process that is killed cannot do. */
  hasClosed?: boolean;
  expired?: Stamp;
  /** When the coordinator told it that it is no member, although it had not left. */
  unknown?: Stamp;
}

/** The consecutive offsets of one partition that a member received. `toOffset` is exclusive. */
interface Read {
  readonly member: Member;
  readonly request: Request;
  readonly fetches: (Stamp & { readonly toOffset: number })[];
  readonly fromOffset: number;
  toOffset: number;
  /** The offset of the last record that the application receives. It is below `fromOffset` if there is none. */
  lastOffset: number;
  /** The latest offset that the member has committed since it began this read. */
  committedOffset?: number;
  /** Its latest commit, if that was rejected. */
  rejection?: (Stamp & { readonly error: ErrorName }) | undefined;
}

/** Offsets that a read left uncommitted. `toOffset` is exclusive. */
interface Span {
  readonly read: Read;
  readonly fromOffset: number;
  readonly toOffset: number;
}

/** Those that the group received again, and the first read that did. */
interface Repeat extends Span {
  readonly again: Read;
}

type Ending = Pick<Redelivery, 'ending' | 'error' | 'atMs'>;

/** Finds the records that a group received again, because the member that had them could no longer commit them. Oldest first in each group. */
export function findRedeliveries(history: History): Pick<RequestHistory, 'redeliveries' | 'hasUnknownReads'> {
  const reads = new Reads(history);
  for (const entry of history.listEntries()) reads.handle(entry);
  // The offsets of a deleted topic mean nothing in a later one of its name, whose findings therefore replace them.
  const byName = new Map<string, readonly Redelivery[]>();
  for (const [partition, all] of reads.byPartition) {
    const found = [...Map.groupBy(all, ({ member }) => member.groupId)].flatMap(([groupId, ofGroup]) =>
      groupId === undefined
        ? []
        : findRepeats(ofGroup, (read) => toUncommitted(history, partition, groupId, read)).flatMap(
            (repeat) => toRedelivery(history, partition, groupId, repeat) ?? [],
          ),
    );
    if (found.length > 0) byName.set(partitionName(partition), found);
  }
  return { redeliveries: [...byName.values()].flat(), hasUnknownReads: reads.hasUnknown };
}

/** Returns null for a request of no known instance. A fault search names its instances by their client.id. */
function findInstance({ clients }: History, { processId: id }: Request): string | null {
  const isUnknown =
    id !== null && isExternalProcess(id) && !isExternalInstance(id) && !clients.findInstance(id);
  return isUnknown ? null : id;
}

function toUncommitted(history: History, partition: TopicPartition, groupId: string, read: Read): Span {
  // A response has whole batches, so it can begin before the offset at which the group resumed.
  const resumed = history.cluster.groups
    .get(groupId, read.request.seq)
    ?.partitions.find((each) => isSamePartition(each, partition))?.committedOffset;
  const fromOffset = Math.max(read.fromOffset, read.committedOffset ?? resumed ?? 0);
  return { read, fromOffset, toOffset: read.lastOffset + 1 };
}

/** Finds what later reads repeated of each read of one group and partition, oldest first. */
function findRepeats(reads: readonly Read[], toSpan: (read: Read) => Span): Repeat[] {
  /** What no read has repeated yet, in the order of offsets. A read replaces what it covers, so none overlap or are visited twice. */
  const spans: Span[] = [];
  const repeats = new Map<Read, Repeat>();
  for (const again of reads.toSorted((a, b) => a.request.seq - b.request.seq)) {
    const start = findFirstIndex(spans, ({ toOffset }) => toOffset > again.fromOffset);
    const end = findFirstIndex(spans, ({ fromOffset }) => fromOffset >= again.toOffset);
    const covered = spans.slice(start, end);
    for (const { read, fromOffset, toOffset } of covered) {
      const known = repeats.get(read) ?? {
        read,
        again,
        fromOffset: Math.max(fromOffset, again.fromOffset),
        toOffset: 0,
      };
      repeats.set(read, { ...known, toOffset: Math.max(known.toOffset, Math.min(toOffset, again.toOffset)) });
    }
    const remaining = [
      ...covered.slice(0, 1).map((first) => ({ ...first, toOffset: again.fromOffset })),
      toSpan(again),
      ...covered.slice(-1).map((last) => ({ ...last, fromOffset: again.toOffset })),
    ];
    spans.splice(start, covered.length, ...remaining.filter((each) => each.fromOffset < each.toOffset));
  }
  return reads.flatMap((read) => repeats.get(read) ?? []);
}

function toRedelivery(
  history: History,
  { topic, partition }: TopicPartition,
  groupId: string,
  { read, again, fromOffset, toOffset }: Repeat,
): Redelivery | undefined {
  const { member, committedOffset, lastOffset } = read;
  const fetch = read.fetches.find((each) => each.toOffset > fromOffset) as Stamp;
  const ending = findEnding(history, read, again.request);
  if (ending === undefined) return undefined;
  return {
    topic,
    partition,
    groupId,
    fromOffset,
    toOffset,
    client: formatClient(member.processId),
    otherClient: formatClient(again.member.processId),
    ...ending,
    heldMs: ending.atMs - fetch.atMs,
    hasCommittedLast: committedOffset === lastOffset,
  };
}

/**
 * Returns why a member could not commit a read that was then repeated. Undefined if it was still in its group, because a correct
 * consumer also discards the records that it has fetched ahead when a rebalance takes its partition.
 */
function findEnding(
  history: History,
  { member, request, rejection }: Read,
  again: Stamp,
): Ending | undefined {
  const { processId, groupId = '', memberId, left, expired, unknown } = member;
  const listMembers = (at: Seq) => history.cluster.groups.get(groupId, at)?.members;
  const hasStopped = (at: Seq) =>
    isExternalInstance(processId)
      ? !history.externalClients.find(processId, at)?.isConnected
      : hasSenderDied(history, request, at);
  if (rejection && REMOVAL_ERRORS.includes(rejection.error)) return { ending: 'rejected', ...rejection };
  if (expired && isBy(expired, again.seq) && expired.seq > request.seq) {
    if (!hasStopped(expired.seq)) return { ending: 'removed', atMs: expired.atMs };
    // Neither a static member nor Kafka Streams leaves its group when it shuts down.
    const isStatic = listMembers(expired.seq)?.some((each) => each.memberId === memberId && each.instanceId);
    const isStreams = history.cluster.groups.get(groupId, expired.seq)?.assignor === STREAMS_ASSIGNOR;
    return { ending: isStatic || isStreams || member.hasClosed ? 'stopped' : 'crashed', atMs: expired.atMs };
  }
  const hasLeft = left && isBy(left, again.seq);
  // Without its stated reason, a member that exceeded the poll interval looks like one that changed its subscription.
  if (hasLeft && left.isPollTimeout && member.hasRejoined) return { ending: 'rejoined', atMs: left.atMs };
  const isGone = memberId && listMembers(again.seq)?.every((each) => each.memberId !== memberId);
  if (unknown && (isGone || isBy(unknown, again.seq))) return { ending: 'removed', atMs: unknown.atMs };
  if (rejection) return { ending: 'rebalanced', ...rejection };
  if (hasLeft) return { ending: 'left', atMs: left.atMs };
  return isGone || hasStopped(again.seq) ? { ending: 'stopped', atMs: again.atMs } : undefined;
}

/** Returns the last offset of a read that the application receives. A consumer skips markers and, with read_committed, aborted records. */
function findLastDelivered(
  range: TopicPartition & Pick<Read, 'fromOffset' | 'toOffset'>,
  isReadCommitted: boolean,
  copies: ReadonlyMap<string, Copy>,
): number {
  let offset = range.toOffset - 1;
  while (offset >= range.fromOffset) {
    const copy = copies.get(`${partitionName(range)} ${offset}`);
    if (copy === undefined) break;
    const isSkipped = isReadCommitted && copy.partition.getStatus(copy, PRESENT) === 'aborted';
    if (copy.append.marker === '' && !isSkipped) break;
    // An opened file can have any offsets.
    offset = Math.min(offset, copy.append.baseOffset) - 1;
  }
  return offset;
}

/** Returns true if a member's next fetch of a partition is part of its previous read. */
function continues(previous: Read, fromOffset: number, all: readonly Read[]): boolean {
  const { member, rejection, toOffset } = previous;
  const latest = all.findLast((each) => each.member.groupId === member.groupId) ?? previous;
  // A member that has not noticed its removal fetches on. Any other has been assigned the partition again.
  if (latest !== previous) return fromOffset === toOffset && (member.acceptedSeq ?? 0) < latest.request.seq;
  if (rejection || member.expired) return fromOffset === toOffset;
  // After a rebalance, it fetches again what it had fetched ahead.
  return previous.fromOffset <= fromOffset && fromOffset <= toOffset;
}

/** Collects what each member received and committed. */
class Reads {
  /** In the order in which they began. */
  readonly byPartition = new Map<Partition, Read[]>();
  hasUnknown = false;
  readonly #history: History;
  /** By connection. The first Fetch request can precede the evidence that tells two consumers with one client.id apart. */
  readonly #fetchers = new Map<number, string | null>();
  /** The latest of each process ID. */
  readonly #members = new Map<string, Member>();
  /** By partition name and last offset. */
  readonly #copies = new Map<string, Copy>();

  constructor(history: History) {
    this.#history = history;
    for (const entry of history.listEntries(PRESENT, true))
      if (
        entry.kind === 'requestCompleted' &&
        entry.request.api === 'Fetch' &&
        findInstance(history, entry.request)
      )
        this.#fetchers.set(entry.completion.connection, entry.request.processId);
  }

  handle(entry: Entry): void {
    if (entry.kind === 'appended')
      this.#copies.set(`${partitionName(entry.copy.append)} ${entry.copy.append.lastOffset}`, entry.copy);
    else if (entry.kind === 'offsetCommitted') this.#onCommitted(entry);
    else if (entry.kind === 'requestsSkipped') this.hasUnknown ||= entry.gap.fetchRequests > 0;
    else if (entry.kind === 'sessionExpired') {
      for (const member of this.#members.values())
        if (member.memberId === entry.memberId && !member.left) member.expired = entry;
    } else if (entry.kind === 'requestCompleted') {
      const { connection, fetched } = entry.completion;
      const processId =
        (fetched && this.#fetchers.get(connection)) ?? findInstance(this.#history, entry.request);
      // The lab's own readers have no process, and no group.
      if (fetched && processId === null && entry.request.processId !== null) this.hasUnknown = true;
      if (processId === null) return;
      const member = this.#members.getOrInsert(processId, { processId });
      member.hasClosed ||= entry.completion.closesSession === true;
      if (entry.completion.groupId) this.#onGroupRequest(member, entry);
      else this.#onFetched(member, entry);
    }
  }

  #onFetched(member: Member, { seq, atMs, request, completion }: Entry<'requestCompleted'>): void {
    if (completion.fetched) member.hasClosed = false;
    const { ranges = [], isReadCommitted = false } = completion.fetched ?? {};
    for (const range of ranges) {
      const partition = this.#history.partitions.find(range, seq);
      if (partition === undefined) continue;
      const { fromOffset, toOffset } = range;
      const lastOffset = findLastDelivered(range, isReadCommitted, this.#copies);
      const fetch = { seq, atMs, toOffset };
      const reads = this.byPartition.getOrInsert(partition, []);
      const previous = reads.findLast((each) => each.member === member);
      if (previous && continues(previous, fromOffset, reads)) {
        previous.fetches.push(fetch);
        previous.toOffset = Math.max(previous.toOffset, toOffset);
        if (lastOffset >= fromOffset) previous.lastOffset = Math.max(previous.lastOffset, lastOffset);
      } else reads.push({ member, request, fetches: [fetch], fromOffset, toOffset, lastOffset });
    }
  }

  #onCommitted(entry: Entry<'offsetCommitted'>): void {
    const { request, isPending, offset } = entry;
    const member = this.#members.get(request?.processId ?? '');
    const groupId = request?.arrival?.groupId;
    const read = this.#findRead(entry, entry.seq, (each) => each === member || each.groupId === groupId);
    // The producer sends the offsets of a transaction, and older versions of its request name no member.
    if (read && (isPending || read.member === member))
      Object.assign(read, { committedOffset: offset, rejection: undefined });
  }

  #onGroupRequest(member: Member, { seq, atMs, completion }: Entry<'requestCompleted'>): void {
    const { api, connection, groupId, memberId, memberEpoch = 1, partitions, isPollTimeout } = completion;
    const error = errorName(findErrorCode(completion));
    const isJoin = api === 'JoinGroup' || memberEpoch === 0;
    if (api === 'LeaveGroup' || memberEpoch < 0) member.left ??= { seq, atMs, connection, isPollTimeout };
    if (ROLE_BY_API.get(api) !== 'consumer' || !groupId) return;
    // A new consumer in the same OS process can be taken for the old one while that is closing, but it has its own connection.
    if (isJoin && member.left?.connection === connection) member.hasRejoined = true;
    if (error === 'NONE') member.acceptedSeq = seq;
    if (error === 'UNKNOWN_MEMBER_ID' && !member.left) member.unknown ??= { seq, atMs };
    if (member.groupId === undefined) Object.assign(member, { groupId, memberId });
    else if (error === 'NONE' && memberId && (memberId !== member.memberId || memberEpoch === 0))
      this.#members.set(member.processId, { processId: member.processId, groupId, memberId });
    if (api !== 'OffsetCommit' || ![...REMOVAL_ERRORS, ...REBALANCE_ERRORS].includes(error)) return;
    for (const partition of partitions.flatMap((name) => parsePartitionName(name) ?? [])) {
      const read = this.#findRead(partition, seq, (each) => each === member);
      if (read) read.rejection = { seq, atMs, error };
    }
  }

  #findRead(name: TopicPartition, at: Seq, isReader: (member: Member) => boolean): Read | undefined {
    const partition = this.#history.partitions.find(name, at);
    return partition && this.byPartition.get(partition)?.findLast(({ member }) => isReader(member));
  }
}
