import type { ReplicaCell, ReplicaDiagramView, StoredCell } from '#core/lab-api/views/replica-views.ts';
import { findAppendStatuses } from '../append-statuses.ts';
import type { Ack, ReplicaLog, ReplicaReplay, ReplicatedBatch } from './replica-replay.ts';

/**
 * The number of columns for the end of the log. Each replica's last record and first truncated record, and
 * the first lost record, get extra columns.
 */
const TAIL_COLUMNS = 6;
/** The maximum number of responses shown per offset. Retries and leader changes can cause any number. */
const ACKS_PER_COLUMN_MAX = 2;

/** Chooses the columns of a replica diagram, and converts the batches in them to cells. */
export class ReplicaCells {
  readonly columns: ReplicaDiagramView['columns'];
  readonly #replay: ReplicaReplay;
  readonly #leaderLog: ReplicaLog;
  readonly #onLeader: ReadonlySet<ReplicatedBatch>;
  readonly #acknowledged: ReadonlyMap<ReplicatedBatch, Ack>;
  /** The ACKs of the lost batches, limited to the leader epoch of the most recent one. */
  readonly #lost: readonly Ack[];

  constructor(replay: ReplicaReplay, leaderLog: ReplicaLog) {
    this.#replay = replay;
    this.#leaderLog = leaderLog;
    this.#onLeader = new Set(leaderLog.batches);
    const successes = replay.acks.filter(
      ({ status }) => status === 'acknowledged' || status === 'deduplicated',
    );
    this.#acknowledged = new Map(successes.map((ack) => [ack.batch, ack]));
    const lost = [...this.#acknowledged.values()].filter(({ batch }) => this.#isLost(batch));
    this.#lost = lost.filter(({ batch }) => batch.leaderEpoch === lost.at(-1)?.batch.leaderEpoch);
    this.columns = this.#chooseColumns();
  }

  /** Returns the cells of one replica, including those that it truncated last. */
  listStored(log: ReplicaLog): readonly StoredCell[] {
    const list = (batches: readonly ReplicatedBatch[], isTruncated: boolean) =>
      [...findAppendStatuses(batches)].flatMap(([batch, status]) =>
        this.#listVisible(batch)
          .filter(({ lastOffset }) => lastOffset >= log.logStartOffset)
          .map((cell): StoredCell => {
            const replication = isTruncated ? 'truncated' : this.#findReplication(batch);
            return { ...cell, status, replication };
          }),
      );
    return [...list(log.truncated, true), ...list(log.batches, false)].sort((a, b) => a.offset - b.offset);
  }

  describeAcks(): Pick<ReplicaDiagramView, 'acks' | 'acknowledgedCount' | 'loss'> {
    const { acks, logs } = this.#replay;
    const visible = acks.flatMap(({ batch, frame, nodeId, status, errorCode }) =>
      this.#listVisible(batch).map((cell) => ({ ...cell, frame, nodeId, status, errorCode })),
    );
    const [lost] = this.#lost;
    const [first] = lost === undefined ? [] : this.#toCells(lost.batch);
    return {
      acks: this.columns.flatMap(({ offset }) =>
        visible.filter((ack) => ack.offset === offset).slice(-ACKS_PER_COLUMN_MAX),
      ),
      acknowledgedCount: countRecords([...this.#acknowledged.keys()]),
      loss:
        lost === undefined || first === undefined
          ? null
          : {
              first,
              nodeId: lost.nodeId,
              recordCount: countRecords(this.#lost.map(({ batch }) => batch)),
              isTruncated: ![...logs.values()].some(({ batches }) => batches.includes(lost.batch)),
            },
    };
  }

  describeFetched(): Pick<ReplicaDiagramView, 'fetched' | 'fetchedCount'> {
    const { fetched } = this.#replay;
    if (fetched === undefined) return { fetched: [], fetchedCount: null };
    const statuses = findAppendStatuses(this.#leaderLog.batches);
    const received = [...fetched].flatMap(([batch, isReadCommitted]) =>
      batch.append?.marker || (isReadCommitted && statuses.get(batch) === 'aborted') ? [] : batch,
    );
    return {
      fetched: received.flatMap((batch) => this.#listVisible(batch)),
      fetchedCount: countRecords(received),
    };
  }

  #chooseColumns(): ReplicaDiagramView['columns'] {
    const logs = [...this.#replay.logs.values()];
    const toCells = (batches: readonly ReplicatedBatch[]) => batches.flatMap((batch) => this.#toCells(batch));
    const tails = logs.map(({ batches, logStartOffset }) =>
      toCells(batches.slice(-TAIL_COLUMNS)).filter(({ lastOffset }) => lastOffset >= logStartOffset),
    );
    const latest = [...new Set(tails.flat().map(({ offset }) => offset))]
      .sort((a, b) => b - a)
      .slice(0, TAIL_COLUMNS);
    const cells = [
      ...tails.flatMap((tail) => tail.filter((cell) => latest.includes(cell.offset) || cell === tail.at(-1))),
      ...logs.flatMap(({ truncated }) => toCells(truncated.slice(0, 1)).slice(0, 1)),
      ...toCells(this.#lost.slice(0, 1).map(({ batch }) => batch)).slice(0, 1),
    ].sort((a, b) => a.offset - b.offset);
    const columns: ReplicaDiagramView['columns'][number][] = [];
    let end = 0;
    for (const { offset, lastOffset } of cells) {
      if (offset > end) columns.push({ offset: end, isGap: true });
      if (offset !== columns.at(-1)?.offset) columns.push({ offset, isGap: false });
      end = Math.max(end, lastOffset + 1);
    }
    if (logs.some(({ logEndOffset }) => (logEndOffset ?? 0) > end))
      columns.push({ offset: end, isGap: true });
    return columns;
  }

  #listVisible(batch: ReplicatedBatch): readonly ReplicaCell[] {
    const isVisible = (from: number, to: number) =>
      this.columns.some(({ offset, isGap }) => !isGap && offset >= from && offset <= to);
    if (!isVisible(batch.baseOffset, batch.lastOffset)) return [];
    return this.#toCells(batch).filter(({ offset }) => isVisible(offset, offset));
  }

  /** Returns a cell per record if all of them have previews, and otherwise one cell for the batch. */
  #toCells(batch: ReplicatedBatch): readonly ReplicaCell[] {
    const { baseOffset, lastOffset, leaderEpoch, records } = batch;
    const cell = {
      baseOffset,
      leaderEpoch,
      marker: batch.append?.marker ?? '',
      produceFrame: batch.append?.frame,
      isOnLeader: this.#isOnLeader(batch),
      isLost: this.#isLost(batch),
    };
    if (records.length < countRecords([batch]))
      return [{ ...cell, offset: baseOffset, lastOffset, record: records[0] ?? null }];
    return records.map((record, i) => ({
      ...cell,
      offset: baseOffset + i,
      lastOffset: baseOffset + i,
      record,
    }));
  }

  #findReplication(batch: ReplicatedBatch): StoredCell['replication'] {
    const { highWatermark } = this.#leaderLog;
    if (highWatermark === null) return 'unknown';
    const committedOffset = Math.max(highWatermark, this.#replay.committedOffset);
    return this.#isOnLeader(batch) && batch.lastOffset < committedOffset ? 'replicated' : 'unreplicated';
  }

  #isOnLeader(batch: ReplicatedBatch): boolean {
    // Assume that the leader has a batch that was appended before the first recorded event.
    return this.#onLeader.has(batch) || batch.append === undefined;
  }

  #isLost(batch: ReplicatedBatch): boolean {
    return (
      this.#acknowledged.has(batch) &&
      !this.#onLeader.has(batch) &&
      batch.lastOffset >= this.#leaderLog.logStartOffset
    );
  }
}

function countRecords(batches: readonly ReplicatedBatch[]): number {
  return batches.reduce((sum, { baseOffset, lastOffset }) => sum + lastOffset - baseOffset + 1, 0);
}
