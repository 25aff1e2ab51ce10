import { coordinatorPartition } from '#core/base/java-hash.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { TransactionMetadata } from '#core/coordinator/transaction/transaction-metadata.ts';
import { groupPartitionIdsByTopic } from '#core/coordinator/transaction/transaction-record.ts';
import { TRANSACTION_STATES } from '#core/coordinator/transaction/transaction-state.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import { TransactionHarness } from './transaction-harness.ts';

/** A recorded step. The meaning of each field depends on `do`. */
export interface TransactionScenarioStep {
  readonly do: string;
  readonly id?: string | null;
  readonly p?: string;
  readonly pid?: number | string;
  readonly epoch?: number | string;
  readonly as?: string;
  readonly v?: number;
  readonly timeout?: number;
  readonly t?: string;
  readonly part?: number;
  readonly tp?: { readonly [topic: string]: readonly number[] };
  readonly txn?: number;
  readonly commit?: boolean;
  readonly verify?: boolean;
  readonly group?: string;
  readonly ms?: number;
  readonly expect?: { readonly tv1?: unknown; readonly tv2?: unknown; readonly both?: unknown };
}

export interface TransactionScenario {
  readonly title: string;
  readonly steps: readonly TransactionScenarioStep[];
}

interface Producer {
  readonly producerId: number;
  readonly producerEpoch: number;
}

const MIN_WALL_CLOCK_MS = 1_600_000_000_000;

/**
 * Replays a recorded scenario (test/fixtures/coordinator/scenarios) against the transaction coordinator. Replaces the
 * broker's handlers: it maps requests to calls, downgrades errors for old API versions and makes the partition leader's
 * verification calls.
 */
export class TransactionScenarioPlayer {
  readonly #harness: TransactionHarness;
  readonly #saved = new Map<string, Producer>();
  readonly #names = new Map<number, string>();
  readonly #version: 1 | 2;

