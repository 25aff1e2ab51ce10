import type { Task } from '#core/base/task.ts';
import type { History } from '#core/history/history.ts';
import type { Seq } from '#core/history/timeline.ts';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import type { ListSetting } from '#core/lab-api/records/list-setting.ts';
import {
  isNoteOfRun,
  isStepWithin,
  type Story,
  type StorySubject,
  selectSteps,
} from '#core/lab-api/views/story-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { PartitionFilter } from '#core/snapshot/source/log-snapshot.ts';
import { requireCapability } from '../cluster/cluster.ts';
import { listDrafts, listPositionNotes, listTitledRecipes } from '../notes/drafts.ts';
import { addUnusedEdits } from '../recorder/unused-edits.ts';
import { toLogSource } from '../recording/cluster-source.ts';
import { createPresentState } from '../recording/lab-state.ts';
import { createPastState, type RecordedCluster } from '../recording/past-state.ts';
import { listHistories, seekRecording } from '../recording/recording.ts';
import { appendResultStep } from '../result/result-step.ts';
import type { LabContext } from '../runs/lab-context.ts';
import { createDemoRunFinder } from '../views/story/noted-moment.ts';
import { projectStory } from '../views/story/project-story.ts';
import { readTransactionRecords } from '../views/transaction-records.ts';
import { captureHistory } from './capture/capture-history.ts';
import { createLogScanner, type ExportSource } from './capture/export-source.ts';
import { createRemoteExport } from './capture/remote-export.ts';
import { findRunScope, type RunScope } from './capture/run-scope.ts';
import { createTransactionReader } from './capture/transaction-reader.ts';
import type { Source, StoryRequest } from './source.ts';

/** The run that narrates a lab's cluster: the demo or a lesson. */
interface Narrator {
  readonly isLesson: boolean;
  /** Returns undefined if the run has no story about the subject, which is then projected from the history. */
  findStory(subject: StorySubject | undefined): Story | undefined;
  readonly demoRun?: RecordedRun | undefined;
  readonly demoRunStarts?: readonly Seq[];
}

/**
 * Returns the source of a lab's cluster, whether embedded, remote or a lesson's, at a position or by default in the present.
 * @throws {LabError} EVICTED if the position is no longer recorded.
 */
export function createLabSource(lab: LabContext, narrator: Narrator, at?: Seq): Source {
  if (at === undefined) lab.stateReporter.flushGroups();
  const recording = seekRecording(lab, at);
  const state =
    at === undefined
      ? createPresentState(lab)
      : createPastState(toRecordedCluster(lab, recording.history), Math.max(at, lab.stateReporter.firstSeq));
  const { cluster, platform } = lab;
  const { fetcher } = cluster;
  return {
    at: state.at,
    lastSeq: lab.bus.seq,
    state,
    logs: toLogSource(state),
    cluster,
    stoppedAtMs: lab.isStopped ? lab.history.timeAt(lab.history.last) : undefined,
    lab,
    lanes: lab.lanes,
    isLesson: narrator.isLesson,
    readStory: (task, request = {}) => readStory(lab, narrator, request, task),
    async readExperiment() {
      if (fetcher) return { missing: 'remote' };
      const recorded = lab.recorder.read();
      const experiment = addUnusedEdits(lab, recorded);
      const { unsentTopics } = lab.rerun?.plan.experiment ?? lab;
      const unsent = unsentTopics && { unsentTopics };
      if (experiment.steps.length === 0) return { missing: 'empty', ...unsent };
      // A run with a step of the user's is no longer its base with changes.
      const base = experiment.steps.length === recorded.steps.length ? lab.rerun?.readBase() : undefined;
      return {
        experiment: { ...experiment, ...(base && { base }), ...unsent },
        readList: (list) => readList(lab, list),
      };
    },
    readRecording: async () => recording,
    readTransactionRecords: (id, task) => readTransactionRecords({ ...state, fetcher }, id, task),
    async prepareExport({ createTempDirectory }, exported) {
      if (fetcher) return createRemoteExport({ platform, cluster, fetcher, createTempDirectory });
      const run = exported === 'demo' ? narrator.demoRun : exported;
      return createEmbeddedExport(lab, run && findRunScope(lab, run));
    },
  };
}

