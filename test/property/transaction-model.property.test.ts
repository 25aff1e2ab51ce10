/**
 * Checks the transaction coordinator against a model of EndTxn, InitProducerId and AddPartitionsToTxn under random
 * requests, failed appends, timeouts and crashes. After every command, replaying the log must reproduce the in-memory
 * state (INV-10).
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { CoordinatorTimer } from '#core/coordinator/runtime/coordinator-timer.ts';
import { TransactionShard } from '#core/coordinator/transaction/transaction-shard.ts';
import type { TransactionState } from '#core/coordinator/transaction/transaction-state.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { TransactionHarness } from '../support/coordinator/transaction-harness.ts';

const MARKER_DELAY_MS = 10;
const TIMEOUT_MS = 5000;

/** Model state of one transactional ID. */
interface TransactionModel {
  producerId: number;
  epoch: number;
  /** Previous epoch if the producer may retry with it, otherwise -1. */
  last: number;
  state: TransactionState;
  partitions: Set<number>;
  /** Whether a TV1 fencing append failed. The epoch was bumped in memory and is not bumped again. */
  isFencedInMemory: boolean;
  /** The epoch in the newest record. */
  storedEpoch: number;
}

interface Model {
  readonly version: 1 | 2;
  readonly ids: Map<string, TransactionModel>;
  readonly producerIds: Set<number>;
}

interface Real {
  readonly harness: TransactionHarness;
}

type Command = fc.AsyncCommand<Model, Real>;

const isPreparing = ({ state }: TransactionModel): boolean => state.startsWith('Prepare');
const isComplete = ({ state }: TransactionModel): boolean => state.startsWith('Complete');

function prepare(id: TransactionModel, commit: boolean, raise: boolean): void {
  if (raise) {
    id.last = id.epoch;
    id.epoch++;
  }
  id.state = commit ? 'PrepareCommit' : 'PrepareAbort';
  id.isFencedInMemory = false;
  id.storedEpoch = id.epoch;
  if (id.partitions.size === 0) complete(id);
}

function complete(id: TransactionModel): void {
  id.state = id.state === 'PrepareCommit' ? 'CompleteCommit' : 'CompleteAbort';
  id.partitions = new Set();
}

function fence(id: TransactionModel, version: 1 | 2): void {
  if (version === 1) {
    if (!id.isFencedInMemory) id.epoch++;
    id.last = -1;
  }
  prepare(id, false, version === 2);
}

const epochs = fc.constantFrom(-2, -1, 0, 0, 0, 1);
const names = fc.constantFrom('tx-a', 'tx-b');
/** Whether the next log append fails. */
const appendFailure = fc.oneof(
  { weight: 5, arbitrary: fc.constant(false) },
  { weight: 1, arbitrary: fc.constant(true) },
);

abstract class RequestCommand implements Command {
  readonly name: string;
  readonly failsAppend: boolean;

  constructor(name: string, failsAppend: boolean) {
    this.name = name;
    this.failsAppend = failsAppend;
  }

  check(): boolean {
    return true;
  }

  async run(model: Model, real: Real): Promise<void> {
    if (this.failsAppend) real.harness.log.injectedErrors.push('NOT_ENOUGH_REPLICAS');
    const before = real.harness.records().length;
    this.send(model, real.harness);
    if (this.failsAppend && real.harness.log.injectedErrors.length === 0) {
      expect(real.harness.records()).toHaveLength(before);
    }
    real.harness.log.injectedErrors.length = 0;
    expectMatchesModel(model, real.harness);
  }

  abstract send(model: Model, harness: TransactionHarness): void;
  abstract toString(): string;
}

/** Applies `change` unless the append is set to fail, and returns the expected error. */
function applyUnlessAppendFails(request: RequestCommand, change: () => void): ErrorName {
  if (request.failsAppend) return 'COORDINATOR_NOT_AVAILABLE';
  change();
  return 'NONE';
}

class Init extends RequestCommand {
  readonly expected: 'none' | number;

  constructor(name: string, expected: 'none' | number, failsAppend: boolean) {
    super(name, failsAppend);
    this.expected = expected;
  }

  send(model: Model, harness: TransactionHarness): void {
    const id = model.ids.get(this.name);
    const expected =
      this.expected === 'none' || id === undefined
        ? { producerId: -1, producerEpoch: -1 }
        : { producerId: id.producerId, producerEpoch: id.epoch + this.expected };
    // Epoch -1 means "none". With a real producer ID, it fails request validation.
    if (expected.producerId !== -1 && expected.producerEpoch === -1) return;
    const request = { transactionalId: this.name, timeoutMs: TIMEOUT_MS, ...expected };
    const response = harness.coordinator.initProducerId(request);
    expect(response.error).toBe(this.predict(model, id, expected.producerEpoch, response.producerId));
    if (response.error !== 'NONE') return;
    expect(response).toMatchObject({ producerEpoch: model.ids.get(this.name)?.epoch });
  }

