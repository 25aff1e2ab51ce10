/** Selects the parts of an untrusted log snapshot that the sandbox can continue from. Everything else is ignored. */
import * as v from 'valibot';
import type { Disk } from '#core/base/disk.ts';
import { integerBetween, OFFSET_MAX, topic } from '#core/lab-api/common-schemas.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { SnapshotArchiveView } from '#core/lab-api/views/snapshot-views.ts';
import {
  CLUSTER_FILE,
  type ClusterState,
  EMPTY_CLUSTER_STATE,
  NO_LEADER_EPOCH,
} from '#core/log/directory/cluster-file.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { tryReadClusterState } from '#core/snapshot/source/directory-files.ts';
import { isMetadataTopic } from '#core/snapshot/source/snapshot-directory.ts';
import { LIVE_PROCESSES_MAX, type StoppedClient } from '../../clients/producers/process-manager.ts';
import { parseClientSettings } from '../../clients/stored-settings.ts';
import type { DirectoryLogSource } from '../files/directory-log-source.ts';

/** The contents of a copy. */
export interface CopyPlan {
  readonly archive: SnapshotArchiveView;
  readonly state: ClusterState;
  readonly clients: readonly StoppedClient[];
  /** The number of clients that are invalid, use a topic that the snapshot lacks, or exceed the limit on processes. */
  readonly omittedClients: number;
}

const PARTITIONS_MAX = 2_000;
const CLUSTER_FILE_BYTES_MAX = 4 * 1024 * 1024;

/** The fields that a copy keeps. Dynamic broker configs are dropped, because they can name files and listeners. */
const KEPT_STATE = v.object({
  transactionVersion: v.picklist([0, 1, 2]),
  nextProducerId: integerBetween(0, OFFSET_MAX / 2),
  topics: v.pipe(
    v.array(
      v.object({
        name: v.pipe(
          topic,
          v.check((name) => !isMetadataTopic(name)),
        ),
        id: v.pipe(v.string(), v.regex(/^[\w-]{22}$/)),
        createdAtMs: v.optional(v.number()),
        deletionCount: v.optional(v.number()),
        leaderEpochs: v.pipe(v.array(integerBetween(NO_LEADER_EPOCH, 2 ** 30)), v.minLength(1)),
        // One broker could never satisfy a higher minimum.
        configs: v.pipe(
          v.record(v.string(), v.string()),
          v.transform(({ 'min.insync.replicas': _, ...configs }) => configs),
        ),
      }),
    ),
    v.check(
      (topics) => new Set(topics.flatMap(({ name, id }) => [`/${name}`, id])).size === 2 * topics.length,
    ),
  ),
});

/** @throws {LabError} CANNOT_CONTINUE, with the reason. */
export async function planCopy(disk: Disk, source: DirectoryLogSource): Promise<CopyPlan> {
  const { archive } = source.view();
  if (archive === null || archive.point === 'fetched') throw createForeignError();
  if (archive.partitions.length === 0)
    throw labError('CANNOT_CONTINUE', labMessage('lab.copy.noLogs'), 'hint.exportWithLogs');
  const state = readState(disk, archive.directory);
  if (state === undefined || archive.checks.some(({ outcome }) => outcome === 'bad'))
    throw labError('CANNOT_CONTINUE', labMessage('lab.copy.corrupt'), 'hint.exportAgain');
  if (state.topics.reduce((sum, { leaderEpochs }) => sum + leaderEpochs.length, 0) > PARTITIONS_MAX)
    throw labError(
      'CANNOT_CONTINUE',
      labMessage('lab.copy.tooLarge', { max: PARTITIONS_MAX }),
      'hint.exportFewer',
    );
  const topics = new Set(state.topics.map(({ name }) => name).filter((name) => !isInternalTopic(name)));
  const processes = (await source.readRecording())?.history.processes.list() ?? [];
  const clients = processes
    .flatMap((process) => {
      const settings = parseClientSettings(process.settings);
      return settings ? { settings, listPosition: Math.max(0, process.listPosition?.committed ?? 0) } : [];
    })
    .filter(({ settings }) => topics.has(settings.topic) && topics.has((settings.consumer ?? settings).topic))
    .slice(0, LIVE_PROCESSES_MAX);
  return { archive, state, clients, omittedClients: processes.length - clients.length };
}

/** Returns undefined if the cluster file is invalid. @throws {LabError} If the logs come from Apache Kafka. */
function readState(disk: Disk, directory: string): ClusterState | undefined {
  const file = disk.stat(`${directory}/${CLUSTER_FILE}`);
  if (file === undefined) throw createForeignError();
  const stored = file.size > CLUSTER_FILE_BYTES_MAX ? undefined : tryReadClusterState(disk, directory);
  if (stored?.importedMetadataOffset !== undefined) throw createForeignError();
  const kept = v.safeParse(KEPT_STATE, stored, { abortEarly: true });
  // With unknown defaults, the records, offsets and transactional IDs of an old snapshot do not expire.
  return kept.success ? { ...EMPTY_CLUSTER_STATE, ...kept.output, hasUnknownDefaults: true } : undefined;
}

function createForeignError(): Error {
  return labError('CANNOT_CONTINUE', labMessage('lab.copy.notFromLab'), 'hint.inspectInstead');
}
