/**
 * DescribeLogDirs (35), v1 to v5: returns the log directory and the size of each partition. v4 adds the volume's total
 * and usable bytes.
 */
import { DescribeLogDirs } from '#core/protocol/messages/35-describe-log-dirs.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';

const VOLUME_SIZE_SINCE = 4;

export const describeLogDirs = defineHandler(DescribeLogDirs, handle);

function handle(
  { topics }: RequestData<typeof DescribeLogDirs>,
  { version, services }: RequestContext,
): EncodableResponse<typeof DescribeLogDirs> {
  const requested = topics && new Map(topics.map(({ topic, partitions }) => [topic, partitions]));
  const logs = [...services.logs.partitions()].filter(
    ({ topicPartition: { topic, partition } }) =>
      requested?.get(topic)?.includes(partition) ?? requested === null,
  );
  return {
    errorCode: 0,
    results: [
      {
        errorCode: 0,
        ...(version < VOLUME_SIZE_SINCE ? {} : services.disk.statVolume(services.logs.directory)),
        logDir: services.logs.directory,
        topics: [...Map.groupBy(logs, ({ topicPartition }) => topicPartition.topic)].map(
          ([name, topicLogs]) => ({
            name,
            partitions: topicLogs.map(({ topicPartition, sizeBytes }) => ({
              partitionIndex: topicPartition.partition,
              partitionSize: sizeBytes,
              offsetLag: 0,
              isFutureKey: false,
            })),
          }),
        ),
      },
    ],
  };
}
