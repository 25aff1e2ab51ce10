import type { Clock } from '#core/base/clock.ts';
import type { Disk } from '#core/base/disk.ts';
import type { Message } from '#core/base/message.ts';
import { Task, type TaskProgress } from '#core/base/task.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { PARTITION_METADATA_FILE } from '#core/format/file-names.ts';
import { readTopicId } from '#core/format/partition-metadata.ts';
import { PRESENT } from '#core/history/timeline.ts';
import { listSource } from '#core/inspect/cluster-copies.ts';
import { createFileReader } from '#core/inspect/pages/file-partition-reader.ts';
import { findLogPosition } from '#core/inspect/pages/index-lookup.ts';
import type { ListedPartition, PathListing } from '#core/inspect/pages/listing.ts';
import type { PartitionReader } from '#core/inspect/pages/partition-reader.ts';
import { readLogEnd, readPartitionState, toPreliminaryView } from '#core/inspect/pages/partition-state.ts';
import { runQuickCheck } from '#core/inspect/pages/quick-check.ts';
import { walkBatches } from '#core/inspect/pages/walk-batches.ts';
import { tryStat } from '#core/inspect/read/file-access.ts';
import { baseName, dirName, NotALogError, type PartitionFiles } from '#core/inspect/read/partition-files.ts';
import type { RunningScan, ScanWorker } from '#core/inspect/scan/scan-worker.ts';
import { validateAuxiliaryFile } from '#core/inspect/summary/validate-auxiliary-files.ts';
import { isTransactionStateLog, readTransactionalIds } from '#core/inspect/transactions/transaction-log.ts';
import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
import type { SourcePartitionView } from '#core/inspect/views/log-views.ts';
import type { TransactionRecordView } from '#core/inspect/views/record-views.ts';
import type { StartUpEffect } from '#core/inspect/views/startup-messages.ts';
import type { OffsetGap, OffsetSummaryView } from '#core/inspect/views/summary-views.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { LogSourceView } from '#core/lab-api/views/log-source-views.ts';
import { isFromRunningCluster } from '#core/lab-api/views/snapshot-views.ts';
import { createLogsDisk } from '#core/snapshot/source/logs-disk.ts';
import { readStoredGroups } from '../../cluster/groups/stored-groups.ts';
import type { LoadedDirectory, LogFiles, LogSource, StartSummary } from '../../cluster/logs/log-source.ts';
import { BackgroundCheck } from './background-check.ts';
import type { OpenedArchive } from './opened-archive.ts';
import { readStoredRecords, readStoredTransactions } from './stored-transactions.ts';

/** Maximum time that `listPartitions` waits for the background load. */
const LOAD_WAIT_MS = 100;
/** A valid `partition.metadata` has 43 bytes. */
const METADATA_BYTES_MAX = 1024;

/** The listing of a log snapshot that was exported without logs. */
const NO_LOGS = {
  kind: 'log-directory',
  partitions: [],
  files: [],
  skippedFolders: [],
  isCleanlyStopped: null,
  clusterId: null,
  sizeBytes: 0,
} as const;

/** The cached state of a partition, valid while its file signature is unchanged. */
interface CachedPartition {
  readonly signature: string;
  /** The view once the end offset has loaded. */
  readonly endView: Promise<SourcePartitionView>;
  /** The full partition state. Loaded after the end offset, because it can be slow. */
  fullState: Promise<SourcePartitionView> | undefined;
  /** The most complete view loaded so far. */
  view: SourcePartitionView;
}

/** A log snapshot or an archive, and the temporary folder with its contents. */
export interface ExtractedFile {
  readonly path: string;
  readonly name: string;
  readonly folder: string;
}

