import type { Platform } from '#core/base/platform.ts';
import type { History } from '#core/history/history.ts';
import { PRESENT, type Seq } from '#core/history/timeline.ts';
import { withSentCounts } from '#core/lab-api/experiment/experiment-clients.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { listDrawnTopics } from '#core/lab-api/run-name.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { isStepWithin, selectSteps } from '#core/lab-api/views/story-views.ts';
import type { DirectoryLogSource } from '../backends/files/directory-log-source.ts';
import { withUserErrors } from '../backends/files/log-source-registry.ts';
import { toLogSource } from '../recording/cluster-source.ts';
import { createPastState, type RecordedCluster } from '../recording/past-state.ts';
import { listHistories, listRecordedEvents, type Recording, seekRecording } from '../recording/recording.ts';
import { appendResultStep } from '../result/result-step.ts';
import { LaneViews } from '../views/lane-views.ts';
import { projectStory } from '../views/story/project-story.ts';
import { readTransactionRecords } from '../views/transaction-records.ts';
import { createOpenedExport } from './capture/opened-export.ts';
import type { Source } from './source.ts';

/** Assumed for a log snapshot whose events do not state the level. */
const TRANSACTION_VERSION_DEFAULT = 2;

/**
 * Returns the source of an opened directory, file or log snapshot, at a position of the snapshot's history or by default as its files
 * are.
 * @throws {LabError} NO_HISTORY or EVICTED if the position is not recorded.
 */
export async function createOpenedSource(
  opened: DirectoryLogSource,
  platform: Platform,
  at?: Seq,
): Promise<Source> {
  const whole = await withUserErrors(opened.path, opened.readRecording);
  if (at !== undefined && whole === null)
    throw labError('NO_HISTORY', labMessage('lab.noHistory'), 'hint.showPresent');
  const recording = whole && seekRecording(whole, at);
  const history = recording?.history;
  const isCurrent = history === whole?.history && opened.archive?.view.selection.toMs === null;
  const state = history && createPastState(toRecordedCluster(opened, history, isCurrent), at ?? history.last);
  const past = at === undefined ? undefined : state;
  const story = opened.archive?.story ?? null;
  return {
    at: at ?? PRESENT,
    lastSeq: whole?.history.last ?? 0,
    logs: past ? toLogSource(past) : opened,
    ...(state && { state, lanes: new LaneViews({ clock: platform.clock, getState: () => state }) }),
    deletedTopics: opened.archive && (opened.archive.view.selection.deletedTopics ?? []),
    isLesson: story?.subject === 'lesson',
    async readStory(task, { includesTopic = () => true, notes = story?.notes ?? [] } = {}) {
      const histories = whole ? listHistories(whole) : [];
      if (story === null)
        return whole && projectStory(histories, { includesDemo: true, includesTopic, notes }, task);
      // The stored steps were chosen among those of all topics, so a selection of fewer topics chooses again.
      const isNarrowed =
        story.steps.every(({ narration, figure }) => narration.kind !== 'text' || figure.results) &&
        !story.steps.every((step) => listDrawnTopics(step).every((topic) => includesTopic(topic, step.seq)));
      if (story.subject !== 'sandbox' || (story.steps.length > 0 && !isNarrowed) || whole === null)
        return selectSteps({ ...story, notes }, (step) =>
          isStepWithin(step, histories[0]?.first ?? Infinity, PRESENT),
        );
      const demoSteps = story.steps.filter(({ narration }) => narration.kind === 'demo');
      const projected = await projectStory(
        histories,
        { includesDemo: isNarrowed, demoSteps, includesTopic, notes, recipes: story.recipes },
        task,
      );
      const result = story.steps.find(({ figure }) => figure.results);
      const { steps, isPartial } = appendResultStep(projected, result, whole.history.first);
      return { ...story, steps, notes: projected.notes, isPartial: isPartial || story.isPartial };
    },
    async readExperiment(task) {
      const loaded = (await opened.archive?.readExperiment(task)) ?? { missing: 'empty' };
      if ('missing' in loaded) return loaded;
      const { experiment, lists } = loaded;
      const steps = withSentCounts(experiment.steps, (id) => ({
        sentCount: findFurthestPosition(id, whole),
      }));
      return { experiment: { ...experiment, steps }, readList: async ({ id }) => lists.get(id) ?? [] };
    },
    readRecording: async () => recording,
    readTransactionRecords: (id, task) =>
      past ? readTransactionRecords(past, id, task) : opened.readTransactionRecords(id, task),
    prepareExport: ({ codecs }) => createOpenedExport(platform, codecs, opened),
  };
}

/** Returns how far any producer got in a list. Version 0.10.0 stored no `sentCount`. */
function findFurthestPosition(listId: string, recording: Recording | null): number {
  const holders = new Set<string>();
  let furthest = 0;
  for (const { type, data } of recording ? listRecordedEvents(recording) : []) {
    if (type === 'process.configured') holders[data.list?.id === listId ? 'add' : 'delete'](data.process);
    else if (type === 'process.counted' && holders.has(data.process))
      furthest = Math.max(furthest, data.listPosition?.next ?? 0);
  }
  return furthest;
}

function toRecordedCluster(
  opened: DirectoryLogSource,
  history: History,
  isCurrent: boolean,
): RecordedCluster {
  const { path, signal, files } = opened;
  const { transactionalIds } = history.cluster;
  return {
    history,
    isCurrent,
    logs: { path, signal, files, openPartition: (partition) => opened.openPartition(partition) },
    metadata: {
      transactionVersion: () => TRANSACTION_VERSION_DEFAULT,
      coordinatorPartition: () => -1,
      findTransactionalId: (producerId) =>
        transactionalIds.values().find((id) => id.producerId === producerId)?.transactionalId,
    },
    isReplicated: history.brokers.states.entries().some(([nodeId]) => nodeId !== undefined),
    hasLog: (partition, topicId) => opened.hasPartition(partition, topicId),
  };
}
