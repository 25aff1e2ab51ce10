import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { inspect } from '#core/inspect/inspect.ts';
import { readTrace } from '#core/lab/views/trace/read-trace.ts';
import type { TraceTarget, TransactionTraceView } from '#core/lab-api/views/trace-views.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { captureDirectory } from '#core/snapshot/source/captured-logs.ts';
import { fixturePath } from '../../../../../support/log-harness.ts';

const disk = new NodeDisk();
const data = join(fixturePath('log-dirs/txn-basic'), 'data');

async function traceDirectory(directory: string, target: TraceTarget): Promise<TransactionTraceView> {
  const logs = await captureDirectory(disk, { directory });
  const task = { setRemaining: () => undefined, yieldIfDue: () => undefined };
  return readTrace({ disk, logs, recorded: null, task }, target);
}

function listMessageKeys({ nodes }: TransactionTraceView, column: string): readonly string[] {
  return nodes.filter((node) => node.column === column).map(({ description }) => description.key);
}

describe('tracing a __transaction_state record', () => {
  /** The trace of each record, with the transaction state that the record stores. */
  const views: { readonly view: TransactionTraceView; readonly state: string }[] = [];

  beforeAll(async () => {
    for await (const { topic, partition, records } of inspect(disk, data)) {
      if (topic !== '__transaction_state') continue;
      for (const { offset } of records) {
        const view = await traceDirectory(data, { kind: 'record', topic, partition, offset });
        const originNode = view.nodes.find(({ id }) => id === view.origin);
        views.push({ view, state: String(originNode?.description.params['state'] ?? '') });
      }
    }
  });

  it("shows the transaction's data records for an Ongoing state", () => {
    const ongoing = views.filter(({ state }) => state === 'Ongoing');
    expect(ongoing.length).toBeGreaterThan(3);
    for (const { view } of ongoing) {
      expect(view.transactionalId).not.toBeNull();
      if (view.nodes.filter(({ column }) => column === 'partition').length === 0) continue;
      expect(listMessageKeys(view, 'partition')).toContain('partition.wrote');
      // A transaction that only commits offsets delivers nothing to consumers.
      const hasData = view.nodes.some(
        ({ topicPartition }) => topicPartition !== null && !topicPartition.topic.startsWith('__'),
      );
      expect(listMessageKeys(view, 'consumer').length > 0).toBe(hasData);
    }
  });

  it('shows the open transaction of tx-open', async () => {
    const view = await traceDirectory(data, {
      kind: 'record',
      topic: '__transaction_state',
      partition: 15,
      offset: 2,
    });
    expect(view).toMatchObject({
      transactionalId: 'tx-open',
      outcome: 'open',
      origin: 'state 15 2',
      record: { verdict: 'plain' },
    });
    expect(listMessageKeys(view, 'partition')).toContain('partition.wrote');
    expect(view.columns.find(({ column }) => column === 'coordinator')).toMatchObject({
      reason: null,
    });
  });

  it('reports the outcome that matches CompleteCommit or CompleteAbort', () => {
    const ended = views.filter(({ state }) => state.startsWith('Complete'));
    expect(ended.length).toBeGreaterThan(3);
    for (const { view, state } of ended) {
      expect(view.outcome).toBe(state === 'CompleteCommit' ? 'committed' : 'aborted');
    }
  });

  it("falls back to the coordinator's state when the data partitions are missing", async () => {
    const copy = mkdtempSync(join(tmpdir(), 'fencepost-states-'));
    cpSync(join(data, '__transaction_state-15'), join(copy, '__transaction_state-15'), { recursive: true });
    const view = await traceDirectory(copy, {
      kind: 'record',
      topic: '__transaction_state',
      partition: 15,
      offset: 2,
    });
    rmSync(copy, { recursive: true });
    expect(view).toMatchObject({ transactionalId: 'tx-open', outcome: 'open' });
    expect(view.columns.find(({ column }) => column === 'partition')?.reason?.key).toBe('missing.partitions');
  });
});

describe('tracing a transactional __consumer_offsets record', () => {
  it('shows the coordinator records and the outcome of the offset commit', async () => {
    let tracedCount = 0;
    for await (const { topic, partition, records } of inspect(disk, data)) {
      if (topic !== '__consumer_offsets') continue;
      for (const { offset, verdict, kind } of records) {
        if (kind !== 'data' || !['committed', 'aborted', 'open'].includes(verdict)) continue;
        const view = await traceDirectory(data, { kind: 'record', topic, partition, offset });
        expect(view.transactionalId).not.toBeNull();
        expect(listMessageKeys(view, 'coordinator')).toContain('coordinator.recorded');
        const originNode = view.nodes.find(({ id }) => id === view.origin);
        expect(originNode?.description).toMatchObject({
          key: 'coordinator.offsets',
          params: { outcome: verdict },
        });
        tracedCount++;
      }
    }
    expect(tracedCount).toBeGreaterThan(0);
  });
});