interface DirectoryLogSourceOptions {
  readonly id: string;
  /** The file that the directory was extracted from. */
  readonly extracted?: ExtractedFile | undefined;
  /** Set if that file is a log snapshot. */
  readonly archive?: OpenedArchive | undefined;
  readonly disk: Disk;
  readonly clock: Clock;
  readonly scanWorker: ScanWorker;
  /**
   * Called when files change on disk (`files`), more state has loaded (`survey`) or the path no longer exists (`gone`).
   */
  readonly onChange: (change: 'files' | 'survey' | 'gone') => void;
  /** Reports progress of the background integrity check. */
  readonly onProgress: (progress: TaskProgress) => void;
}

/**
 * A Kafka log directory, the log directories of one cluster, or a single file, opened read-only.
 *
 * The source holds the latest listing of its files. `LogSourceRegistry` calls `refresh` periodically, unless
 * the files were extracted from an archive. If the files have changed, `refresh` replaces the listing. If the
 * path no longer contains logs, it marks the source as missing and keeps the old listing. Both changes
 * increase `revision`. `close` cancels the scans that are running, and the source cannot be reopened.
 *
 * Each partition loads in three stages: the data from the listing, the end offset, and the full state. A
 * background loop loads all end offsets before any full state, but a requested partition loads immediately. A
 * cached partition is used only while its file signature matches the listing. Results for the whole source,
 * such as its transactions, are used only for the revision in which their scan began. A failed load is
 * removed from the cache, so the next request tries again.
 */
export class DirectoryLogSource implements LogSource {
  readonly id: string;
  readonly #options: DirectoryLogSourceOptions;
  readonly #abort = new AbortController();
  readonly signal = this.#abort.signal;
  readonly #cache = new Map<string, CachedPartition>();
  readonly #check: BackgroundCheck;
  #listing: PathListing;
  #fileCorruptions: ReadonlyMap<string, Message> = new Map();
  #loading: Promise<void> = Promise.resolve();
  #validating: Promise<void> = Promise.resolve();
  #exists = true;
  /** The transactional IDs loaded so far, by producer ID. */
  #transactionalIds: ReadonlyMap<number, string> = new Map();
  revision = 1;
  #summaryScan: RunningScan<OffsetSummaryView> | undefined;

