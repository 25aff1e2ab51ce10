import { onTestFinished } from 'vitest';
import { Task } from '#core/base/task.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { RemoteCluster } from '#core/lab/backends/remote/remote-cluster.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import { PASS } from '#core/protocol/interceptor.ts';
import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import type { RequestData } from '#core/protocol/schema/api.ts';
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

/** Makes the broker reject fetches from a topic, as for a user who may only describe it. */
export function denyRead({ broker }: ReplayHarness, topic: string): void {
  broker.interceptor.onRequest(Fetch.key, ({ request }) => {
    const [requested] = (request as RequestData<typeof Fetch>).topics;
    if (requested?.topic !== topic) return PASS;
    const denied = {
      errorCode: ERRORS.TOPIC_AUTHORIZATION_FAILED.code,
      highWatermark: -1,
      abortedTransactions: null,
      records: null,
    };
    const partitions = requested.partitions.map(({ partition }) => ({
      partitionIndex: partition,
      ...denied,
    }));
    return { kind: 'respond', response: { responses: [{ topic, partitions }] } };
  });
}
