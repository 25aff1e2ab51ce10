import { join } from 'pathe';
import { expect, onTestFinished, test } from 'vitest';
import { toRunSourceId } from '#core/lab/runs/scenarios/run-source.ts';
import { startLabWithClient } from '../../../../support/lab/running-lab.ts';
import { createTestDirectory, removeRecursively } from '../../../../support/system/files.ts';

test.each(['acks-and-leader-failure', 'below-min-isr', 'prepared-commit-failover'])(
  'exports the logs, requests and results of the temporary cluster of %s',
  { timeout: 120_000 },
  async (id) => {
    const folder = createTestDirectory();
    const { running, client } = await startLabWithClient();
    onTestFinished(() => running.stop().finally(() => removeRecursively(folder)));
    const { runId, topics } = await running.lab.scenarios.start({ scenario: id }).ended;
    const { selection, scenario } = running.lab.scenarios.getExport(runId);
    const path = join(folder, 'run.fence');
    const { checks } = await client.call('snapshots.export', { ...selection, path, scenario });
    expect(checks.filter(({ outcome }) => outcome !== 'good')).toEqual([]);

    const archive = await client.call('snapshots.open', { path, upload: null });
    const readLog = async (source: string, topic: string) => {
      const query = { source, topic, partition: 0, fromOffset: 0, direction: 'up', recordsMax: 20 } as const;
      const { value } = await client.call('logs.batches', query);
      return value.map(({ baseOffset, records, verdict }) => ({ baseOffset, records, verdict }));
    };
    expect(archive.partitions.map(({ topic }) => topic)).toEqual(expect.arrayContaining([...topics]));
    for (const topic of topics)
      expect(await readLog(archive.archiveId, topic)).toEqual(await readLog(toRunSourceId(runId), topic));
    expect(archive).toMatchObject({ point: 'closed', scenario: { id } });
    expect(archive.checks.filter(({ outcome }) => outcome !== 'good')).toEqual([]);
    const history = await (await running.lab.getSource({ source: archive.archiveId })).readRecording();
    const append = history?.journal
      .since(0)
      .find((event) => event.type === 'log.appended' && topics.includes(event.data.topic));
    expect(append?.type === 'log.appended' && history?.frames.get(append.data.frame ?? -1)).toBeTruthy();
  },
);
