import type { Platform } from '#core/base/platform.ts';
import { TOPIC_CONFIG } from '#core/config/broker/topic-config.ts';
import { parseConfig } from '#core/config/definition/config-def.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { FileHolds } from '#core/log/directory/file-holds.ts';
import { captureLog, type LogCapture } from '#core/log/log-capture.ts';
import { type LoadLogOptions, loadLog } from '#core/log/recovery/log-loader.ts';
import { OpenFileCache } from '#core/log/segment/open-file-cache.ts';

/**
 * Runs log recovery on a partition directory whose segments have no indexes. It verifies their CRCs and builds the indexes and
 * producer snapshots. I/O errors propagate.
 */
export async function recoverLog(
  { disk, clock, random, task }: Pick<Platform, 'disk' | 'clock' | 'random'> & Pick<LoadLogOptions, 'task'>,
  {
    topicPartition,
    topicId,
    directory,
    logStartOffset,
    highWatermark,
  }: Pick<LoadLogOptions, 'topicPartition' | 'topicId' | 'directory' | 'logStartOffset' | 'highWatermark'>,
): Promise<LogCapture> {
  const openFiles = new OpenFileCache(1);
  disk.makeDirectory(directory);
  try {
    const state = await loadLog({
      environment: {
        disk,
        clock,
        random,
        openFiles,
        bus: new EventBus(clock),
        holds: new FileHolds(),
        settings: { producerIdExpirationMs: Infinity, isVerificationEnabled: false, cleanerBackoffMs: 0 },
        removeLater: () => undefined,
      },
      topicPartition,
      topicId,
      directory,
      config: parseConfig(TOPIC_CONFIG),
      // The segments have no indexes, so they are recovered even after a clean shutdown. An unclean shutdown
      // would recover them twice.
      hadCleanShutdown: true,
      logStartOffset,
      recoveryPoint: 0,
      highWatermark,
      task,
    });
    for (const segment of state.segments.all()) segment.indexes.store();
    return captureLog(state);
  } finally {
    openFiles.releaseAll();
  }
}
