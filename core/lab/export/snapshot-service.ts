import type { Clock } from '#core/base/clock.ts';
import type { Message } from '#core/base/message.ts';
import { normalizeSeparators } from '#core/base/normalize-separators.ts';
import { Task, type TaskControl } from '#core/base/task.ts';
import { segmentFileName } from '#core/format/file-names.ts';
import { baseName } from '#core/inspect/read/partition-files.ts';
import type { ExperimentView } from '#core/lab-api/experiment/experiment.ts';
import type { WhatIf } from '#core/lab-api/experiment/what-if.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { findStepRecipe, nameRun } from '#core/lab-api/run-name.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { ReplayReport, ReplayStep } from '#core/lab-api/views/replay-views.ts';
import type {
  ExportedFileView,
  ExportedNamesView,
  ExportedRun,
  ExportFormat,
  SnapshotCheck,
  SnapshotPlanView,
  SnapshotScenario,
  SnapshotSelection,
} from '#core/lab-api/views/snapshot-views.ts';
import {
  createStory,
  findPinPosition,
  type Note,
  type RecordPin,
  type Story,
  type StorySubject,
  type StoryText,
} from '#core/lab-api/views/story-views.ts';
import { selectStory } from '#core/snapshot/archive/stored-story.ts';
import { findRange, selectHistory, type WrittenArchive } from '#core/snapshot/archive/write-archive.ts';
import { assertNotSource, isWithin, UnsafeOutputPathError } from '#core/snapshot/save/output-path.ts';
import { writeZip } from '#core/snapshot/save/write-file.ts';
import { isRecordKept } from '#core/snapshot/scope/coordinator-records.ts';
import { findRemovedNotes } from '#core/snapshot/scope/deleted-records.ts';
import { findScope } from '#core/snapshot/scope/find-scope.ts';
import { listExportedNames } from '#core/snapshot/scope/list-exported-names.ts';
import { narrowHistory } from '#core/snapshot/scope/narrow-history.ts';
import { selectSandbox } from '#core/snapshot/scope/select-sandbox.ts';
import type { SourceTopic } from '#core/snapshot/scope/topic-choice.ts';
import { writeSelection } from '#core/snapshot/scope/write-selection.ts';
import { isCoordinatorTopic, readPrefix } from '#core/snapshot/source/log-snapshot.ts';
import {
  createTopicFilter,
  hasPart,
  type ResolvedSelection,
  resolveSelection,
} from '#core/snapshot/source/resolve-selection.ts';
import type { LogSourceRegistry } from '../backends/files/log-source-registry.ts';
import type { AskingLab } from '../result/ask.ts';
import type { LabContext } from '../runs/lab-context.ts';
import type { ExportSource, SnapshotPlatform } from '../sources/capture/export-source.ts';
import { findRunScope } from '../sources/capture/run-scope.ts';
import type { Installation } from '../storage/installation.ts';
import { ArchiveOpener } from './archive-opener.ts';
import { exportLogPart, type LogExportContext, type LogPartSelection } from './export-log-part.ts';
import { FileTransfers } from './file-transfers.ts';
import { JobRegistry } from './job-registry.ts';
import { answerQuestions, checkQuestions, omitUnsentQuestions, selectQuestions } from './kept-questions.ts';
import { withPrivateSnapshot } from './private-snapshot.ts';
import { readSourceTopics } from './read-source-topics.ts';
import { toSnapshotError } from './snapshot-error.ts';
import { rejectUnsentRecords, sendsUnsentRecords } from './unsent-records.ts';
import { type ReplayContents, writeReplay } from './write-replay.ts';

/** The parts of `Lab` that `SnapshotService` uses. */
export interface SnapshotServiceContext extends LogExportContext, AskingLab {
  readonly clock: Clock;
  readonly opened: LogSourceRegistry;
  readonly installation: Installation;
  /** The data directory. */
  readonly directory: string;
}

/** The author's text for an export, and the part of the lab that it narrates. Any `steps` replace the source's own. */
type AuthoredStory = Partial<
  StoryText & Pick<Story, 'steps' | 'isPartial' | 'hasDefaultTitle' | 'recipes' | 'origin'>
> & {
  readonly subject?: StorySubject | undefined;
};