/** Returns a list of the lab's experiment or of its base. */
async function readList({ rerun, processes }: LabContext, list: ListSetting) {
  return rerun?.plan.comparison?.base.lists.get(list.id) ?? processes.lists.load(list);
}

async function readStory(
  lab: LabContext,
  narrator: Narrator,
  { subject, run, includesTopic, notes }: StoryRequest,
  task: Task,
): Promise<Story> {
  const { isLesson, findStory, demoRun, demoRunStarts = [] } = narrator;
  lab.stateReporter.flush();
  const histories = listHistories(lab);
  const drafts = listDrafts(lab.state);
  const findDemoRun = createDemoRunFinder(histories, demoRunStarts);
  // An export of selected topics has no subject. It has the steps of both workspaces.
  const includesDemo = subject === undefined && includesTopic !== undefined;
  const narrated = findStory(includesDemo ? 'sandbox' : subject);
  const onlyRun = narrated ? demoRun : run;
  const hasDemoSteps =
    narrated !== undefined ||
    (includesDemo && demoRun?.topics.some((topic) => includesTopic(topic, demoRun.sinceSeq + 1)));
  const ownNotes = (notes ?? listPositionNotes(lab, drafts)).filter((note) => {
    if (isLesson) return true;
    if (!('seq' in note))
      return onlyRun === undefined || isInternalTopic(note.topic) || isNoteOfRun(note, onlyRun);
    const demoStart = findDemoRun(note.seq);
    return demoStart === undefined ? !narrated : hasDemoSteps && demoStart === demoRun?.sinceSeq;
  });
  const story = narrated
    ? { ...narrated, notes: ownNotes }
    : await projectStory(
        histories,
        {
          includesDemo,
          demoSteps: includesDemo ? findStory('demo')?.steps : undefined,
          includesTopic,
          run,
          recipes: run ? [run] : listTitledRecipes(lab, drafts),
          notes: ownNotes,
        },
        task,
      );
  const recorded = selectSteps(story, (step) =>
    histories.some(({ first, last }) => isStepWithin(step, first, last)),
  );
  if (narrated || run) return recorded;
  return appendResultStep(recorded, lab.rerun?.resultStep, lab.history.first);
}

function toRecordedCluster(lab: LabContext, history: History): RecordedCluster {
  const { logs, metadata, control } = lab.cluster;
  return {
    history,
    isCurrent: history === lab.history,
    logs,
    metadata,
    isReplicated: control?.brokers().length !== 1,
    hasLog: (partition, topicId) => metadata.partition(partition)?.topicId === topicId,
  };
}

function createEmbeddedExport(lab: LabContext, scope: RunScope | undefined): ExportSource {
  const { cluster, journal, clock } = lab;
  const snapshot = (partitionFilter: PartitionFilter) =>
    requireCapability(cluster, 'files').snapshot(partitionFilter);
  return {
    isFromBuiltInBroker: true,
    getHistory: (selection) =>
      captureHistory(lab, lab.listEvents(), {
        fromMs: selection.fromMs,
        toMs: selection.toMs,
        afterSeq: scope?.afterSeq,
        brokerPort: cluster.port,
        originMs: lab.startedAtMs,
      }),
    // A damaged list must not keep the run from being saved.
    readList: (list) => readList(lab, list).catch(() => []),
    run: scope,
    scanLog: createLogScanner(cluster.logs),
    checks: journal.hasAllSince(scope?.afterSeq ?? 0)
      ? []
      : [{ check: 'timelineForgotten', outcome: 'note', params: {} }],
    snapshot,
    async estimate(partitionFilter) {
      const { partitions, checks, release } = await snapshot(partitionFilter);
      release();
      return { partitions, checks };
    },
    readTransactions: createTransactionReader(cluster, clock),
  };
}
