import path from 'node:path';
import { getBrokerDirectory } from '#core/base/broker-directory.ts';
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { EventPayload } from '#core/events/events.ts';

/** Formats a log truncation as one line. `nodeId` is set if the data directory has several brokers. */
export function formatTruncation(
  event: EventPayload<'log.recovered'>,
  directory: string,
  nodeId?: number,
): string {
  const { truncatedBytes, logEndOffset, reason } = event;
  const logs = nodeId === undefined ? directory : getBrokerDirectory(directory, nodeId);
  return escapeUnprintable(
    `${path.join(logs, partitionName(event))} was truncated by ${truncatedBytes} bytes: ${reason}; the log end offset is ${logEndOffset}`,
  );
}
