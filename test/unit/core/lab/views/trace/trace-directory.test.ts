import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { inspect } from '#core/inspect/inspect.ts';
import { readTrace } from '#core/lab/views/trace/read-trace.ts';
import type { TraceSource } from '#core/lab/views/trace/trace-source.ts';
import type { TraceNode, TransactionTraceView } from '#core/lab-api/views/trace-views.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { captureDirectory } from '#core/snapshot/source/captured-logs.ts';
import { en } from '../../../../../../renderer/i18n/en.ts';
import { fixturePath } from '../../../../../support/log-harness.ts';

const disk = new NodeDisk();

async function openDirectory(directory: string): Promise<TraceSource> {
  const logs = await captureDirectory(disk, { directory });
  const task = { setRemaining: () => undefined, yieldIfDue: () => undefined };
  return { disk, logs, recorded: null, task };
}

function openFixture(set: string): Promise<TraceSource> {
  return openDirectory(join(fixturePath(set), 'data'));
}

/** Reads the file byte ranges that a trace node references. */
function readNodeBytes(directory: string, node: TraceNode): readonly Buffer[] {
  return node.bytes.flatMap((bytes) => {
    if (bytes.kind !== 'file') return [];
    const name = `${String(bytes.segment).padStart(20, '0')}.${bytes.file}`;
    const file = readFileSync(join(directory, `${bytes.topic}-${bytes.partition}`, name));
    return [file.subarray(bytes.position, bytes.position + bytes.size)];
  });
}

function expectCausalOrder({ nodes }: TransactionTraceView): void {
  const seen = new Set<string>();
  for (const { id, causes, description } of nodes) {
    expect(causes.filter((cause) => !seen.has(cause))).toEqual([]);
    expect(en[`trace.${description.key}`]).toBeDefined();
    seen.add(id);
  }
  expect(seen.size).toBe(nodes.length);
}

describe.each(['log-dirs/txn-basic', 'log-dirs/rolled', 'log-dirs/compacted', 'log-dirs/delete-records'])(
  'tracing %s from its files alone',
  (set) => {
    const directory = join(fixturePath(set), 'data');

    it('agrees with the inspector on the status and marker of every record', async () => {
      const source = await openFixture(set);
      for await (const { topic, partition, records, logStartOffset } of inspect(disk, directory)) {
        if (topic.startsWith('__')) continue;
        for (const record of records) {
          if (record.offset < logStartOffset) continue;
          const view = await readTrace(source, { kind: 'record', topic, partition, offset: record.offset });
          expectCausalOrder(view);
          expect(view.record?.verdict, `${topic}-${partition} ${record.offset}`).toBe(record.verdict);
          if (record.verdict !== 'committed' && record.verdict !== 'aborted') continue;
          const marker = view.nodes.find(
            ({ description, topicPartition: recordRef }) =>
              description.key === `partition.${record.verdict === 'committed' ? 'commit' : 'abort'}Marker` &&
              recordRef?.topic === topic &&
              recordRef.partition === partition,
          );
          expect(marker?.description.params['offset']).toBe(record.markerOffset);
        }
      }
    });
  },
);