  private constructor(options: DirectoryLogSourceOptions, listing: PathListing) {
    this.id = options.id;
    this.#options = options;
    this.#listing = listing;
    const { clock, scanWorker, onProgress, onChange } = options;
    this.#check = new BackgroundCheck(
      { clock, scanWorker, onProgress, onChange: () => onChange('survey') },
      listing,
    );
    this.#validateFiles();
    this.#loadPartitions();
    this.#check.update(listing);
  }

  /**
   * Opens a path.
   * @throws {NotALogError} If it contains no Kafka files.
   */
  static async open(options: DirectoryLogSourceOptions, path: string): Promise<DirectoryLogSource> {
    const { clock, archive } = options;
    const disk = createLogsDisk(options.disk, path);
    if (archive?.view.partitions.length === 0)
      return new DirectoryLogSource({ ...options, disk }, { ...NO_LOGS, path });
    return new DirectoryLogSource({ ...options, disk }, await listSource(disk, path, new Task({ clock })));
  }

  get path(): string {
    return this.#listing.path;
  }

  /** The log snapshot that the directory was extracted from, if any. */
  get archive(): OpenedArchive | undefined {
    return this.#options.archive;
  }

  /** The temporary folder to remove when the source is closed, if any. */
  get temporaryFolder(): string | undefined {
    return this.#options.extracted?.folder;
  }

  /** The path that the user opened: the log snapshot or archive, otherwise `path`. */
  get filePath(): string {
    return this.#options.extracted?.path ?? this.path;
  }

  view(): LogSourceView {
    const { path, kind, partitions, files, isCleanlyStopped, clusterId, sizeBytes } = this.#listing;
    return {
      id: this.id,
      path,
      name: this.#options.extracted?.name ?? baseName(path),
      filePath: this.filePath,
      isExtracted: this.#options.extracted !== undefined,
      archive: this.#options.archive?.view ?? null,
      kind,
      revision: this.revision,
      exists: this.#exists,
      partitionCount: partitions.length,
      knownProducerCount: this.#transactionalIds.size,
      sizeBytes,
      files: files.map((file) => ({ ...file, corruption: this.#fileCorruptions.get(file.name) ?? null })),
      isCleanlyStopped,
      clusterId,
      skippedFolders: this.#listing.skippedFolders,
      check: this.#check.view(),
    };
  }

  /** Validates the files that are outside any partition directory, in the background, because an index can be large. */
  #validateFiles(): void {
    const { files } = this.#listing;
    if (files.length === 0) return;
    const validate = async (task: Task): Promise<void> => {
      const { disk, directory } = this.files;
      const corruptions = new Map<string, Message>();
      for (const { name } of files) {
        const corruption = await validateAuxiliaryFile(disk, `${directory}/${name}`, task);
        if (corruption !== null) corruptions.set(name, corruption);
        await task.yieldIfDue();
        if (files !== this.#listing.files) return;
      }
      const hasChanged = corruptions.size + this.#fileCorruptions.size > 0;
      this.#fileCorruptions = corruptions;
      if (hasChanged) this.#options.onChange('survey');
    };
    this.#validating = this.#run(validate).catch(() => undefined);
  }

  /**
   * Runs a scan that is cancelled when this source is closed.
   * @throws {TaskCancelledError}
   */
  async #run<T>(scan: (task: Task) => Promise<T>): Promise<T> {
    const task = new Task({ clock: this.#options.clock, signal: this.signal });
    task.throwIfCancelled();
    return scan(task);
  }

  /** Returns all partitions. Those that have not loaded in time contain only data derived from the file listing. */
  async listPartitions(): Promise<readonly SourcePartitionView[]> {
    const { clock } = this.#options;
    let stopWaiting: () => void = () => undefined;
    const waited = new Promise<void>((resolve) => {
      stopWaiting = clock.schedule(LOAD_WAIT_MS, resolve);
    });
    await Promise.race([this.#loading, waited]);
    stopWaiting();
    return this.#listing.partitions.map((listed) => {
      const cached = this.#cache.get(partitionName(listed.files));
      const view = cached?.signature === listed.signature ? cached.view : toPreliminaryView(listed);
      const { corruptions, isChecked } = this.#check.getResult(listed, view.corruptions);
      return { ...view, isChecked, corruptions: sortBySeverity(corruptions) };
    });
  }

  async loadDirectory(): Promise<LoadedDirectory> {
    await Promise.all([this.#loading, this.#validating]);
    const { disk, archive } = this.#options;
    // The cached state outlives the files, so check that the path can still be listed.
    if (archive?.view.partitions.length !== 0) await this.#run((task) => listSource(disk, this.path, task));
    const timeMs = await this.readTimeMs();
    const hasAllSegments = this.archive !== undefined && isFromRunningCluster(this.archive.view);
    return { ...this.view(), hasAllSegments, timeMs };
  }

  /** Returns a reader once the partition's end offset has loaded. */
  async openPartition(partition: TopicPartition): Promise<PartitionReader> {
    const listed = this.#select(partition);
    const { logStartOffset } = await this.#getOrLoad(listed).endView;
    const openTransactions = async () => (await this.#loadFullState(listed)).openTransactions;
    // The logs stay readable if the history is corrupt.
    const recording = await this.readRecording().catch(() => null);
    const recorded = recording?.history.partitions.find(partition, PRESENT);
    return {
      ...createFileReader({
        disk: this.#options.disk,
        files: listed.files,
        logStartOffset,
        openTransactions,
      }),
      annotate: (batch) => {
        batch.transactionalId = this.#transactionalIds.get(batch.producerId) ?? null;
        const copy = batch.marker && recorded?.findCopy(batch.baseOffset, PRESENT);
        if (batch.marker && copy?.markerCause && copy.append.producerId === batch.producerId)
          batch.marker = { ...batch.marker, cause: copy.markerCause };
      },
    };
  }

  readonly listTransactions = this.#cachePerRevision((task) =>
    readStoredTransactions(this.#options.disk, this.partitionFiles, task),
  );

  readonly listGroups = this.#cachePerRevision(async (task) => {
    const highWatermarks = new Map<string, number>();
    for (const listed of this.#listing.partitions) {
      const end = await this.#getOrLoad(listed).endView;
      // Without a clean shutdown, the checkpointed high watermark can be older than the committed offsets.
      highWatermarks.set(
        partitionName(end),
        this.#listing.isCleanlyStopped ? end.highWatermark : end.logEndOffset,
      );
    }
    return readStoredGroups(this.#options.disk, this.partitionFiles, highWatermarks, task);
  });

  /**
   * Returns the time of the source's contents: the export time of a snapshot from a running broker, otherwise the time of the
   * last recorded event or the newest timestamp at the end of any partition, whichever is later.
   */
  readonly readTimeMs = this.#cachePerRevision(async (task) => {
    const archive = this.#options.archive?.view;
    const exportedAtMs = archive && isFromRunningCluster(archive) ? archive.createdAtMs : undefined;
    // A killed run is dated by its last save, where its time range ends, but has the logs that the kill left.
    if (exportedAtMs !== undefined && exportedAtMs !== archive?.selection.toMs) return exportedAtMs;
    let timeMs = exportedAtMs ?? archive?.timeline.lastMs ?? -1;
    for (const listed of this.#listing.partitions) {
      const { logEndOffset } = await this.#getOrLoad(listed).endView;
      const from = findLogPosition(this.#options.disk, listed.files, logEndOffset - 1);
      if (from === undefined) continue;
      for await (const { scanner } of walkBatches(this.#options.disk, listed.files, {
        from,
        depth: 'contents',
        task,
      }))
        timeMs = Math.max(timeMs, scanner.head.maxTimestamp);
    }
    return timeMs < 0 ? null : timeMs;
  });

  /** Returns the events and requests of a log snapshot, or null if there are none. */
  readonly readRecording = this.#cachePerRevision(
    async (task) => this.#options.archive?.readRecording(task) ?? null,
  );

  /** Returns the latest `__transaction_state` records of a transactional ID, oldest first. */
  async readTransactionRecords(id: string, task: Task): Promise<readonly TransactionRecordView[]> {
    const transaction = (await this.listTransactions())?.find(
      ({ transactionalId }) => transactionalId === id,
    );
    return transaction ? readStoredRecords(this.#options.disk, this.partitionFiles, transaction, task) : [];
  }

  /** Shares the result of a scan between callers until the files change. A failed scan is repeated. */
  #cachePerRevision<T>(scan: (task: Task) => Promise<T>): () => Promise<T> {
    let cached: { readonly revision: number; readonly result: Promise<T> } | undefined;
    return () => {
      if (cached?.revision !== this.revision) {
        cached = { revision: this.revision, result: this.#run(scan) };
        cached.result.catch(() => (cached = undefined));
      }
      return cached.result;
    };
  }

  /** The segments of every partition, as last listed. */
  get partitionFiles(): readonly PartitionFiles[] {
    return this.#listing.partitions.map(({ files }) => files);
  }

  get files(): LogFiles {
    return {
      disk: this.#options.disk,
      directory: this.#listing.kind === 'file' ? dirName(this.path) : this.path,
      findPartition: async (partition) => this.#select(partition).files,
      summarize: (start) => this.#summarize(start),
    };
  }

  /** Returns true if the source has a partition, unless its `partition.metadata` names another topic ID. */
  hasPartition(partition: TopicPartition, topicId: string): boolean {
    const { disk } = this.#options;
    const directory = this.#find(partition)?.files.directory;
    if (directory === undefined) return false;
    const stat = tryStat(disk, `${directory}/${PARTITION_METADATA_FILE}`);
    const isReadable = stat?.isFile && stat.size <= METADATA_BYTES_MAX;
    return !isReadable || (readTopicId(disk, directory) ?? topicId) === topicId;
  }

  #find({ topic, partition }: TopicPartition): ListedPartition | undefined {
    return this.#listing.partitions.find(
      ({ files }) => files.topic === topic && files.partition === partition,
    );
  }

  /** Returns a partition that the user requested, and moves it to the front of the background check. */
  #select(partition: TopicPartition): ListedPartition {
    this.#check.prioritize(partition);
    const listed = this.#find(partition);
    if (listed !== undefined) return listed;
    throw labError(
      'NO_SUCH_PARTITION',
      labMessage('lab.noPartitionIn', { partition: partitionName(partition), path: this.path }),
      'hint.selectAnother',
    );
  }

  #getOrLoad(listed: ListedPartition): CachedPartition {
    const name = partitionName(listed.files);
    const cached = this.#cache.get(name);
    if (cached?.signature === listed.signature) return cached;
    const endView = this.#run((task) => readLogEnd(this.#options.disk, listed, task));
    const fresh: CachedPartition = {
      signature: listed.signature,
      endView,
      fullState: undefined,
      view: toPreliminaryView(listed),
    };
    this.#cache.set(name, fresh);
    endView.then(
      (view) => {
        fresh.view = view;
      },
      // Evict the entry, so that the next request retries.
      () => this.#evict(name, fresh),
    );
    return fresh;
  }

  #evict(name: string, cached: CachedPartition): void {
    if (this.#cache.get(name) === cached) this.#cache.delete(name);
  }

  #loadFullState(listed: ListedPartition): Promise<SourcePartitionView> {
    const cached = this.#getOrLoad(listed);
    const { files } = listed;
    const isDirectory = this.#listing.kind !== 'file';
    cached.fullState ??= cached.endView
      .then((end) =>
        this.#run(async (task) => {
          const { disk } = this.#options;
          const view = await readPartitionState(disk, { files, end }, task);
          const quickCheckCorruptions = isDirectory ? await runQuickCheck(disk, files, task) : [];
          return { ...view, corruptions: [...view.corruptions, ...quickCheckCorruptions] };
        }),
      )
      .then((view) => {
        cached.view = view;
        return view;
      });
    cached.fullState.catch(() => this.#evict(partitionName(files), cached));
    return cached.fullState;
  }

  /** Loads the end offsets of all new or changed partitions sequentially, then their full state. */
  #loadPartitions(): void {
    const { partitions } = this.#listing;
    const loadAll = async (): Promise<void> => {
      for (const step of [
        (listed: ListedPartition) => this.#getOrLoad(listed).endView,
        this.#loadFullState.bind(this),
      ]) {
        for (const listed of partitions) {
          if (this.signal.aborted || partitions !== this.#listing.partitions) return;
          await step(listed);
        }
      }
      if (this.signal.aborted) return;
      this.#options.onChange('survey');
    };
    // A partition that fails to load is retried when it is requested.
    this.#loading = loadAll().catch(() => undefined);
    void this.#loading
      .then(() => this.#readTransactionalIds(partitions.map(({ files }) => files)))
      .catch(() => undefined);
  }

  /** Returns the offset gaps that the background check found, or null if there is no up-to-date result. */
  findKnownGaps(topicPartition: TopicPartition): readonly OffsetGap[] | null {
    const listed = this.#find(topicPartition);
    return listed === undefined ? null : this.#check.findGaps(listed);
  }

  /** Computes the offset summary. The background check is suspended meanwhile, and then reuses the summary. */
  async #summarize(start: StartSummary): Promise<OffsetSummaryView> {
    this.#summaryScan?.cancel();
    const check = this.#check.suspend();
    const running = start({ path: this.path, depth: 'records' });
    this.#summaryScan = running;
    try {
      const summary = await running.result;
      check.recordSummary(summary);
      this.#options.onChange('survey');
      return summary;
    } finally {
      check.resume();
    }
  }

  async #readTransactionalIds(partitions: readonly PartitionFiles[]): Promise<void> {
    const { disk } = this.#options;
    const stateLogs = partitions.filter(isTransactionStateLog);
    if (stateLogs.length === 0) return;
    this.#transactionalIds = await this.#run((task) => readTransactionalIds(disk, stateLogs, task));
    this.#options.onChange('survey');
  }

  /**
   * Lists the files again and returns true if any were added, changed or removed.
   * @throws {TaskCancelledError}
   */
  async refresh(): Promise<boolean> {
    const listing = await this.#listAgain();
    if (this.signal.aborted) return false;
    if (listing === undefined) {
      if (!this.#exists) return false;
      this.#exists = false;
      this.#notifyChange('gone');
      return true;
    }
    const isSame = this.#exists && computeSignature(listing) === computeSignature(this.#listing);
    this.#exists = true;
    if (isSame) return false;
    this.#listing = listing;
    this.#validateFiles();
    this.#loadPartitions();
    this.#check.update(listing);
    this.#notifyChange('files');
    return true;
  }

  #notifyChange(change: 'files' | 'gone'): void {
    this.revision++;
    this.#options.onChange(change);
  }

  async #listAgain(): Promise<PathListing | undefined> {
    try {
      return await this.#run((task) => listSource(this.#options.disk, this.path, task));
    } catch (error) {
      if (error instanceof NotALogError) return undefined;
      throw error;
    }
  }

  close(): void {
    this.#abort.abort();
    this.#summaryScan?.cancel();
    this.#check.close();
  }
}