  constructor(version: 1 | 2) {
    this.#version = version;
    this.#harness = new TransactionHarness(version, {
      'transaction.abort.timed.out.transaction.cleanup.interval.ms': '200',
    });
  }

  /** Runs all steps and returns the expected and actual responses. */
  async play({ steps }: TransactionScenario): Promise<{ expected: unknown[]; answered: unknown[] }> {
    await this.#harness.start();
    const expected: unknown[] = [];
    const answered: unknown[] = [];
    for (const [index, step] of steps.entries()) {
      const response = await this.#runStep(step);
      const { expect } = step;
      if (expect === undefined) continue;
      const expectedResponse = 'both' in expect ? expect.both : this.#version === 1 ? expect.tv1 : expect.tv2;
      expected.push({ step: index, do: step.do, answer: expectedResponse });
      answered.push({ step: index, do: step.do, answer: response });
    }
    this.#harness.coordinator.close();
    return { expected, answered };
  }

  async #runStep(step: TransactionScenarioStep): Promise<unknown> {
    switch (step.do) {
      case 'init':
        return this.#initProducerId(step);
      case 'add':
        return this.#add(step);
      case 'addoffsets':
        return { errorCode: toErrorCode(this.#addOffsets(step, 0), step.v ?? 3, 2) };
      case 'end':
        return this.#end(step);
      case 'produce':
        return this.#produce(step);
      case 'txncommit':
        return (step.v ?? 4) >= 5 ? this.#addOffsets(step, 2) : undefined;
      case 'settle':
        await this.#harness.settle(2000);
        return this.#describe(step);
      case 'describe':
        await this.#harness.settle();
        return this.#describe(step);
      case 'log':
        return this.#harness.records().map((record) => this.#normalizeRecord(record));
      case 'sleep':
        return this.#harness.settle(step.ms);
      case 'refuseMarkers':
        this.#harness.markers.permanentErrors.set('~t-0', 'MESSAGE_TOO_LARGE');
        return undefined;
      case 'deleteTopic':
        this.#harness.markers.deletedTopics.add(step.t ?? '');
        return undefined;
      default:
        throw new Error(`no step ${step.do}`);
    }
  }

  #initProducerId(step: TransactionScenarioStep): unknown {
    const { producerId, producerEpoch } = this.#resolveProducer(step);
    const response = this.#harness.coordinator.initProducerId({
      transactionalId: getTransactionalId(step),
      timeoutMs: step.timeout ?? 60000,
      producerId,
      producerEpoch,
    });
    return this.#toProducerResponse(step, response, 4);
  }

  async #end(step: TransactionScenarioStep): Promise<unknown> {
    const version = step.v ?? 4;
    const response = this.#harness.coordinator.endTransaction({
      transactionalId: getTransactionalId(step) ?? '',
      ...this.#resolveProducer(step),
      commit: step.commit ?? true,
      transactionVersion: version >= 5 ? 2 : 0,
    });
    // Markers are written before the next request, unless the scenario blocks them.
    await this.#harness.settle();
    if (version >= 5) return this.#toProducerResponse(step, response, 2);
    return { errorCode: toErrorCode(response.error, version, 2) };
  }

  #add(step: TransactionScenarioStep): unknown {
    const { coordinator } = this.#harness;
    const version = step.v ?? 3;
    const partitions = listPartitions(step);
    const request = {
      transactionalId: getTransactionalId(step) ?? '',
      ...this.#resolveProducer(step),
      partitions,
    };
    if (step.verify === true) {
      return coordinator.verifyPartitions(request).map((error) => toErrorCode(error, version, 2));
    }
    const error = coordinator.addPartitions({
      ...request,
      clientTransactionVersion: version >= 4 ? 2 : 0,
    });
    return partitions.map(() => toErrorCode(error, version, 2));
  }

  #addOffsets(step: TransactionScenarioStep, clientTransactionVersion: number): ErrorName {
    const partition = coordinatorPartition(step.group ?? '~g', 50);
    return this.#harness.coordinator.addPartitions({
      transactionalId: getTransactionalId(step) ?? '',
      ...this.#resolveProducer(step),
      partitions: [{ topic: '__consumer_offsets', partition }],
      clientTransactionVersion,
    });
  }

  /**
   * Makes the call a leader makes before a transaction's first append: verify the partition, or add it (Produce v12+).
   */
  #produce(step: TransactionScenarioStep): unknown {
    const request = {
      transactionalId: getTransactionalId(step) ?? '',
      ...this.#resolveProducer(step),
      partitions: listPartitions(step),
    };
    return (step.v ?? (step.txn === 2 ? 12 : 11)) >= 12
      ? this.#harness.coordinator.addPartitions({ ...request, clientTransactionVersion: 2 })
      : this.#harness.coordinator.verifyPartitions(request);
  }

  #describe(step: TransactionScenarioStep): unknown {
    const { error, transaction } = this.#harness.coordinator.describe(getTransactionalId(step) ?? '');
    if (transaction === undefined) return { errorCode: ERRORS[error].code };
    return {
      errorCode: 0,
      transactionalId: transaction.transactionalId,
      transactionState: transaction.state,
      transactionTimeoutMs: transaction.timeoutMs,
      transactionStartTimeMs: normalizeTimestamp(transaction.startedAtMs),
      producerId: this.#normalizeProducerId(transaction.producerId),
      producerEpoch: transaction.producerEpoch,
      topics: groupPartitionIdsByTopic(transaction.partitions).map(({ topic, partitionIds }) => ({
        topic,
        partitions: partitionIds,
      })),
    };
  }

  #normalizeRecord(record: TransactionMetadata | null): unknown {
    if (record === null) return null;
    return {
      producerId: this.#normalizeProducerId(record.producerId),
      previousProducerId: this.#normalizeProducerId(record.previousProducerId),
      nextProducerId: record.nextProducerId,
      producerEpoch: record.producerEpoch,
      nextProducerEpoch: -1,
      transactionTimeoutMs: record.timeoutMs,
      transactionStatus: TRANSACTION_STATES[record.state].id,
      transactionPartitions: record.state === 'Empty' ? null : groupPartitionIdsByTopic(record.partitions),
      transactionLastUpdateTimestampMs: normalizeTimestamp(record.lastUpdateMs),
      transactionStartTimestampMs: normalizeTimestamp(record.startedAtMs),
      clientTransactionVersion: record.clientTransactionVersion,
      valueVersion: 1,
    };
  }

  #toProducerResponse(
    step: TransactionScenarioStep,
    { error, producerId, producerEpoch }: Producer & { readonly error: ErrorName },
    fencedSince: number,
  ): unknown {
    if (step.as !== undefined) this.#saved.set(step.as, { producerId, producerEpoch });
    const errorCode = toErrorCode(error, step.v ?? 5, fencedSince);
    return { errorCode, producerId: this.#normalizeProducerId(producerId), producerEpoch };
  }

  #resolveProducer(step: TransactionScenarioStep): Producer {
    const saved = step.p === undefined ? undefined : this.#saved.get(step.p);
    return {
      producerId: this.#resolveNumber(step.pid, saved?.producerId ?? -1),
      producerEpoch: this.#resolveNumber(step.epoch, saved?.producerEpoch ?? -1),
    };
  }

  /** Resolves a literal such as `5` or a reference such as `${p.producerId+1000}`. */
  #resolveNumber(value: number | string | undefined, fallback: number): number {
    if (typeof value !== 'string') return value ?? fallback;
    const [, name = '', field, plus = '0'] =
      /^\$\{(\w+)\.(producerId|producerEpoch)([+-]\d+)?\}$/.exec(value) ?? [];
    const producer = this.#saved.get(name);
    if (producer === undefined) throw new Error(`nothing is saved for ${value}`);
    return (field === 'producerId' ? producer.producerId : producer.producerEpoch) + Number(plus);
  }

  #normalizeProducerId(producerId: number): string | number {
    if (producerId < 0) return producerId;
    let name = this.#names.get(producerId);
    if (name === undefined) {
      name = `pid#${this.#names.size + 1}`;
      this.#names.set(producerId, name);
    }
    return name;
  }
}

function getTransactionalId({ id }: TransactionScenarioStep): string | null {
  return id === undefined ? '~x' : id;
}

function listPartitions({ tp, t, part }: TransactionScenarioStep): TopicPartition[] {
  return Object.entries(tp ?? { [t ?? '~t']: [part ?? 0] }).flatMap(([topic, partitions]) =>
    partitions.map((partition) => ({ topic, partition })),
  );
}

/** Returns the error code, downgrading PRODUCER_FENCED for versions that predate it. */
function toErrorCode(error: ErrorName, version: number, fencedSince: number): number {
  return ERRORS[error === 'PRODUCER_FENCED' && version < fencedSince ? 'INVALID_PRODUCER_EPOCH' : error].code;
}

function normalizeTimestamp(ms: number): number | string {
  return ms > MIN_WALL_CLOCK_MS ? '<now>' : ms;
}
