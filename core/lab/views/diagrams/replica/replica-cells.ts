import { getFate } from '#core/history/batch.ts';
import type { Attempt, Copy, Request } from '#core/history/entities.ts';
import type { Partition, Replica } from '#core/history/partition.ts';
import { findErrorCode, getBrokerOutcome, getCallerOutcome } from '#core/history/request.ts';
import { isBy, type Seq, sliceBy } from '#core/history/timeline.ts';
import type {
  AckView,
  ReplicaCell,
  ReplicaDiagramView,
  StoredCell,
} from '#core/lab-api/views/replica-views.ts';
import { splitIntoCells } from '../../write-views.ts';

/**
 * The number of columns for the end of the log. Each replica's last record and first truncated record, and
 * the first lost record, get extra columns.
 */
const TAIL_COLUMNS = 6;
/** The maximum number of responses shown per offset. Retries and leader changes can cause any number. */
const ACKS_PER_COLUMN_MAX = 2;

/** Selects the clients whose responses a diagram shows. */
export type ClientFilter = (sender: Pick<Request, 'clientId' | 'processId'>) => boolean;

interface ReplicaScope {
  readonly partition: Partition;
  readonly at: Seq;
  readonly includes: ClientFilter;
  readonly highWatermark: number | null;
  readonly brokers: readonly { readonly replica: Replica; readonly logEndOffset: number | null }[];
}

type Ack = Pick<AckView, 'seq' | 'frame' | 'nodeId' | 'status' | 'errorCode'> & { readonly copy: Copy };

/** Chooses the columns of a replica diagram, and converts the copies in them to cells. */
export class ReplicaCells {
  readonly columns: ReplicaDiagramView['columns'];
  readonly #scope: ReplicaScope;
  readonly #acks: readonly Ack[];
  readonly #acknowledged: ReadonlyMap<Copy, Ack>;
  /** The ACKs of the lost copies, limited to the leader epoch of the most recent one. */
  readonly #lost: readonly Ack[];

  constructor(scope: ReplicaScope) {
    this.#scope = scope;
    this.#acks = sliceBy(scope.partition.copies, scope.at).flatMap((copy) => listAcks(copy, scope));
    const successes = this.#acks.filter(
      ({ status }) => status === 'acknowledged' || status === 'deduplicated',
    );
    this.#acknowledged = new Map(successes.map((ack) => [ack.copy, ack]));
    const lost = [...this.#acknowledged.values()].filter(({ copy }) => this.#isLost(copy));
    this.#lost = lost.filter(({ copy }) => copy.append.leaderEpoch === lost.at(-1)?.copy.append.leaderEpoch);
    this.columns = this.#chooseColumns();
  }

  /** Returns the cells of one replica, including those that it truncated last. */
  listStored(replica: Replica): readonly StoredCell[] {
    const { partition, at } = this.#scope;
    const list = (copies: readonly Copy[], isTruncated: boolean) =>
      copies.flatMap((copy) =>
        this.#listVisible(copy)
          .filter((cell) => partition.retains(cell, at, replica))
          .map((cell): StoredCell => {
            const replication = isTruncated ? 'truncated' : this.#findReplication(copy);
            const placement = copy.placements.findLast((each) => each.replica === replica && isBy(each, at));
            const seq = (isTruncated ? placement?.removedSeq : placement?.seq) ?? copy.seq;
            return { ...cell, seq, status: partition.getStatus(copy, at, replica), replication };
          }),
      );
    return [...list(replica.readTruncated(at), true), ...list(replica.read(at), false)].sort(
      (a, b) => a.offset - b.offset,
    );
  }

