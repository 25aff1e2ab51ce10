import { describe, expect, it } from 'vitest';
import { buildMarkerBatch } from '#core/protocol/records/control-record.ts';
import { getPartitionLog } from '../../../support/lab/embedded-broker.ts';
import { SandboxLab } from '../../../support/lab/sandbox-lab.ts';

describe.each([1, 2] as const)('marker causes under TV%i', (version) => {
  it('records commit, abort and fencing by a restart, and only the commit after the lab restarts', async () => {
    const sandbox = await SandboxLab.start(version);
    const process = await sandbox.openTransaction('sandbox', 'payments', 'mine');
    for (const kind of ['commit', 'abort'] as const) {
      await process.command({ kind });
      await sandbox.beginAndSend(process);
    }
    const before = process.reportedState;
    await process.kill();
    await (await sandbox.lab.processes.restart(process)).ready;

    expect(process.reportedState?.producerId).toBe(before?.producerId);
    expect(process.reportedState?.producerEpoch).toBeGreaterThan(Number(before?.producerEpoch));
    expect(await sandbox.waitForMarkerCauses('payments', 3)).toEqual(['commit', 'abort', 'fence']);
    expect(await (await sandbox.restart()).waitForMarkerCauses('payments', 3)).toEqual([
      'commit',
      null,
      null,
    ]);
  });

  it('skips to one timeout without affecting an older transaction or the clock', async () => {
    const sandbox = await SandboxLab.start(version);
    const { lab } = sandbox;
    await sandbox.openTransaction('sandbox', 'payments', 'older');
    await sandbox.openTransaction('sandbox', 'payments', 'skipped');

    lab.cluster.control?.skipToTimeout('skipped');
    lab.cluster.control?.skipToTimeout('skipped');

    expect(await sandbox.waitForMarkerCauses('payments', 1)).toEqual(['timeout']);
    expect(lab.cluster.metadata.transaction('skipped')?.producerEpoch).toBe(1);
    expect(lab.cluster.metadata.transaction('older')?.state).toBe('Ongoing');
    expect(lab.clock.nowMs()).toBeLessThanOrEqual(Date.now());
  });
});

it('attributes a marker without a coordinator decision to an administrator', async () => {
  const sandbox = await SandboxLab.start(1);
  const { reportedState } = await sandbox.openTransaction('sandbox', 'payments', 'mine');
  const marker = buildMarkerBatch({
    producerId: Number(reportedState?.producerId),
    producerEpoch: 0,
    type: 'ABORT',
    coordinatorEpoch: 0,
    timestamp: Date.now(),
  });
  await getPartitionLog(sandbox.lab, 'payments', 0).append(marker, {
    leaderEpoch: 0,
    origin: 'coordinator',
    transactionVersion: 1,
  });
  expect(await sandbox.waitForMarkerCauses('payments', 1)).toEqual(['admin']);
});
