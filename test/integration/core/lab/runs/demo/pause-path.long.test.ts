import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { describeInstallation } from '#core/host/installation.ts';
import { ProcessHost } from '#core/host/process-host.ts';
import type { RunningLab } from '#core/host/running-lab.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import { Lab } from '#core/lab/lab.ts';
import type { LabClient } from '#core/lab-api/client.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { type DemoView, isInProgress } from '#core/lab-api/views/demo-views.ts';
import type { LaneView, TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { playDemo } from '../../../../../support/lab/demo-driver.ts';
import { startLabWithClient } from '../../../../../support/lab/running-lab.ts';
import { createTestDirectory, removeRecursively } from '../../../../../support/system/files.ts';
import { hasFeature } from '../../../../../support/system/system-features.ts';

describe.each<TransactionVersion>([1, 2])(
  'the pause path under transaction.version %i',
  (transactionVersion) => {
    let running: RunningLab;
    let client: LabClient;
    let view: DemoView;

    beforeAll(async () => {
      ({ running, client } = await startLabWithClient(transactionVersion));
      view = await playDemo(running.lab, 'pause');
    });
    afterAll(() => running.stop());

    it('ends with a rejected write', () => {
      const epochBump = transactionVersion === 2 ? 1 : 0;
      expect(view.steps.map(({ situation }) => situation)).toEqual([
        'ready',
        'open',
        'paused',
        'takenOver',
        'committed',
        'zombie',
        'rejected',
      ]);
      expect(view.values).toMatchObject({
        rejectedEpoch: epochBump,
        abortEpoch: epochBump + 1,
        requiredEpoch: 2 + 2 * epochBump,
        rejectedCode: 47,
        endTxnCode: 90,
      });
    });

    it('returns the view of each step at its position', async () => {
      for (const { situation, seq } of view.steps)
        expect((await client.call('demo.describe', { at: seq })).value.situation).toBe(situation);
    });

    it('describes only what had happened at a position inside a step', async () => {
      const situations = new Set<string>();
      for (let at = view.steps[0]?.seq ?? 0; at <= (view.steps.at(-1)?.seq ?? 0); at++) {
        const { situation, values } = (await client.call('demo.describe', { at })).value;
        const [lane] = (await client.call('lanes.list', { at, topics: ['demo-orders'], recordsMax: 100 }))
          .value;
        const lastOffset = lane?.batches.at(-1)?.lastOffset ?? -1;
        for (const offset of [values.openLast, values.abortOffset, values.commitOffset])
          expect(offset ?? -1, `${situation} at ${at}`).toBeLessThanOrEqual(lastOffset);
        if (situation === 'rejected') expect(lane?.rejectedWrites).toHaveLength(1);
        if (!isInProgress(situation)) situations.add(situation);
      }
      expect([...situations]).toEqual(view.steps.map(({ situation }) => situation));
    });

    it('shows transaction statuses, the rejected write and both consumers', async () => {
      const { value: lanes } = await client.call('lanes.list', { topics: ['demo-orders'], recordsMax: 100 });
      const [first] = lanes as readonly [LaneView];
      const row = ({ baseOffset, verdict, processId }: BatchView): string =>
        `${baseOffset} ${verdict} ${toProcessLabel(processId) ?? '-'}`;
      expect(first.batches.map(row)).toEqual([
        '0 committed A',
        expect.stringMatching(/^2 marker-commit A$/),
        '3 aborted A',
        '5 marker-abort -',
        '6 committed B',
        expect.stringMatching(/^9 marker-commit B$/),
      ]);
      expect(first.rejectedWrites).toMatchObject([
        {
          errorCode: 47,
          processId: view.processIds.A,
          keys: ['o-5'],
          recordCount: 1,
          producerEpoch: view.values.rejectedEpoch,
        },
      ]);
      expect(first.consumers.map(({ isolation, delivered }) => [isolation, delivered])).toEqual([
        ['read_committed', [0, 1, 6, 7, 8]],
        ['read_uncommitted', [0, 1, 3, 4, 6, 7, 8]],
      ]);
      expect(first).toMatchObject({ lastStableOffset: 10, highWatermark: 10, logEndOffset: 10 });
    });

    it('explains the rejected write with the checks that the broker recorded', async () => {
      const { value: lanes } = await client.call('lanes.list', { topics: ['demo-orders'], recordsMax: 1 });
      const write = await client.call('rejectedWrites.find', { id: lanes[0]?.rejectedWrites[0]?.id ?? 0 });
      expect(write).toMatchObject({ recordCount: 1, processId: view.processIds.A, returnedErrorCode: 47 });
      expect(write?.checks.at(-1)).toMatchObject({ check: 'epochBeforeVerification', outcome: 'failed' });
      const bytes = await client.call('requests.frameBytes', { frame: write?.frame ?? 0, side: 'request' });
      expect(bytes.fields.length).toBeGreaterThan(4);
      expect(bytes.error).toBeNull();
    });

    it('shows A fenced with the old epoch and B running', async () => {
      const { value: processes } = await client.call('producers.list', {});
      const [a, b] = processes;
      expect(a).toMatchObject({
        id: view.processIds.A,
        state: 'fenced',
        clientState: { epoch: view.values.rejectedEpoch },
      });
      expect(a?.coordinatorState?.epoch).toBe(view.values.requiredEpoch);
      expect(a?.output.map((line) => line.text)).toEqual(
        expect.arrayContaining([
          `${hasFeature('signals') ? 'SIGSTOP' : 'pause'}: stopped, transaction open`,
          'Produce: 47 INVALID_PRODUCER_EPOCH',
          'EndTxn: 90 PRODUCER_FENCED',
          'ProducerFencedException, closing',
        ]),
      );
      const rejectionLine = a?.output.find((line) => line.text.startsWith('Produce: 47'));
      expect(rejectionLine).toMatchObject({ tone: 'rejected', frame: expect.any(Number) });
      expect(b).toMatchObject({ id: view.processIds.B, state: 'running' });
      const first = { topic: 'demo-orders', partition: 0 };
      expect(a?.coordinatorState?.lastMarker).toEqual({ type: 'ABORT', cause: 'fence', ...first, offset: 5 });
      expect(b?.coordinatorState?.lastMarker).toEqual({
        type: 'COMMIT',
        cause: 'commit',
        ...first,
        offset: 9,
      });
    });

    it('records the cause of each epoch', async () => {
      const transactions = (await client.call('transactions.list', {})).value ?? [];
      const epochEntries = transactions[0]?.epochHistory.map(
        ({ epoch, cause, processId }) => `${epoch} ${cause} ${toProcessLabel(processId)}`,
      );
      expect(epochEntries).toEqual(
        transactionVersion === 2
          ? [
              '0 initTransactions A',
              '1 endTxnCommit A',
              '2 fence B',
              '3 initTransactions B',
              '4 endTxnCommit B',
            ]
          : ['0 initTransactions A', '1 fence B', '2 initTransactions B'],
      );
      const { value: records } = await client.call('transactions.records', {
        transactionalId: 'demo-order-service',
      });
      expect(records.at(-1)?.value).toMatchObject({ state: 'CompleteCommit' });
      expect(records[0]?.value).toMatchObject({ state: 'Empty', producerEpoch: 0 });
    });

    it('gives the same result in a second run', async () => {
      await client.call('demo.reset', null);
      const { osPid: _osPid, producerId: _producerId, ...values } = view.values;
      expect((await playDemo(running.lab, 'pause')).values).toMatchObject({
        ...values,
        transactionalId: 'demo-order-service-2',
      });
    });

    it('shows no data from the first run during the second', async () => {
      const { value: lanes } = await client.call('lanes.list', { topics: [], recordsMax: 100 });
      expect(lanes.map(({ topic, partition, logEndOffset }) => [topic, partition, logEndOffset])).toEqual([
        ['demo-orders', 0, 10],
      ]);
      expect(lanes[0]?.rejectedWrites).toHaveLength(1);
      expect(lanes[0]?.consumers.map(({ deliveredCount }) => deliveredCount)).toEqual([5, 7]);
      const transactions = (await client.call('transactions.list', {})).value ?? [];
      const epochHistory = transactions.find(
        (transaction) => transaction.transactionalId === 'demo-order-service-2',
      )?.epochHistory;
      expect(new Set(epochHistory?.map(({ processId }) => processId))).toEqual(
        new Set(Object.values((await running.lab.demo.describe()).processIds)),
      );
      const { currentRun } = (await client.call('demo.describe', {})).value;
      const { value: items } = await client.call('timeline.read', { sinceSeq: 0 });
      const shown = items.filter((item) => item.atMs >= Number(currentRun?.startedAtMs));
      const firstAppends = shown.filter(
        (item) => item.kind === 'append' && item.baseOffset === 0 && item.topic === 'demo-orders',
      );
      expect(firstAppends).toHaveLength(1);
      const ids = shown.flatMap((item) => (item.kind === 'frame' && item.frame.transactionalId) || []);
      expect(new Set(ids)).toEqual(new Set(['demo-order-service-2']));
    });
  },
);

describe('a system without SIGSTOP', () => {
  it('runs the demo with processes that wait on a pipe', async () => {
    const directory = createTestDirectory();
    const launcher = new ProcessHost({ pauseMethod: 'pipe' });
    const lab = await Lab.start({
      platform: createNodePlatform(),
      launcher,
      createClusterDirectory: () => expect.unreachable(),
      directory,
      port: 0,
      installation: describeInstallation(),
    });
    try {
      const view = await playDemo(lab, 'pause');
      expect(view).toMatchObject({ situation: 'rejected', values: { rejectedCode: 47 } });
      const lines = lab.history.processes.find(view.processIds.A ?? '')?.lines.map((line) => line.text);
      expect(lines).toEqual(
        expect.arrayContaining([
          'pause: stopped, transaction open',
          expect.stringMatching(/^resume: paused for/),
        ]),
      );
    } finally {
      await lab.stop();
      removeRecursively(directory);
    }
  });
});
