import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import type { Run } from '../../runs/runner.ts';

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
  return views.map(markDuplicates);
}

/**
 * Marks the non-transactional batches that only repeat earlier records. A scenario gives each of its records a different key or
 * value, so equal contents prove a duplicate.
 */
function markDuplicates(lane: LaneView): LaneView {
  const seen = new Set<string>();
  const duplicates: Record<number, 'certain'> = {};
  for (const { baseOffset, records } of lane.batches.filter(({ verdict }) => verdict === 'plain')) {
    const contents = records.map(({ key, value }) => JSON.stringify([key, value]));
    if (contents.every((content) => seen.has(content))) duplicates[baseOffset] = 'certain';
    for (const content of contents) seen.add(content);
  }
  return { ...lane, duplicates };
}

function hasCaughtUp({ consumers, highWatermark }: LaneView): boolean {
  return consumers.every(({ position, blockingLso }) => blockingLso !== null || position >= highWatermark);
}
