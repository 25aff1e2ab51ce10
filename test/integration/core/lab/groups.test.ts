import { expect, it } from 'vitest';
import { countLag } from '#core/lab/views/count-lag.ts';
import { getBroker } from '../../../support/lab/embedded-broker.ts';
import { createLaggingGroup } from '../../../support/lab/lagging-group.ts';
import { SandboxLab } from '../../../support/lab/sandbox-lab.ts';

const PARTITION = { topic: 'payments', partition: 0 };
const NONE = { records: 0, markers: 0, aborted: 0, open: 0, removed: 0, uncounted: 0 };
/** The member sends one heartbeat, and must outlast the test on a slow machine. */
const LONG_SESSIONS = {
  'group.consumer.session.timeout.ms': '3600000',
  'group.consumer.max.session.timeout.ms': '3600000',
};

async function start(): Promise<SandboxLab> {
  const sandbox = await SandboxLab.start(2, LONG_SESSIONS);
  await sandbox.lab.cluster.admin.createTopic({ name: 'payments', partitions: 2, overrides: {} });
  await createLaggingGroup(sandbox.lab.cluster.bootstrap);
  return sandbox;
}

it('reports the members, pending offsets and lag of a KIP-848 group', async () => {
  const { lab, calls } = await start();
  getBroker(lab).groups.consumerHeartbeat({
    groupId: 'billing',
    memberId: 'm',
    memberEpoch: 0,
    instanceId: null,
    rackId: null,
    rebalanceTimeoutMs: 3_600_000,
    subscribedTopicNames: ['payments'],
    subscribedTopicRegex: null,
    serverAssignor: null,
    topicPartitions: [],
    clientId: 'biller',
    clientHost: '/127.0.0.1',
  });
  const assignment = [PARTITION, { ...PARTITION, partition: 1 }];
  expect(await calls['groups.list']({})).toMatchObject([
    {
      type: 'consumer',
      state: 'Stable',
      members: [{ clientId: 'biller', assignment, targetAssignment: assignment }],
    },
  ]);
  expect(await calls['groups.lag']({ groupId: 'billing' })).toMatchObject([
    {
      committedOffset: 1,
      pendingOffsets: [{ offset: 3 }],
      lag: 6,
      counts: { ...NONE, records: 2, markers: 2, aborted: 1, open: 1 },
    },
    { committedOffset: null, lag: null, counts: null },
  ]);
  expect(await calls['groups.lag']({ groupId: 'absent' })).toEqual([]);

  // Replaying the files gives the coordinator's state, except for its default assignor.
  const { id: source } = await lab.opened.open(lab.directory);
  const [live] = lab.cluster.metadata.groups();
  expect(await calls['groups.list']({ source })).toEqual([{ ...live, assignor: null }]);
  expect(await calls['groups.lag']({ source, groupId: 'billing' })).toEqual(
    await calls['groups.lag']({ groupId: 'billing' }),
  );

  await calls['broker.crash'](null);
  expect(await calls['groups.lag']({ groupId: 'billing' })).toMatchObject([{ lag: 6 }, { lag: null }]);
});

it('accounts for offsets that are deleted or beyond the scan limits', async () => {
  const reader = await (await start()).lab.logs.openPartition(PARTITION);
  const range = { fromOffset: 0, toOffset: 7, offsetsMax: 100, bytesMax: 10_000 };
  const count = (limits: object, logStartOffset = 0) =>
    countLag({ ...reader, logStartOffset }, { ...range, ...limits }, { yieldIfDue: () => undefined });
  expect(await count({ offsetsMax: 2 })).toEqual({ ...NONE, records: 2, uncounted: 5 });
  expect(await count({ bytesMax: 1 })).toEqual({ ...NONE, records: 3, uncounted: 4 });
  expect(await count({}, 5)).toEqual({ ...NONE, removed: 5, markers: 1, open: 1 });
  expect(await count({}, 9)).toEqual({ ...NONE, removed: 7 });
});