/** The source to export, by default the lab's cluster, the run to which it is limited, and the author's text. */
interface ExportedSource {
  readonly source?: string | undefined;
  readonly run?: ExportedRun | undefined;
  readonly story?: AuthoredStory | undefined;
}

/** The inputs of `snapshots.export`, apart from the selection. */
interface ExportOptions extends ExportedSource {
  readonly path: string | null;
  readonly control?: TaskControl | undefined;
  readonly originMs?: number | undefined;
  readonly format?: ExportFormat | undefined;
  /** Topics whose steps are exported without their logs. */
  readonly omittedLogs?: readonly string[];
  /** Receives the contents of a log snapshot once it is verified. */
  readonly onWritten?: (written: WrittenArchive) => void;
  readonly redact?: boolean | undefined;
  /** Shown at the top of a replay page. It is not redacted. */
  readonly report?: ReplayReport | undefined;
  readonly scenario: SnapshotScenario | null;
}

/** A source and the selection from it. */
interface SelectedSource {
  readonly source: ExportSource;
  readonly selected: ResolvedSelection;
  /** True if no file is written. */
  readonly isPreview?: boolean;
}

/** An export whose selection has been validated. */
interface PreparedExport extends SelectedSource {
  readonly story: Story;
  readonly experiment: ExperimentView;
  /** The number of notes that the file should have. It reports those that its selection leaves out. */
  readonly noteCount: number;
  /** The answers to the story's questions, and the number of those that it no longer has. */
  readonly slides: readonly Omit<ReplayStep, 'seq'>[];
  readonly omittedQuestionCount: number;
  readonly options: ExportOptions;
  readonly task: Task;
}

/** The parts of a log snapshot from which a replay page is drawn. */
const REPLAY_PARTS = ['logs', 'timeline'] as const;

/**
 * Exports snapshot archives, replay pages and parts of logs. Its temporary files are deleted when the lab stops.
 */
export class SnapshotService {
  readonly jobs: JobRegistry;
  readonly transfers: FileTransfers;
  readonly archives: ArchiveOpener;
  readonly #lab: SnapshotServiceContext;
  readonly #host: SnapshotPlatform;

  constructor(lab: SnapshotServiceContext, host: SnapshotPlatform) {
    this.#lab = lab;
    this.#host = host;
    this.jobs = new JobRegistry(lab.platform.clock);
    this.transfers = new FileTransfers(lab.platform.disk, host.createTempDirectory);
    this.archives = new ArchiveOpener(lab, host, this.jobs, this.transfers);
  }

  /** Cancels all jobs, which delete their partial output, and removes the pending transfers. */
  async close(): Promise<void> {
    await this.jobs.close();
    this.transfers.close();
  }

