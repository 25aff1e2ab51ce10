import type { Platform } from '#core/base/platform.ts';
import { PRESENT } from '#core/history/timeline.ts';
import { dirName } from '#core/inspect/read/partition-files.ts';
import { captureDirectory } from '#core/snapshot/source/captured-logs.ts';
import { createOpenedExport } from '../export/opened-export.ts';
import { projectStory } from '../views/story/project-story.ts';
import { readTrace } from '../views/trace/read-trace.ts';
import type { DirectoryLogSource } from './files/directory-log-source.ts';
import type { Source } from './source.ts';

/** Returns the source of an opened directory, file or log snapshot. */
export function createOpenedSource(opened: DirectoryLogSource, platform: Platform): Source {
  return {
    at: PRESENT,
    logs: opened,
    async readStory(_, task) {
      const recording = await opened.readRecording();
      return recording && projectStory(recording.history, { includesDemo: true }, task);
    },
    readRecording: opened.readRecording,
    readTransactionRecords: (id, task) => opened.readTransactionRecords(id, task),
    async readTrace(target, task) {
      const recorded = await opened.readRecording();
      const { disk } = opened.files;
      const { path, kind } = opened.view();
      // A transaction's other partitions and its coordinator's log are in the enclosing log directory.
      const directory = { 'log-directory': path, partition: dirName(path), file: dirName(dirName(path)) }[
        kind
      ];
      const selected = opened.partitionFiles[0]?.copy && opened.partitionFiles;
      const logs = await captureDirectory(disk, { directory, selected, yieldIfDue: task.yieldIfDue });
      return readTrace({ disk, logs, task, recorded }, target).finally(logs.release);
    },
    prepareExport: ({ codecs }) => createOpenedExport(platform, codecs, opened),
  };
}
