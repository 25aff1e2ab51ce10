import { Task, type TaskControl } from '#core/base/task.ts';
import { dirName } from '#core/inspect/read/partition-files.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { type StoryText, toArchiveDraftKey } from '#core/lab-api/views/story-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { addLists } from '../commands/add-lists.ts';
import { listLeftovers } from '../commands/leftover-notes.ts';
import { listExportTopics } from '../export/list-topics.ts';
import { toSnapshotError } from '../export/snapshot-error.ts';
import { getUnsentTopics } from '../export/unsent-records.ts';
import { Lab, type SnapshotCopy } from '../lab.ts';
import {
  deleteDraft,
  findDraft,
  joinStepNotes,
  listDrafts,
  listNoteTopics,
  saveDraft,
} from '../notes/drafts.ts';
import { findRunScope } from '../sources/capture/run-scope.ts';
import type { NamespaceHandlers } from './handler-support.ts';
import { requireRestart } from './lab-calls.ts';

/** @throws {LabError} If the host cannot read or write archives. */
export function requireSnapshots({ snapshots }: Lab): NonNullable<Lab['snapshots']> {
  if (snapshots !== undefined) return snapshots;
  throw labError('SNAPSHOTS_UNAVAILABLE', labMessage('lab.snapshotsUnavailable'));
}

/** Returns the handlers of the calls that export, transfer and open log snapshots. */
export function createSnapshotCalls(lab: Lab): NamespaceHandlers<'snapshots'> {
  const getService = () => requireSnapshots(lab);
  return {
    'snapshots.listSavedRuns': () => lab.savedRuns?.list() ?? { runs: [], lastVisit: null, notices: [] },
    'snapshots.renameSavedRun': ({ path, title }) => lab.savedRuns?.rename(path, title),
    'snapshots.deleteSavedRun': ({ path }) => lab.savedRuns?.remove(path),
    'snapshots.listTopics': async ({ source }, control) =>
      listExportTopics(
        await lab.getSource({ source }),
        source === undefined
          ? {
              demo: lab.demo.currentRun && findRunScope(lab, lab.demo.currentRun),
              externalIds: lab.savedRuns?.externalTopicIds,
            }
          : undefined,
        new Task({ clock: lab.platform.clock, signal: control?.signal }),
      ),
    'snapshots.listUnticked': ({ source }) => [...lab.untickedTopics.get(source)],
    'snapshots.setTicked': ({ source, topics, isTicked }) =>
      lab.untickedTopics.setTicked(source, topics, isTicked),
    'snapshots.listDrafts': () => listDrafts(lab.state),
    'snapshots.listNoteTopics': () => listNoteTopics(lab),
    'snapshots.saveDraft': (draft) => {
      saveDraft(lab, draft);
      lab.savedRuns?.saveText();
    },
    'snapshots.listLeftovers': () => listLeftovers(lab),
    'snapshots.deleteDraft': async ({ key }) => {
      if ((await listLeftovers(lab)).some((draft) => draft.key === key)) deleteDraft(lab.state, key);
    },
    'snapshots.plan': ({ source, run, notes, questions, ...selection }) =>
      getService().plan(selection, { source, run, story: notes && { notes, questions } }),
    'snapshots.listNames': ({ source, run, ...selection }, control) =>
      getService().listNames(selection, { source, run }, control),
    'snapshots.export': (
      { path, scenario, story, source, run, format, redact, originMs, ...selection },
      control,
    ) =>
      getService().export(selection, {
        path,
        control,
        scenario,
        story,
        source,
        run,
        format,
        redact,
        originMs,
      }),
    'snapshots.save': ({ path, ...part }, control) => getService().save(part, { path, control }),
    'snapshots.downloadChunk': ({ download, position }) => getService().transfers.fetch(download, position),
    'snapshots.releaseTransfer': ({ download }) => getService().transfers.drop(download),
    'snapshots.startUpload': (file) => ({ upload: getService().transfers.startUpload(file) }),
    'snapshots.uploadChunk': ({ upload, position, base64 }) => ({
      receivedBytes: getService().transfers.appendChunk(upload, position, Buffer.from(base64, 'base64')),
    }),
    'snapshots.planCopy': async ({ source }) => {
      const { state, clients, omittedClients } = await Lab.planCopy(
        lab.platform.disk,
        lab.opened.get(source),
      );
      const topics = state.topics.map(({ name }) => name).filter((name) => !isInternalTopic(name));
      return { topics, clients: clients.map(({ settings }) => settings.name), omittedClients };
    },
    'snapshots.startCopy': async ({ source, discardsRun }, control) => {
      const restart = requireRestart(lab);
      await restart(await createCopy(lab, source, control), discardsRun);
    },
    'snapshots.discardCopy': ({ discardsRun }) => requireRestart(lab)(null, discardsRun),
    'snapshots.open': (input, control) => {
      const open = () => getService().archives.open({ ...input, control });
      return input.path === null || lab.savedRuns?.has(input.path)
        ? open()
        : lab.recentPaths.track(input.path, open);
    },
  };
}

/** Returns the text that the user has written for an opened log snapshot, if any. */
export function findOwnText(lab: Lab, source: string): StoryText | undefined {
  const { archive, filePath } = lab.opened.get(source);
  if (!archive) return undefined;
  const key = toArchiveDraftKey(archive.view.createdAtMs, archive.view.sizeBytes);
  // The text of a saved run is in its own data directory, also when the command line opens the file.
  const draft = findDraft(lab, key, Lab.listDataDirectories(dirName(filePath)));
  return (
    draft && {
      title: draft.title,
      description: draft.description,
      notes: draft.notes,
      questions: draft.questions,
    }
  );
}

/** Returns the text of an opened log snapshot: the user's own, or else its author's. */
export async function readArchiveText(lab: Lab, source: string, task: Task): Promise<StoryText> {
  return (
    findOwnText(lab, source) ??
    (await (await lab.getSource({ source })).readStory(task)) ?? { title: '', description: '', notes: [] }
  );
}

function createCopy(lab: Lab, source: string, control: TaskControl | undefined): Promise<SnapshotCopy> {
  const { platform } = lab;
  return requireSnapshots(lab)
    .jobs.run(control, async (task) => {
      const plan = await Lab.planCopy(platform.disk, lab.opened.get(source));
      const { name } = plan.archive;
      const { title, description, notes } = await readArchiveText(lab, source, task);
      const clients = await addLists(plan.clients, lab.opened.get(source), task);
      const directory = lab.createClusterDirectory();
      await Lab.writeCopy(platform, plan, directory, task);
      const view = {
        name,
        title,
        description: [description, joinStepNotes(notes)].filter(Boolean).join('\n\n'),
      };
      const unsentTopics = getUnsentTopics(await lab.opened.get(source).archive?.readExperiment(task));
      return { ...directory, clients, notes, view, unsentTopics };
    })
    .catch((error: unknown) => {
      throw toSnapshotError(error, (reason) => labMessage('lab.copy.failed', { reason }));
    });
}
