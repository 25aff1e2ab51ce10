import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import type { Run } from '../../runs/runner.ts';
import { listRepeatedContents } from '../../views/write-views.ts';

const LANE_RECORDS_MAX = 64;
/** After this time, lanes are captured with whatever their consumers have received. */
const CATCH_UP_TIMEOUT_MS = 3000;

/** Returns the lanes (partition views) of some topics once the lab's consumers have read all that they can. */
export async function captureLanes(run: Run, topics: readonly string[]): Promise<readonly LaneView[]> {
  const { cluster, lanes } = run.lab;
  let views: readonly LaneView[] = [];
  await run.waitFor(async () => {
    const partitions = topics.flatMap((topic) => cluster.metadata.partitions(topic));
    views = await Promise.all(partitions.map((log) => lanes.read(log, LANE_RECORDS_MAX)));
    return views.every(hasCaughtUp);
  }, CATCH_UP_TIMEOUT_MS);
  return views.map((lane) => ({ ...lane, duplicates: listRepeatedContents(lane.batches) }));
}

function hasCaughtUp({ consumers, highWatermark }: LaneView): boolean {
  return consumers.every(({ position, blockingLso }) => blockingLso !== null || position >= highWatermark);
}