  /** Returns the name, the contents and the checks of an export without writing it. */
  plan(selection: SnapshotSelection, exported: ExportedSource = {}): Promise<SnapshotPlanView> {
    return this.#createPlan(selection, exported).catch((error: unknown) => {
      throw toSnapshotError(error, (reason) => reason);
    });
  }

  async #createPlan(selection: SnapshotSelection, exported: ExportedSource): Promise<SnapshotPlanView> {
    const task = new Task({ clock: this.#lab.platform.clock });
    const { source, selected, experiment } = await this.#resolve(selection, exported, task);
    const logs = await source.estimate(selected.partitionFilter);
    const history = source.getHistory(selected.selection);
    // The plan reads logs only for a note on an internal topic, so that it is quick for a source of any size.
    const scope = await findScope(selected, { logs: { ...source, partitions: [] }, history }, task);
    const isRewritten = scope !== null && logs.partitions.some(({ isInternal }) => isInternal);
    const { events, checks } = selectHistory(
      history && scope ? await narrowHistory(history, scope, task) : history,
      selected.selection,
    );
    const { story, recipes } = await this.#readStory(exported, { source, selected, isPreview: true }, task);
    const { lab } = await this.#lab.getSource({ source: exported.source });
    const timelineEvents = hasPart(selected.selection, 'timeline') ? events : [];
    const range = history && findRange(history, selected.selection, { timelineEvents, isWhole: true });
    const kept = selectStory(story, { ...selected, scope: scope ?? undefined, history }, range);
    const sandbox = await selectSandbox({ ...source, experiment }, selected, history, scope);
    const { questions = [] } = story;
    const questionCount = selectQuestions(questions, experiment, sandbox.experiment).length;
    return {
      selection: selected.selection,
      topicKeys: selected.choice.selected.map(({ key }) => key),
      partitions: logs.partitions,
      name: nameRun(kept),
      ...sandbox.counts,
      needsUnsentRecords: sendsUnsentRecords(
        experiment,
        selected.choice.selected.map(({ name }) => name),
      ),
      experiment:
        'missing' in sandbox.experiment
          ? sandbox.experiment.missing
          : sandbox.experiment.experiment.omissions.includes('unexported')
            ? 'partial'
            : 'whole',
      stepCount: kept?.steps.length ?? 0,
      questionCount,
      ...matchRecipe(kept?.steps ?? [], recipes, selected.choice.selected, lab),
      omittedNotes: exported.story?.notes?.filter((note) => !kept?.notes.includes(note)) ?? [],
      checks: [
        ...selected.checks,
        // The number of internal partitions that remain is not known yet.
        ...logs.checks.filter(({ check }) => !isRewritten || check !== 'oneTurn'),
        ...(isRewritten ? scope.checks : []),
        ...source.checks.filter(({ check }) => !isRewritten || check !== 'internalTopicsRewritten'),
        ...checks,
        ...checkQuestions(questions.length - questionCount),
      ],
    };
  }

  /** Returns the names that an export would contain, or null if the source is too large to preview. */
  listNames(
    selection: SnapshotSelection,
    exported: ExportedSource,
    control?: TaskControl,
  ): Promise<ExportedNamesView | null> {
    const task = new Task({ clock: this.#lab.platform.clock, signal: control?.signal });
    return this.#listNames(selection, exported, task).catch((error: unknown) => {
      throw toSnapshotError(error, (reason) => reason);
    });
  }

  async #listNames(selection: SnapshotSelection, exported: ExportedSource, task: Task) {
    const { source, selected } = await this.#resolve(selection, exported, task);
    const contents = await this.#openContents(exported.source, { source, selected, isPreview: true }, task);
    return contents && listExportedNames(selected, contents, task);
  }

  /** Returns the selected logs and the history, or null if a partition is offline or the logs are too large for a preview. */
  async #openContents(id: string | undefined, { source, selected, isPreview }: SelectedSource, task: Task) {
    const { logs } = await this.#lab.getSource({ source: id });
    if (logs.loadDirectory) await task.race(logs.loadDirectory());
    const { partitions, checks } = await source.estimate(selected.partitionFilter);
    if (
      (isPreview && source.canPreview?.(partitions) === false) ||
      checks.some(({ check }) => check === 'partitionsOffline')
    )
      return null;
    const history = source.getHistory(selected.selection);
    return { logs: { ...source, partitions }, history, files: logs.files };
  }

  /** Returns the notes on those records of the coordinators' topics that the selection filters out. */
  async #listFilteredNotes(id: string | undefined, from: SelectedSource, notes: readonly Note[], task: Task) {
    const pins = notes.filter(
      (note): note is Note & RecordPin => 'topic' in note && isCoordinatorTopic(note.topic),
    );
    const contents = pins.length > 0 && from.selected.filter && (await this.#openContents(id, from, task));
    const scope = contents && (await findScope(from.selected, contents, task));
    const filtered: Note[] = [];
    for (const pin of pins)
      if (scope && !scope.isWhole(pin.topic) && !(await isRecordKept(contents.logs, pin, scope, task)))
        filtered.push(pin);
    return filtered;
  }

  /** Exports a source as a log snapshot or as a replay page. */
  export(selection: SnapshotSelection, options: ExportOptions): Promise<ExportedFileView> {
    const { format = 'fence' } = options;
    return this.#runExport(options, `snapshot.${format}`, async (path, task) => {
      const parts = format === 'html' ? REPLAY_PARTS : selection.parts;
      if (parts?.length === 0)
        throw labError('EMPTY_SELECTION', labMessage('lab.emptySelection'), 'hint.selectPart');
      const { source, selected, experiment } = await this.#resolve(
        { ...selection, ...(parts && { parts }) },
        options,
        task,
      );
      const unknown = selected.checks.find(({ outcome }) => outcome === 'bad');
      if (unknown !== undefined) throw labError('UNKNOWN_SELECTION', describeUnknownSelection(unknown));
      if (!selection.unsentRecords && !options.redact)
        rejectUnsentRecords(
          experiment,
          selected.choice.selected.map(({ name }) => name),
        );
      const told = await this.#readStory(options, { source, selected }, task);
      const prepared = await this.#addAnswers({ source, selected, experiment, options, task, ...told });
      if (format === 'fence') return this.#writeSnapshot(prepared, path);
      const omitted = selected.checks.filter(({ check }) => check === 'deletedTopicsOmitted');
      return [
        ...omitted,
        ...checkQuestions(prepared.omittedQuestionCount),
        ...(await this.#writePage(prepared, path)),
      ];
    });
  }

  /** Leaves a story the questions that its export can answer. A saved run has whole lists, and must not wait for simulations. */
  async #addAnswers(
    prepared: Omit<PreparedExport, 'slides' | 'omittedQuestionCount'>,
  ): Promise<PreparedExport> {
    const { source, selected, experiment, story, options, task } = prepared;
    const { questions: all = [] } = story;
    if (all.length === 0 || options.redact)
      return {
        ...prepared,
        story: { ...story, questions: undefined },
        slides: [],
        omittedQuestionCount: all.length,
      };
    const history = source.getHistory(selected.selection);
    const scope = await findScope(selected, { logs: { ...source, partitions: [] }, history }, task);
    const { omittedLogs, format } = options;
    const sandbox = await selectSandbox({ ...source, experiment, omittedLogs }, selected, history, scope);
    const kept = selectQuestions(all, experiment, sandbox.experiment);
    const isSaved = selected.unsentRecords === 'all' && format !== 'html';
    const asked = selected.unsentRecords
      ? kept
      : await omitUnsentQuestions(this.#lab, kept, { experiment, readList: source.readList }, task);
    const slides = isSaved ? undefined : await answerQuestions(this.#lab, asked, sandbox, task);
    const questions = slides ? [...slides.keys()] : kept;
    return {
      ...prepared,
      story: { ...story, questions },
      slides: [...(slides?.values() ?? [])],
      omittedQuestionCount: all.length - questions.length,
    };
  }

  async #writeSnapshot(
    { source, selected, story, experiment, noteCount, omittedQuestionCount, options, task }: PreparedExport,
    path: string,
  ): Promise<readonly SnapshotCheck[]> {
    const omitted = new Set(options.omittedLogs);
    const snapshot = await source.snapshot(
      (partition) => selected.partitionFilter(partition) && !omitted.has(partition.topic),
      task,
    );
    try {
      const { disk, clock, random } = this.#lab.platform;
      const { codecs, writtenBy, createTempDirectory } = this.#host;
      const history = source.getHistory(selected.selection);
      // A page cannot be continued or run again.
      const sandbox =
        options.format === 'html'
          ? undefined
          : { experiment, readList: source.readList, omittedLogs: options.omittedLogs };
      const written = await writeSelection(
        { disk, clock, random, codecs, createTempDirectory, path, task },
        {
          snapshot,
          selected,
          scanLog: source.scanLog,
          redact: options.redact === true,
          sandbox,
          history: history && { ...history, originMs: options.originMs ?? history.originMs },
          story,
          noteCount,
          scenario: options.scenario,
          checks: [
            ...source.checks,
            ...checkQuestions(omittedQuestionCount),
            ...Array.from(
              omitted,
              (topic) => ({ check: 'logOmitted', outcome: 'note', params: { topic } }) as const,
            ),
          ],
          writtenBy,
        },
      );
      options.onWritten?.(written);
      return [
        ...written.manifest.checks,
        { check: 'checksumsAgree', outcome: 'good', params: { files: written.files } },
      ];
    } finally {
      snapshot.release();
    }
  }

  /**
   * Draws the page from a temporary log snapshot, so that it contains nothing that a snapshot would omit or redact. Unredacted logs
   * without steps are read in place, because they can be very large.
   */
  async #writePage(prepared: PreparedExport, path: string): Promise<readonly SnapshotCheck[]> {
    const { source, selected, noteCount, slides, options, task } = prepared;
    const { platform, clock, installation } = this.#lab;
    const page = await installation.readReplayPage();
    const isRedacted = options.redact === true || source.checks.some(({ check }) => check === 'redacted');
    const { isFromBuiltInBroker = false } = source;
    const origin = {
      writtenBy: this.#host.writtenBy,
      createdAtMs: clock.nowMs(),
      isRedacted,
      isFromBuiltInBroker,
    };
    const write = (getSource: ReplayContents['getSource'], story: Story | null) =>
      writeReplay(
        { disk: platform.disk, path, task },
        { ...origin, report: options.report, page, getSource, story, slides, selected, noteCount },
      );
    // A topic can have the marker of a transaction that wrote only to its predecessor, and the source would label it with that ID.
    const hasNamesake = selected.choice.selected.some(({ name }) => selected.choice.isShared(name));
    if (prepared.story.steps.length === 0 && !options.redact && !hasNamesake)
      return write(() => this.#lab.getSource({ source: options.source }), prepared.story);
    return withPrivateSnapshot(
      { platform, host: this.#host, task },
      (temporary) => this.#writeSnapshot(prepared, temporary),
      async (getSource, checks) => [
        ...checks.filter(({ check, outcome }) => check === 'redacted' || outcome === 'bad'),
        ...(await write(getSource, await (await getSource()).readStory(task))),
      ],
    );
  }

  /** Exports a partition, a segment or a record range to a file. */
  save(
    { unsentRecords, ...part }: LogPartSelection & Pick<SnapshotSelection, 'unsentRecords'>,
    options: { readonly path: string | null; readonly control?: TaskControl | undefined },
  ): Promise<ExportedFileView> {
    return this.#runExport(options, getExportFileName(part), async (path, task) => {
      const source = await this.#lab.getSource(part);
      if (!unsentRecords) rejectUnsentRecords(await source.readExperiment?.(task), [part.topic]);
      return exportLogPart(this.#lab, this.#host, { ...part, path, task });
    });
  }

  /** Writes the files of a directory without subdirectories to a ZIP file. */
  saveDirectory(
    directory: string,
    options: Pick<ExportOptions, 'path' | 'control'>,
  ): Promise<ExportedFileView> {
    const { disk } = this.#lab.platform;
    return this.#runExport(options, `${baseName(directory)}.zip`, async (path, task) => {
      const files = disk.list(directory).map(({ name }) => {
        const file = `${directory}/${name}`;
        const { size = 0, modifiedMs = 0 } = disk.stat(file) ?? {};
        return { path: name, sizeBytes: size, modifiedMs, contents: () => readPrefix(disk, file, size) };
      });
      await writeZip({ disk, codecs: this.#host.codecs, path, task }, files);
      return [];
    });
  }

  /** Runs `write` as a job. If `path` is null, it writes to a temporary file that the window can download. */
  async #runExport(
    { path, control }: { readonly path: string | null; readonly control?: TaskControl | undefined },
    name: string,
    write: (path: string, task: Task) => Promise<readonly SnapshotCheck[]>,
  ): Promise<ExportedFileView> {
    const { disk } = this.#lab.platform;
    const destination =
      path === null
        ? this.transfers.createDownload(name)
        : { download: null, path: normalizeSeparators(path) };
    const fileName = baseName(destination.path);
    try {
      if (path !== null) this.#assertOutsideSources(destination.path);
      const checks = await this.jobs.run(control, (task) => write(destination.path, task));
      return {
        path: destination.download === null ? destination.path : null,
        download: destination.download,
        name: fileName,
        sizeBytes: disk.stat(destination.path)?.size ?? 0,
        checks,
      };
    } catch (error) {
      if (destination.download !== null) this.transfers.drop(destination.download);
      throw toSnapshotError(error, (reason) => labMessage('lab.exportFailed', { name: fileName, reason }));
    }
  }

  /** Returns a source's story with its author's text. A source without a history has only that text. */
  async #readStory(
    { source: id, run, story: authored }: ExportedSource,
    from: SelectedSource,
    task: Task,
  ): Promise<Pick<PreparedExport, 'story' | 'noteCount'> & Pick<Story, 'recipes'>> {
    const { filter, choice, selection } = from.selected;
    const source = await this.#lab.getSource({ source: id });
    const { subject = typeof run === 'object' ? 'sandbox' : run, notes: written, ...text } = authored ?? {};
    const all = written ?? (source.lab ? [] : ((await source.readStory(task))?.notes ?? []));
    const isSelected = createTopicFilter(filter?.topics ?? null);
    const pins = all.flatMap((note) => ('seq' in note ? [] : note));
    // A time range without events has no log start offsets.
    const history = pins.length > 0 ? from.source.getHistory({ ...selection, fromMs: null }) : null;
    const omitted: readonly Note[] = [
      ...pins.filter(
        (pin) => !isSelected(pin.topic) || choice.isNamesake(pin.topic, { seq: findPinPosition(pin) }),
      ),
      ...(history ? findRemovedNotes(history, choice, pins) : []),
      ...(await this.#listFilteredNotes(id, from, pins, task)),
    ];
    const notes = all.filter((note) => !omitted.includes(note));
    const story = (await source.readStory(task, {
      subject,
      run: typeof run === 'object' ? run : undefined,
      // The sandbox also has the steps of clients whose topic was never created.
      includesTopic: (topic, seq) =>
        filter?.ownsEvent !== undefined || (isSelected(topic) && !choice.isNamesakeStep(topic, seq)),
      notes,
    })) ?? { ...createStory('sandbox', []), notes };
    const { questions } = text;
    const isOwnQuestion = ({ topic }: WhatIf) =>
      typeof run === 'object' ? run.topics.includes(topic) : run !== 'demo';
    return {
      story: {
        ...story,
        // A file has only the text that the dialog shows.
        recipes: story.recipes?.map(({ title, description, ...recipe }) => recipe),
        origin: undefined,
        ...(filter && story.hasDefaultTitle && { title: '' }),
        ...text,
        ...(questions && { questions: questions.filter(isOwnQuestion) }),
      },
      recipes: story.recipes,
      // The notes and questions of other runs are not missing from the file of a run.
      noteCount: (run ? story.notes : all).length,
    };
  }

  async #resolve(selection: SnapshotSelection, { source: id, run }: ExportedSource, task: Task) {
    const opened = await this.#lab.getSource({ source: id });
    const source = await opened.prepareExport(this.#host, run);
    // Each of these steps reads the whole recording, and a run is also saved while the user works.
    await task.yieldIfDue();
    const topics = await readSourceTopics(opened, task);
    await task.yieldIfDue();
    const experiment: ExperimentView = (run !== 'demo' && (await opened.readExperiment?.(task))) || {
      missing: 'empty',
    };
    return { source, experiment, selected: await resolveSelection(selection, { ...source, topics }) };
  }

  #assertOutsideSources(path: string): void {
    const { opened, platform } = this.#lab;
    for (const { id, path: directory } of opened.list()) {
      assertNotSource(platform.disk, path, opened.get(id).filePath);
      if (platform.disk.exists(directory) && isWithin(platform.disk, path, directory))
        throw new UnsafeOutputPathError(labMessage('lab.outputInSource', { directory }));
    }
  }
}