  describeAcks(): Pick<ReplicaDiagramView, 'acks' | 'acknowledgedCount' | 'loss'> {
    const { brokers, at } = this.#scope;
    const visible = this.#acks.flatMap(({ copy, ...ack }) =>
      this.#listVisible(copy).map((cell) => ({ ...cell, ...ack })),
    );
    const [lost] = this.#lost;
    const [first] = lost === undefined ? [] : this.#toCells(lost.copy);
    return {
      acks: this.columns.flatMap(({ offset }) => {
        const all = visible.filter((ack) => ack.offset === offset);
        const earlierCount = all.length - ACKS_PER_COLUMN_MAX;
        return all
          .slice(-ACKS_PER_COLUMN_MAX)
          .map((ack, index) => (index === 0 && earlierCount > 0 ? { ...ack, earlierCount } : ack));
      }),
      acknowledgedCount: countRecords([...this.#acknowledged.keys()]),
      loss:
        lost === undefined || first === undefined
          ? null
          : {
              first,
              nodeId: lost.nodeId,
              recordCount: countRecords(this.#lost.map(({ copy }) => copy)),
              isTruncated: !brokers.some(({ replica }) => replica.has(lost.copy, at)),
            },
    };
  }

  describeFetched(): Pick<ReplicaDiagramView, 'fetched' | 'fetchedCount'> {
    const { partition, at, includes } = this.#scope;
    const fetched = partition.copies
      .map((copy) => ({ copy, reads: sliceBy(copy.reads, at).filter(includes) }))
      .filter(({ reads }) => reads.length > 0);
    const received = fetched.flatMap(({ copy, reads }) => {
      const isSkipped =
        reads.every(({ isReadCommitted }) => isReadCommitted) && partition.getStatus(copy, at) === 'aborted';
      return copy.append.marker !== '' || isSkipped ? [] : copy;
    });
    return {
      fetched: received.flatMap((copy) => this.#listVisible(copy)),
      fetchedCount: fetched.length === 0 ? null : countRecords(received),
    };
  }

  #chooseColumns(): ReplicaDiagramView['columns'] {
    const { partition, brokers, at } = this.#scope;
    const toCells = (copies: readonly Copy[]) => copies.flatMap(splitIntoCells);
    const tails = brokers.map(({ replica }) =>
      toCells(replica.read(at).slice(-TAIL_COLUMNS)).filter((cell) => partition.retains(cell, at, replica)),
    );
    const latest = [...new Set(tails.flat().map(({ offset }) => offset))]
      .sort((a, b) => b - a)
      .slice(0, TAIL_COLUMNS);
    const cells = [
      ...tails.flatMap((tail) => tail.filter((cell) => latest.includes(cell.offset) || cell === tail.at(-1))),
      ...brokers.flatMap(({ replica }) => toCells(replica.readTruncated(at).slice(0, 1)).slice(0, 1)),
      ...toCells(this.#lost.slice(0, 1).map(({ copy }) => copy)).slice(0, 1),
    ].sort((a, b) => a.offset - b.offset);
    const columns: ReplicaDiagramView['columns'][number][] = [];
    let end = partition.getOffsets(at).logStartOffset ?? 0;
    for (const { offset, lastOffset } of cells) {
      if (offset > end) columns.push({ offset: end, isGap: true });
      if (offset !== columns.at(-1)?.offset) columns.push({ offset, isGap: false });
      end = Math.max(end, lastOffset + 1);
    }
    if (brokers.some(({ logEndOffset }) => (logEndOffset ?? 0) > end))
      columns.push({ offset: end, isGap: true });
    return columns;
  }

  #listVisible(copy: Copy): readonly ReplicaCell[] {
    const isVisible = (from: number, to: number) =>
      this.columns.some(({ offset, isGap }) => !isGap && offset >= from && offset <= to);
    if (!isVisible(copy.append.baseOffset, copy.append.lastOffset)) return [];
    return this.#toCells(copy).filter(({ offset }) => isVisible(offset, offset));
  }

  #toCells(copy: Copy): readonly ReplicaCell[] {
    const { baseOffset, leaderEpoch = 0, marker, frame: produceFrame } = copy.append;
    const isOnLeader = copy.partition.isOnLeader(copy, this.#scope.at);
    const isLost = this.#isLost(copy);
    return splitIntoCells(copy).map((cell) => ({
      ...cell,
      baseOffset,
      leaderEpoch,
      marker,
      produceFrame,
      isOnLeader,
      isLost,
    }));
  }

  #findReplication(copy: Copy): StoredCell['replication'] {
    const { partition, at, highWatermark } = this.#scope;
    if (highWatermark === null) return 'unknown';
    const committedOffset = Math.max(highWatermark, partition.committedOffset.at(at) ?? 0);
    return partition.isOnLeader(copy, at) && copy.append.lastOffset < committedOffset
      ? 'replicated'
      : 'unreplicated';
  }

  #isLost(copy: Copy): boolean {
    const { attempt } = copy;
    return (
      attempt !== undefined &&
      this.#acknowledged.has(copy) &&
      getFate(attempt.batch, this.#scope.at).outcome === 'lost'
    );
  }
}

/** Returns the responses to the requests that wrote or retried a copy. With acks=0 there are none. */
function listAcks(copy: Copy, { at, includes }: ReplicaScope): Ack[] {
  return (copy.attempt?.batch.attempts ?? [])
    .filter((attempt) => (attempt.copy ?? attempt.original) === copy && isBy(attempt.request, at))
    .filter(({ request }) => includes(request) && request.arrival?.acks !== 0)
    .map((attempt) => {
      const { frame, nodeId = -1, completed } = attempt.request;
      const response = isBy(completed, at) ? completed : undefined;
      const errorCode = response ? findErrorCode(response.data, attempt.sent) : 0;
      const { seq } = response ?? attempt.request;
      return { copy, seq, frame, nodeId, errorCode, status: toAckStatus(attempt, at) };
    });
}

function toAckStatus({ request, sent, copy }: Attempt, at: Seq): AckView['status'] {
  const outcome = getCallerOutcome(request, at, sent);
  if (outcome === 'ok') return copy === undefined ? 'deduplicated' : 'acknowledged';
  return outcome === 'indeterminate' || getBrokerOutcome(request, at) === 'dropped' ? 'noResponse' : outcome;
}

function countRecords(copies: readonly Copy[]): number {
  return copies.reduce((sum, { append }) => sum + append.lastOffset - append.baseOffset + 1, 0);
}
