import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { RunningLab } from '#core/host/running-lab.ts';
import type { LabClient } from '#core/lab-api/client.ts';
import type { DemoView } from '#core/lab-api/views/demo-views.ts';
import type { TraceNode, TransactionTraceView } from '#core/lab-api/views/trace-views.ts';
import { playDemo } from '../../../../../support/lab/demo-driver.ts';
import { startLabWithClient } from '../../../../../support/lab/running-lab.ts';
import { fixturePath } from '../../../../../support/log-harness.ts';

const LIVE_LAB = undefined;

describe('tracing in a running lab', () => {
  const folder = mkdtempSync(join(tmpdir(), 'fencepost-xray-'));
  let running: RunningLab;
  let client: LabClient;
  let demo: DemoView;
  /** Trace of an aborted record whose producer was paused and then fenced. */
  let zombie: TransactionTraceView;

  beforeAll(async () => {
    ({ running, client } = await startLabWithClient(2));
    demo = await playDemo(running.lab, 'pause');
    const offset = await findOffsetByStatus('aborted');
    zombie = await traceRecord(LIVE_LAB, offset);
  });
  afterAll(async () => {
    await running.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  async function findOffsetByStatus(
    status: string,
  ): Promise<{ readonly partition: number; readonly offset: number }> {
    for (const partition of [0, 1]) {
      const position = {
        topic: demo.values.topic,
        partition,
        fromOffset: 0,
        direction: 'up',
        recordsMax: 1000,
      } as const;
      const { value: batches } = await client.call('logs.batches', position);
      const found = batches.find((batch) => batch.verdict === status);
      if (found !== undefined) return { partition, offset: found.baseOffset };
    }
    throw new Error(`no record is ${status}`);
  }

  function traceRecord(
    source: string | undefined,
    position: { readonly partition: number; readonly offset: number },
  ): Promise<TransactionTraceView> {
    const target = { kind: 'record', topic: demo.values.topic, ...position } as const;
    return client.call('trace.read', { source, target });
  }

  function findNodes(view: TransactionTraceView, key: string): readonly TraceNode[] {
    return view.nodes.filter(({ description }) => description.key === key);
  }

  it('has complete data in every column', () => {
    expect(zombie.outcome).toBe('aborted');
    expect(zombie.columns.map(({ column, reason }) => [column, reason])).toEqual([
      ['process', null],
      ['requests', null],
      ['coordinator', null],
      ['partition', null],
      ['consumer', null],
    ]);
  });

  it('shows that the producer was started and paused', () => {
    expect(findNodes(zombie, 'process.started').map(({ process }) => process)).toContain(demo.processes.A);
    expect(findNodes(zombie, 'process.paused').map(({ process }) => process)).toContain(demo.processes.A);
  });

  it('shows that the producer was resumed and then rejected by the partition and the coordinator', () => {
    const byId = new Map(zombie.nodes.map((node) => [node.id, node]));
    const rejectedRequests = findNodes(zombie, 'requests.rejected');
    expect(
      rejectedRequests.map(({ description }) => [description.params['api'], description.params['code']]),
    ).toEqual(
      expect.arrayContaining([
        ['Produce', 47],
        ['EndTxn', 90],
      ]),
    );
    const rejectedWrites = findNodes(zombie, 'partition.rejected');
    expect(rejectedWrites.length).toBeGreaterThan(0);
    for (const { causes } of rejectedWrites) {
      expect(causes.map((id) => byId.get(id)?.description.params['api'])).toEqual(['Produce']);
    }
    expect(findNodes(zombie, 'process.running').map(({ process }) => process)).toContain(demo.processes.A);
  });

  it('links the request, records, coordinator decision, marker and consumers in causal order', () => {
    const byId = new Map(zombie.nodes.map((node) => [node.id, node]));
    const listCauses = (node: TraceNode | undefined): readonly string[] =>
      (node?.causes ?? []).map((id) => byId.get(id)?.description.key ?? '?');
    const [wrote] = findNodes(zombie, 'partition.wrote');
    expect(listCauses(wrote)).toEqual(expect.arrayContaining(['requests.exchange', 'coordinator.recorded']));
    const [marker] = findNodes(zombie, 'partition.abortMarker');
    expect(listCauses(marker)).toEqual(expect.arrayContaining(['coordinator.recorded', 'partition.wrote']));
    const [skips] = findNodes(zombie, 'consumer.committedSkips');
    expect(listCauses(skips)).toEqual(['partition.abortMarker']);
    const position = new Map(zombie.nodes.map(({ id }, index) => [id, index]));
    for (const { id, causes } of zombie.nodes) {
      for (const cause of causes) expect(position.get(cause)).toBeLessThan(position.get(id) ?? -1);
    }
  });

  it('references request frames that wire.frameBytes can read', async () => {
    const [produce] = findNodes(zombie, 'requests.exchange').filter(
      ({ description }) => description.params['api'] === 'Produce',
    );
    const [request] = produce?.bytes ?? [];
    if (request?.kind !== 'frame') throw new Error('no frame');
    const { frame, side } = request;
    expect((await client.call('requests.frameBytes', { frame, side })).fields[0]?.name).toBe('apiKey');
  });

  it('has the same nodes in a snapshot archive, but no processes or requests in its log directory alone', async () => {
    const path = join(folder, 'demo.fence');
    const everything = { topics: [], transactionalIds: [], fromMs: null, toMs: null, scenario: null };
    await client.call('snapshots.export', { ...everything, path });
    const archive = await client.call('snapshots.open', { path, upload: null });
    const { record } = zombie;
    const position = { partition: record?.partition ?? 0, offset: record?.offset ?? 0 };
    const fromArchive = await traceRecord(archive.archiveId, position);
    expect(fromArchive.nodes.map(({ id }) => id).filter((id) => !id.startsWith('snapshot'))).toEqual(
      zombie.nodes.map(({ id }) => id).filter((id) => !id.startsWith('snapshot')),
    );
    const source = archive.archiveId;
    const { value: items } = await client.call('timeline.read', { source, sinceSeq: 0 });
    const id = items.find((item) => item.kind === 'append' && item.mark === 'rejected')?.seq ?? 0;
    expect(await client.call('rejectedWrites.find', { source, id })).toMatchObject({
      fencing: { cause: 'newInstance' },
    });
    cpSync(archive.directory, join(folder, 'logs'), { recursive: true });
    const copy = await client.call('opened.open', { path: join(folder, 'logs') });
    const fromFiles = await traceRecord(copy.id, position);
    expect(fromFiles.outcome).toBe('aborted');
    expect(
      fromFiles.columns
        .filter(({ column }) => !fromFiles.nodes.some((node) => node.column === column))
        .map(({ column }) => column),
    ).toEqual(['process', 'requests']);
  });

  it('links requests to state changes in a snapshot whose events lack request numbers', async () => {
    const path = fixturePath('snapshots/zombie-is-fenced.fence');
    const { archiveId: source } = await client.call('snapshots.open', { path, upload: null });
    const target = { kind: 'record', topic: 'c39-orders', partition: 0, offset: 0 } as const;
    const view = await client.call('trace.read', { source, target });
    const findApi = ({ causes }: TraceNode) =>
      view.nodes.find(({ id, column }) => column === 'requests' && causes.includes(id))?.description.params[
        'api'
      ];
    expect(findNodes(view, 'coordinator.recorded').map(findApi)).toEqual([
      'InitProducerId',
      expect.any(String),
      'InitProducerId',
      undefined,
    ]);
  });

  it('shows the records of a committed transaction as delivered', async () => {
    const view = await traceRecord(LIVE_LAB, await findOffsetByStatus('committed'));
    expect(view.outcome).toBe('committed');
    expect(findNodes(view, 'consumer.committedReceives').length).toBeGreaterThan(0);
    expect(
      findNodes(view, 'requests.exchange').some(({ description }) => description.params['api'] === 'EndTxn'),
    ).toBe(true);
  });
});
