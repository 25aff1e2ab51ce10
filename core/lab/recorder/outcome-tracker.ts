import { formatRecordName } from '#core/format/record-content.ts';
import { getFate, isCertainRetry } from '#core/history/batch.ts';
import type { Batch, Copy } from '#core/history/entities.ts';
import type { Entry } from '#core/history/entry.ts';
import type { History } from '#core/history/history.ts';
import { PRESENT } from '#core/history/timeline.ts';
import { OUTCOME_LABELS_MAX, type Outcome, type RecordChange } from '#core/lab-api/experiment/experiment.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { ERRORS, type ErrorName, findErrorName } from '#core/protocol/errors.ts';
import { WRITE_APIS } from '#core/protocol/fault-rule.ts';

/** The only retriable errors that tell more than that a request came at a bad moment. */
const REPLICA_ERRORS: readonly ErrorName[] = ['NOT_ENOUGH_REPLICAS', 'NOT_ENOUGH_REPLICAS_AFTER_APPEND'];

/** The part of an outcome that one entry of the history adds. */
export type OutcomeListener = (change: Partial<Outcome>) => void;

/** Reports what becomes of some clients' records and requests as it happens, because the history retains only its latest part. */
export class OutcomeTracker {
  /** The process IDs of the clients that it follows. */
  readonly clients = new Set<string>();
  /** Those of them whose records and errors depend on the moments at which an auto-send sends. */
  readonly automatic = new Set<string>();
  /** The topics that have records of an auto-send. */
  readonly automaticTopics = new Set<string>();
  /** The clients that have not fetched metadata since a topic got more partitions. */
  readonly stale = new Set<string>();
  readonly #history: History;
  readonly #report: OutcomeListener;
  readonly #rows = new WeakMap<Batch, RecordChange>();
  /** The copies that await a marker. */
  readonly #open = new Set<Copy>();

  constructor(history: History, report: OutcomeListener) {
    this.#history = history;
    this.#report = report;
  }

  handle(entry: Entry): void {
    if (entry.kind === 'appended') this.#onAppended(entry.copy);
    else if (entry.kind === 'copiesRemoved' || entry.kind === 'leadershipChanged')
      for (const copy of entry.partition.copies) this.#update(copy);
    else if (entry.kind === 'requestCompleted') this.#onCompleted(entry);
    else if (entry.kind === 'sendFailed') this.addError(entry.processId, entry.exception);
    else if (entry.kind === 'epochAssigned') {
      const { fenced = null, by } = entry.takeover ?? {};
      // A restart takes the ID over from an instance that no longer exists.
      if (fenced !== null && fenced !== by && this.clients.has(fenced))
        this.#report({ fenced: [toProcessLabel(fenced)] });
    }
  }

  /** Adds an error that a client got, or an exception that it raised. */
  addError(processId: string | null, name: string): void {
    if (processId !== null && this.clients.has(processId) && !this.#isAutomatic(processId))
      this.#report({ errors: [{ process: toProcessLabel(processId), name }] });
  }

  /** Adds the records that a client's poll returned. */
  addReceived(processId: string, count: number): void {
    const consumer = this.#history.processes.find(processId)?.settings.consumer;
    if (count === 0 || consumer === undefined || !this.clients.has(processId)) return;
    const { groupId: group, topic } = consumer;
    this.#report({
      received: [{ group, topic, count, ...(this.#isAutomatic(processId) && { isUncounted: true }) }],
    });
  }

  #isAutomatic(processId: string): boolean {
    const input = this.#history.processes.find(processId)?.settings.consumer?.topic;
    return this.automatic.has(processId) || (input !== undefined && this.automaticTopics.has(input));
  }

  #onCompleted({ request, completion }: Entry<'requestCompleted'>): void {
    const isInjected = request.faults.some(({ action }) => action === 'error');
    if (!isInjected && !WRITE_APIS.includes(request.api)) return;
    for (const { errorCode } of [completion, ...completion.partitionErrors]) {
      const name = findErrorName(errorCode);
      if (name === undefined || name === 'NONE' || name === 'OPERATION_NOT_ATTEMPTED') continue;
      if (isInjected || !ERRORS[name].retriable || REPLICA_ERRORS.includes(name))
        this.addError(request.processId, name);
    }
  }

  #onAppended(copy: Copy): void {
    const { marker, producerId } = copy.append;
    if (marker === '') this.#update(copy, true);
    else
      for (const open of this.#open)
        if (open.partition === copy.partition && open.append.producerId === producerId) this.#update(open);
  }

  #update(copy: Copy, isNew = false): void {
    const { attempt, partition } = copy;
    const processId = attempt?.request.processId;
    if (!attempt || !processId || !this.clients.has(processId)) return;
    const { batch, sent } = attempt;
    const before = this.#rows.get(batch);
    if (before === undefined && !isNew) return;
    const { copies, isAcknowledged } = getFate(batch, PRESENT);
    const found = copies[0] && partition.getStatus(copies[0], PRESENT);
    const status =
      found === 'open' || found === 'committed' || found === 'aborted' ? found : found ? 'stored' : 'lost';
    // Equal contents do not prove a retry, because a pattern can repeat itself.
    const distinct = batch.attempts.some(isCertainRetry) ? 1 : Math.max(1, copies.length);
    const isUncounted = before ? before.isUncounted : this.#isAutomatic(processId);
    const row: RecordChange = {
      process: toProcessLabel(processId),
      topic: partition.topic,
      status,
      copies: copies.length / distinct,
      // A record is not lost while its producer still awaits the ACK, and can send it again.
      count: status === 'lost' && !isAcknowledged ? 0 : sent.recordCount * distinct,
      labels: sent.records.slice(0, OUTCOME_LABELS_MAX).map((record) => formatRecordName(record)),
      ...(isUncounted && { isUncounted }),
    };
    if (isUncounted) this.automaticTopics.add(row.topic);
    this.#open[status === 'open' ? 'add' : 'delete'](copy);
    this.#rows.set(batch, row);
    if (before?.status === status && before.copies === row.copies && before.count === row.count) return;
    this.#report({ records: before ? [{ ...before, count: -before.count }, row] : [row] });
  }
}