/** Returns the recipe whose draft the dialog edits or, for an opened file, which has no `lab`, the text that it offers. */
function matchRecipe(
  steps: Story['steps'],
  recipes: Story['recipes'],
  topics: readonly SourceTopic[],
  lab: LabContext | undefined,
): Pick<SnapshotPlanView, 'recipe' | 'recipeText'> {
  const found = [...new Set(steps.flatMap((step) => findStepRecipe(step, recipes) ?? []))];
  const [recipe, ...others] = lab ? found : found.filter(({ title, description }) => title || description);
  const { title = '', description = '' } = (!lab && others.length === 0 && recipe) || {};
  const isAlone = lab && recipe && others.length === 0 && topics.every(findRunScope(lab, recipe).hasTopic);
  return { recipe: isAlone ? recipe : null, recipeText: { title, description } };
}

/** Returns the error message for a selected topic or transactional ID that does not exist. */
function describeUnknownSelection({ check, params }: SnapshotCheck): Message {
  if (check === 'deletedTopicsOmitted')
    return labMessage('lab.topicDeleted', { topic: String(params['topic']) });
  return check === 'unknownTopic'
    ? labMessage('lab.noTopic', { topic: String(params['topic']) })
    : labMessage('lab.noTransactionalId', { transactionalId: String(params['transactionalId']) });
}

/** Returns the default file name for an exported partition, segment or record range. */
function getExportFileName({ topic, partition, part }: LogPartSelection): string {
  switch (part.kind) {
    case 'partition':
      return `${topic}-${partition}.zip`;
    case 'segment':
      return segmentFileName(part.baseOffset, 'log');
    case 'records':
      return `${topic}-${partition}.${part.format}`;
  }
}
