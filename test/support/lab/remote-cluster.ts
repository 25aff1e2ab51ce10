import { onTestFinished } from 'vitest';
import { Task } from '#core/base/task.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { RemoteCluster } from '#core/lab/cluster/remote/remote-cluster.ts';
import type { ReplayHarness } from '../broker/replay-harness.ts';

/** Connects to a harness's broker as a remote cluster, until the current test ends. `events` collects the published types. */
export async function connectRemote(harness: ReplayHarness) {
  const { platform, bootstrap, clock } = harness;
  const bus = new EventBus(clock);
  const events: string[] = [];
  bus.subscribe(({ type }) => events.push(type));
  const remote = await harness.settle(RemoteCluster.connect({ platform, bus, settings: { bootstrap } }));
  onTestFinished(() => remote.close());
  return { remote, events, task: new Task({ clock }) };
}
