import { SeededRandom } from '#core/base/seeded-random.ts';
import { parsePartitionName } from '#core/base/topic-partition.ts';
import { readTopicId } from '#core/format/partition-metadata.ts';
import { ClusterFile, NO_LEADER_EPOCH, readClusterState } from '#core/log/directory/cluster-file.ts';
import { readMetaProperties, writeMetaProperties } from '#core/log/directory/meta-properties.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { CLUSTER_METADATA } from '#core/protocol/internal-topics.ts';
import { randomUuid } from '#core/protocol/uuid.ts';

/** Rewrites the metadata of a prepared log directory as if the lab had created its topics, so that a lab accepts it. */
export function claimDirectory(directory: string): void {
  const disk = new NodeDisk();
  const random = new SeededRandom(1);
  disk.removeDirectory(`${directory}/${CLUSTER_METADATA}-0`);
  const meta = readMetaProperties(disk, directory);
  if (meta !== undefined) writeMetaProperties(disk, directory, meta);
  const partitions = disk
    .list(directory)
    .flatMap(({ name, isDirectory }) => (isDirectory && parsePartitionName(name)) || []);
  const topics = [...Map.groupBy(partitions, ({ topic }) => topic)].map(([name, found]) => ({
    name,
    id: readTopicId(disk, `${directory}/${name}-${found[0]?.partition}`) ?? randomUuid(random),
    leaderEpochs: Array(Math.max(...found.map(({ partition }) => partition)) + 1).fill(NO_LEADER_EPOCH),
    configs: { 'retention.ms': '-1' },
  }));
  new ClusterFile(disk, directory, readClusterState(disk, directory)).update({
    topics,
    hasUnknownDefaults: false,
  });
}
