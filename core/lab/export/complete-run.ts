/** Turns what a killed lab left of a run into a whole saved run. */

import { Task } from '#core/base/task.ts';
import type { RecordDeletion } from '#core/events/cleanup-fields.ts';
import type { History } from '#core/history/history.ts';
import { findStepRecipe } from '#core/lab-api/run-name.ts';
import { SELECTION_WITH_DELETED } from '#core/lab-api/views/snapshot-views.ts';
import { STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
import { createStory, getPinKey, type Note, type Story } from '#core/lab-api/views/story-views.ts';
import { toDeletedKey } from '#core/snapshot/scope/topic-choice.ts';
import { isCoordinatorTopic } from '#core/snapshot/source/log-snapshot.ts';
import type { RunText } from '../notes/drafts.ts';
import type { LabContext } from '../runs/lab-context.ts';
import { listOversizedTopics } from '../sandbox/disk-limits.ts';
import { listTopicVersions } from '../sandbox/topic-versions.ts';
import type { ExportSource, SnapshotPlatform } from '../sources/capture/export-source.ts';
import type { Source } from '../sources/source.ts';
import { withOpenedSnapshot } from './private-snapshot.ts';
import type { RunTarget, UnfinishedRun } from './run-files.ts';
import { SnapshotService, type SnapshotServiceContext } from './snapshot-service.ts';

type CompletingLab = LabContext & SnapshotServiceContext;

interface CompletionOptions extends RunTarget {
  readonly signal: AbortSignal;
}

/**
 * Writes a run from its last save and its latest text. If that save has no logs, the lab's are added, as far as they are of the same
 * topics. They can have later records, so the file gets a time range that ends at the save, as in any export of a range.
 * @returns The versions of the topics whose logs were added (see `listTopicVersions`).
 */
export function completeRun(
  lab: CompletingLab,
  host: SnapshotPlatform,
  { kind, steps, text, editedAtMs }: UnfinishedRun,
  { signal, ...target }: CompletionOptions,
): Promise<readonly string[]> {
  const task = new Task({ clock: lab.clock, signal });
  const write = async (saved?: Source, { createdAtMs = editedAtMs, hasLogs = false } = {}) => {
    const live = await lab.getSource({});
    const history = (await saved?.readRecording())?.history;
    const stored = (await saved?.readStory(task)) ?? createStory('sandbox', []);
    const story = { ...stored, ...fitText(text ?? stored, stored) };
    const addsLogs = kind === 'run' && !hasLogs;
    const topics = listTopicVersions(lab).filter(
      ({ id, name, isOfDemo }) =>
        addsLogs && !isOfDemo && (!history || history.cluster.findTopic(name)?.id === id),
    );
    const names = topics.map(({ name }) => name);
    const omittedLogs = listOversizedTopics(lab, 'sandbox').filter((topic) => names.includes(topic));
    const prepareExport = async (): Promise<ExportSource> => {
      const recorded = await saved?.prepareExport(host);
      if (recorded && hasLogs) return recorded;
      const logs = await live.prepareExport(host, 'sandbox');
      return {
        ...logs,
        // The save has only the run's own events, so all their names are in scope.
        run: {
          hasTopic: ({ name, deletedSeq }) => deletedSeq !== undefined || names.includes(name),
          ownsEvent: () => true,
        },
        getHistory(selection) {
          const steps = recorded?.getHistory(selection);
          return steps && history
            ? { ...steps, deletions: [...steps.deletions, ...listLaterDeletions(lab, history, names)] }
            : null;
        },
        // The lab no longer has a list that was replaced.
        readList: async (list) => {
          const stored = (await recorded?.readList?.(list)) ?? [];
          return stored.length > 0 ? stored : ((await logs.readList?.(list)) ?? []);
        },
        checks: recorded?.checks ?? [],
        snapshot: async (isSelected) => ({
          ...(await logs.snapshot(
            (each) =>
              isSelected(each) && (isCoordinatorTopic(each.topic) ? addsLogs : names.includes(each.topic)),
            task,
          )),
          capturedAtMs: createdAtMs,
        }),
      };
    };
    const { platform, cluster, clock, opened, installation, directory, simulate } = lab;
    const deletedTopics = [
      ...(saved?.deletedTopics ?? []),
      ...(addsLogs && history ? listLaterDeletedTopics(lab, history) : []),
    ];
    const getSource = async () => ({
      ...(saved ?? live),
      deletedTopics,
      readStory: async () => story,
      // The lab's own experiment belongs to the next visit.
      readExperiment: async () => (await saved?.readExperiment?.(task)) ?? ({ missing: 'empty' } as const),
      prepareExport,
    });
    await new SnapshotService(
      { platform, cluster, clock, opened, installation, directory, simulate, getSource },
      host,
    ).export(
      { ...SELECTION_WITH_DELETED, toMs: history && !hasLogs ? createdAtMs : null },
      {
        ...target,
        control: { signal },
        run: 'sandbox',
        omittedLogs,
        scenario: null,
        story,
      },
    );
    return topics.flatMap(({ name, version }) => (omittedLogs.includes(name) ? [] : version));
  };
  if (steps === undefined) return write();
  return withOpenedSnapshot({ platform: lab.platform, host, task }, steps, async (getSource, view) =>
    write(await getSource(), { createdAtMs: view.createdAtMs, hasLogs: view.partitions.length > 0 }),
  );
}

/** Returns the keys of the topics that were deleted after a save. */
function listLaterDeletedTopics({ cluster }: LabContext, saved: History): readonly string[] {
  return saved.cluster
    .listTopics()
    .flatMap((topic) => (cluster.metadata.topic(topic.name)?.id === topic.id ? [] : toDeletedKey(topic)));
}

/** Returns the records that left the logs after a save. The cause is lost with the last steps, so DeleteRecords is assumed. */
function listLaterDeletions(
  { cluster }: LabContext,
  saved: History,
  topics: readonly string[],
): readonly RecordDeletion[] {
  return topics
    .flatMap((topic) => cluster.metadata.partitions(topic))
    .flatMap(({ topicPartition, logStartOffset: endOffset }) =>
      endOffset > (saved.cluster.findPartition(topicPartition)?.logStartOffset ?? 0)
        ? { ...topicPartition, endOffset, seq: saved.last }
        : [],
    );
}

/** Adds the text of each recipe without a saved step to that of the whole run, and marks the notes that follow the last saved step. */
function fitText({ recipes = [], notes, questions, origin, ...own }: RunText, stored: Story): RunText {
  const savedPins = new Set(stored.notes.map(getPinKey));
  const isLost = (note: Note) =>
    'seq' in note && note.seq > (stored.steps.at(-1)?.seq ?? -1) && !savedPins.has(getPinKey(note));
  const shown = new Set(stored.steps.map((step) => findStepRecipe(step, recipes)));
  const texts = [own, ...recipes.filter((recipe) => !shown.has(recipe))];
  const join = (field: 'title' | 'description', separator: string) =>
    texts.flatMap((each) => each[field] || []).join(separator);
  return {
    title: join('title', ' · ').slice(0, STORY_LIMITS.title),
    description: join('description', '\n\n').slice(0, STORY_LIMITS.text),
    notes: notes.map((note) => (isLost(note) ? { ...note, isStepLost: true } : note)),
    questions,
    recipes: recipes.filter((recipe) => shown.has(recipe)),
    origin: origin ?? stored.origin,
  };
}