function computeSignature({ partitions, files, skippedFolders, isCleanlyStopped }: PathListing): string {
  const sizes = files.map(({ name, sizeBytes }) => `${name} ${sizeBytes}`);
  const parts = partitions.map((listed) => `${partitionName(listed.files)}\n${listed.signature}`);
  return [...parts, ...sizes, ...skippedFolders, String(isCleanlyStopped)].join('\n');
}

/** Most severe first. */
const SEVERITY_ORDER: readonly StartUpEffect[] = [
  'does-not-start',
  'set-aside',
  'starts-empty',
  'truncates',
  'end-falls',
  'readers-skip',
  'readers-fail',
  'aborted-delivered',
  'committed-withheld',
  'end-uncertain',
  'seekers-miss',
  'producers-forgotten',
  'older-snapshot',
  'unnoticed',
  'rebuilt',
];

function getSeverityRank({ cleanStart }: CorruptionView): number {
  return SEVERITY_ORDER.indexOf(cleanStart);
}

/**
 * Deduplicates and sorts corruptions: those in log segments by position, then those in auxiliary files by descending
 * severity.
 */
function sortBySeverity(found: readonly CorruptionView[]): readonly CorruptionView[] {
  const unique = new Map<string, CorruptionView>();
  for (const corruption of found) {
    const { file, kind, position, reason } = corruption;
    const key = `${file} ${kind} ${position} ${reason}`;
    // Keep the first report, whose scan also examined the data after the corruption.
    if (!unique.has(key)) unique.set(key, corruption);
  }
  const corruptions = [...unique.values()];
  const isAuxiliary = ({ kind }: CorruptionView): boolean => kind === 'side-file';
  const inLog = corruptions.filter((corruption) => !isAuxiliary(corruption));
  const auxiliary = corruptions.filter(isAuxiliary);
  return [
    ...inLog.sort((a, b) => a.segment - b.segment || a.position - b.position),
    ...auxiliary.sort((a, b) => getSeverityRank(a) - getSeverityRank(b)),
  ];
}