describe('tracing in a copied log directory', () => {
  const directory = join(fixturePath('log-dirs/txn-basic'), 'data');

  async function findAbortedRecord(): Promise<{
    topic: string;
    partition: number;
    offset: number;
    producerId: number;
  }> {
    for await (const { topic, partition, records } of inspect(disk, directory)) {
      const found = records.find(
        ({ verdict, kind }) => verdict === 'aborted' && kind === 'data' && !topic.startsWith('__'),
      );
      if (found !== undefined)
        return { topic, partition, offset: found.offset, producerId: found.producerId };
    }
    throw new Error('no aborted record');
  }

  it('combines coordinator, partition, index, producer snapshot and consumer nodes, with byte references', async () => {
    const { producerId, ...recordRef } = await findAbortedRecord();
    const view = await readTrace(await openFixture('log-dirs/txn-basic'), { kind: 'record', ...recordRef });
    expect(view.outcome).toBe('aborted');
    const keys = view.nodes.map(({ description }) => description.key);
    for (const key of [
      'coordinator.recorded',
      'partition.wrote',
      'partition.abortMarker',
      'partition.abortedIndex',
      'partition.producerState',
      'consumer.committedSkips',
      'consumer.uncommittedReceives',
    ]) {
      expect(keys).toContain(key);
    }
    const wrote = view.nodes.find(({ description }) => description.key === 'partition.wrote');
    const [batch] = readNodeBytes(directory, wrote as TraceNode);
    expect(Number(batch?.readBigInt64BE(43))).toBe(producerId);
    const indexed = view.nodes.find(({ description }) => description.key === 'partition.abortedIndex');
    expect(Number(readNodeBytes(directory, indexed as TraceNode)[0]?.readBigInt64BE(2))).toBe(producerId);
    const snapshot = view.nodes.find(({ description }) => description.key === 'partition.producerState');
    expect(Number(readNodeBytes(directory, snapshot as TraceNode)[0]?.readBigInt64BE(0))).toBe(producerId);
  });

  it('reports processes and requests as unavailable', async () => {
    const { producerId: _, ...recordRef } = await findAbortedRecord();
    const { columns, nodes } = await readTrace(await openFixture('log-dirs/txn-basic'), {
      kind: 'record',
      ...recordRef,
    });
    expect(columns.filter(({ column }) => !nodes.some((node) => node.column === column))).toEqual([
      { column: 'process', reason: { key: 'missing.notInSnapshot', params: {} } },
      { column: 'requests', reason: { key: 'missing.notInSnapshot', params: {} } },
    ]);
  });

  it('traces without __transaction_state and reports it as missing', async () => {
    const copy = mkdtempSync(join(tmpdir(), 'fencepost-xray-'));
    cpSync(directory, copy, { recursive: true, filter: (path) => !path.includes('__') });
    const { producerId: _, ...recordRef } = await findAbortedRecord();
    const view = await readTrace(await openDirectory(copy), { kind: 'record', ...recordRef });
    rmSync(copy, { recursive: true });
    expect(view.outcome).toBe('aborted');
    expect(view.columns.find(({ column }) => column === 'coordinator')).toMatchObject({
      reason: { key: 'missing.noTransactionState' },
    });
  });

  it('warns when an aborted transaction is missing from the transaction index', async () => {
    const copy = mkdtempSync(join(tmpdir(), 'fencepost-xray-'));
    cpSync(directory, copy, { recursive: true, filter: (path) => !path.endsWith('.txnindex') });
    const { producerId: _, ...recordRef } = await findAbortedRecord();
    const view = await readTrace(await openDirectory(copy), { kind: 'record', ...recordRef });
    rmSync(copy, { recursive: true });
    expect(view.nodes.find(({ description }) => description.key === 'partition.noAbortedIndex')?.tone).toBe(
      'rejected',
    );
  });

  it('traces by transactional ID', async () => {
    const recordRef = await findAbortedRecord();
    const source = await openFixture('log-dirs/txn-basic');
    const byRecord = await readTrace(source, { kind: 'record', ...recordRef });
    const { transactionalId, producerId, epoch } = byRecord;
    const target = {
      kind: 'transaction',
      transactionalId: transactionalId ?? '',
      producerId,
      epoch,
    } as const;
    const byId = await readTrace(source, target);
    expect(byId).toMatchObject({ transactionalId, producerId, epoch, record: null });
    expect(byId.nodes.map(({ description }) => description.key)).toContain('coordinator.recorded');
  });

  it('rejects an offset that has no record', async () => {
    const target = { kind: 'record', topic: 'orders', partition: 0, offset: 1_000_000 } as const;
    await expect(readTrace(await openFixture('log-dirs/txn-basic'), target)).rejects.toMatchObject({
      failure: { code: 'NO_SUCH_RECORD' },
    });
  });
});