  predict(model: Model, id: TransactionModel | undefined, expected: number, allocatedId: number): ErrorName {
    if (id === undefined) {
      return applyUnlessAppendFails(this, () => {
        expect(model.producerIds.has(allocatedId)).toBe(false);
        model.producerIds.add(allocatedId);
        const fresh = { producerId: allocatedId, epoch: 0, last: -1, partitions: new Set<number>() };
        model.ids.set(this.name, { ...fresh, state: 'Empty', isFencedInMemory: false, storedEpoch: 0 });
      });
    }
    if (isPreparing(id)) return 'CONCURRENT_TRANSACTIONS';
    if (id.state === 'Ongoing') {
      const error = applyUnlessAppendFails(this, () => fence(id, model.version));
      if (error !== 'NONE' && model.version === 1) {
        if (!id.isFencedInMemory) id.epoch++;
        id.isFencedInMemory = true;
        id.last = -1;
      }
      return error === 'NONE' ? 'CONCURRENT_TRANSACTIONS' : error;
    }
    if (expected !== -1 && expected !== id.epoch && expected !== id.last) return 'PRODUCER_FENCED';
    return applyUnlessAppendFails(this, () => {
      if (expected === -1 || expected === id.epoch) {
        id.last = expected;
        id.epoch++;
      }
      id.storedEpoch = id.epoch;
      id.state = 'Empty';
      id.partitions = new Set();
    });
  }

  toString(): string {
    return `init ${this.name} expecting ${this.expected}${this.failsAppend ? ', refused' : ''}`;
  }
}

class Add extends RequestCommand {
  readonly epochBy: number;
  readonly partition: number;

  constructor(name: string, epochBy: number, partition: number, failsAppend: boolean) {
    super(name, failsAppend);
    this.epochBy = epochBy;
    this.partition = partition;
  }

  send(model: Model, harness: TransactionHarness): void {
    const id = model.ids.get(this.name);
    const error = harness.coordinator.addPartitions({
      transactionalId: this.name,
      producerId: id?.producerId ?? 1,
      producerEpoch: (id?.epoch ?? 0) + this.epochBy,
      partitions: [{ topic: 'orders', partition: this.partition }],
      clientTransactionVersion: model.version === 2 ? 2 : 0,
    });
    expect(error).toBe(this.predict(id));
  }

  predict(id: TransactionModel | undefined): ErrorName {
    if (id === undefined) return 'INVALID_PRODUCER_ID_MAPPING';
    if (isPreparing(id)) return 'CONCURRENT_TRANSACTIONS';
    if (this.epochBy !== 0) return 'PRODUCER_FENCED';
    if (id.state === 'Ongoing' && id.partitions.has(this.partition)) return 'NONE';
    return applyUnlessAppendFails(this, () => {
      id.state = 'Ongoing';
      id.storedEpoch = id.epoch;
      id.partitions.add(this.partition);
    });
  }

  toString(): string {
    return `add orders-${this.partition} to ${this.name} at epoch ${this.epochBy}${this.failsAppend ? ', refused' : ''}`;
  }
}

class End extends RequestCommand {
  readonly epochBy: number;
  readonly commit: boolean;
  readonly requestVersion: 0 | 2;

  constructor(name: string, epochBy: number, commit: boolean, requestVersion: 0 | 2, failsAppend: boolean) {
    super(name, failsAppend);
    this.epochBy = epochBy;
    this.commit = commit;
    this.requestVersion = requestVersion;
  }

  send(model: Model, harness: TransactionHarness): void {
    const id = model.ids.get(this.name);
    const response = harness.coordinator.endTransaction({
      transactionalId: this.name,
      producerId: id?.producerId ?? 1,
      producerEpoch: (id?.epoch ?? 0) + this.epochBy,
      commit: this.commit,
      transactionVersion: this.requestVersion,
    });
    expect(response.error).toBe(this.predict(id));
    if (response.error === 'NONE' && this.requestVersion === 2) {
      expect(response).toMatchObject({ producerId: id?.producerId, producerEpoch: id?.epoch });
    }
  }

  predict(id: TransactionModel | undefined): ErrorName {
    if (id === undefined) return 'INVALID_PRODUCER_ID_MAPPING';
    const isOutcome = id.state === (this.commit ? 'CompleteCommit' : 'CompleteAbort');
    if (this.requestVersion === 0) {
      if (this.epochBy !== 0) return 'PRODUCER_FENCED';
      if (isPreparing(id)) return 'CONCURRENT_TRANSACTIONS';
      if (id.state === 'Ongoing') return applyUnlessAppendFails(this, () => prepare(id, this.commit, false));
      return isOutcome ? 'NONE' : 'INVALID_TXN_STATE';
    }
    if (isPreparing(id)) return 'CONCURRENT_TRANSACTIONS';
    if (this.epochBy !== 0 && !(isComplete(id) && this.epochBy === -1)) return 'PRODUCER_FENCED';
    if (this.epochBy === -1) return isOutcome ? 'NONE' : 'INVALID_TXN_STATE';
    if (id.state !== 'Ongoing' && this.commit) return 'INVALID_TXN_STATE';
    return applyUnlessAppendFails(this, () => prepare(id, this.commit, true));
  }

  toString(): string {
    return `${this.commit ? 'commit' : 'abort'} ${this.name} v${this.requestVersion} at epoch ${this.epochBy}`;
  }
}

class Wait implements Command {
  readonly ms: number;

  constructor(ms: number) {
    this.ms = ms;
  }

  check(): boolean {
    return true;
  }

  async run(model: Model, { harness }: Real): Promise<void> {
    await harness.clock.advance(this.ms);
    for (const id of model.ids.values()) {
      if (this.ms > 2 * TIMEOUT_MS && id.state === 'Ongoing') fence(id, model.version);
      if (isPreparing(id)) complete(id);
    }
    expectMatchesModel(model, harness);
  }

  toString(): string {
    return `wait ${this.ms} ms`;
  }
}

class Crash implements Command {
  check(): boolean {
    return true;
  }

  async run(model: Model, { harness }: Real): Promise<void> {
    await harness.restart();
    for (const id of model.ids.values()) {
      id.last = -1;
      id.epoch = id.storedEpoch;
      id.isFencedInMemory = false;
    }
    expectMatchesModel(model, harness);
  }

  toString(): string {
    return 'crash';
  }
}

/** Asserts that both the in-memory state and the replayed log match the model. */
function expectMatchesModel(model: Model, harness: TransactionHarness): void {
  const replayed = new TransactionShard({
    partition: 0,
    coordinatorEpoch: 0,
    clock: harness.clock,
    timer: new CoordinatorTimer(harness.clock),
    onLoaded: () => undefined,
  });
  harness.records().forEach((metadata, offset) => {
    if (metadata === null) return;
    const record = { transactionalId: metadata.transactionalId, metadata, version: 1 };
    replayed.replay(record, { offset, timestampMs: 0, producerId: -1, producerEpoch: -1 });
  });
  expect(harness.coordinator.transactions()).toHaveLength(model.ids.size);
  for (const [name, id] of model.ids) {
    const { transaction } = harness.coordinator.describe(name);
    expect(transaction).toMatchObject({
      state: id.state,
      producerId: id.producerId,
      producerEpoch: id.epoch,
      isCompleting: isPreparing(id),
      partitions: [...id.partitions].sort().map((partition) => ({ topic: 'orders', partition })),
    });
    const stored = replayed.get(name);
    expect(stored?.metadata).toMatchObject({
      state: id.state,
      producerId: id.producerId,
      producerEpoch: id.storedEpoch,
      startedAtMs: transaction?.startedAtMs,
      lastUpdateMs: transaction?.lastUpdateMs,
      partitions: transaction?.partitions,
      clientTransactionVersion: transaction?.clientTransactionVersion,
    });
    expect(stored?.offset).toBe(transaction?.logOffset);
  }
}

const commands = [
  fc
    .tuple(names, fc.oneof(fc.constant('none' as const), epochs), appendFailure)
    .map((args) => new Init(...args)),
  fc.tuple(names, epochs, fc.nat(2), appendFailure).map((args) => new Add(...args)),
  fc.tuple(names, epochs, fc.nat(2), appendFailure).map((args) => new Add(...args)),
  fc
    .tuple(names, epochs, fc.boolean(), fc.constantFrom(0 as const, 2 as const), appendFailure)
    .map((args) => new End(...args)),
  fc.constantFrom(15, 15, 15, 3 * TIMEOUT_MS).map((ms) => new Wait(ms)),
  fc.constant(new Crash()),
];

describe.each([1, 2] as const)('transaction coordinator with transaction.version %i', (version) => {
  test('matches the model in its responses and persisted state', async () => {
    await fc.assert(
      fc.property(fc.commands(commands, { maxCommands: 60 }), async (plan) => {
        const settings = { 'transaction.abort.timed.out.transaction.cleanup.interval.ms': '1000' };
        const harness = new TransactionHarness(version, settings);
        harness.markerDelayMs = MARKER_DELAY_MS;
        await harness.start();
        const setup = () => ({
          model: { version, ids: new Map(), producerIds: new Set<number>() },
          real: { harness },
        });
        await fc.asyncModelRun(setup, plan);
        harness.coordinator.close();
      }),
      { numRuns: 150 },
    );
  });
});

test('never allocates a producer ID twice across crashes and block boundaries (INV-05)', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(600), { minLength: 1, maxLength: 6 }), async (runs) => {
      const harness = await new TransactionHarness(2).start();
      const seen = new Set<number>();
      let count = 0;
      for (const calls of runs) {
        for (let i = 0; i < calls; i++, count++) {
          const request = { transactionalId: null, timeoutMs: 1, producerId: -1, producerEpoch: -1 };
          seen.add(harness.coordinator.initProducerId(request).producerId);
        }
        await harness.restart();
      }
      expect(seen.size).toBe(count);
    }),
    { numRuns: 20 },
  );
});
