/**
 * Writes a log snapshot without record contents. The redacted contents are built field by field, and whatever cannot be redacted
 * is omitted, so that a part that is added to snapshots later is not exported by accident.
 */
import type { Random } from '#core/base/random.ts';
import type { Task } from '#core/base/task.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { EVENT_BODY } from '#core/events/events.ts';
import { STORY } from '#core/lab-api/story-schema.ts';
import {
  REDACTABLE_PARTS,
  type SnapshotCheck,
  type SnapshotCheckName,
} from '#core/lab-api/views/snapshot-views.ts';
import {
  type ArchiveContents,
  type ArchiveTarget,
  type SnapshotHistory,
  type WrittenArchive,
  writeArchive,
} from '../archive/write-archive.ts';
import { hasPart } from '../source/resolve-selection.ts';
import { redactLogs } from './redact-logs.ts';
import { Redactor } from './redactor.ts';

/** The checks that are still true of redacted logs, and whose parameters cannot quote the bytes of a file. */
const KEPT_CHECKS: ReadonlySet<SnapshotCheckName> = new Set([
  'oneTurn',
  'fetched',
  'fetchedAtomically',
  'fetchIncomplete',
  'topicUnreadable',
  'topicTooLarge',
  'logOmitted',
  'foldersOmitted',
  'openTransactions',
  'decidedTransactions',
  'topicIdMade',
  'segmentsLeftOut',
  'timelineForgotten',
  'onlyLogs',
  'internalTopicsRewritten',
  'selectedByName',
  'internalTopicsUnfiltered',
  'deletedTopicsOmitted',
  'deletedRecordsOmitted',
  'notFilterable',
  'questionsOmitted',
]);

/** The file to write, and the facilities that redaction needs. */
export interface RedactedArchiveTarget extends ArchiveTarget {
  /** The source of the secret. It must be cryptographically secure. */
  readonly random: Random;
  readonly createTempDirectory: () => string;
}

/** Like `writeArchive`, but replaces record contents with tokens, and omits the packet capture and a lesson's results. */
export async function writeRedactedArchive(
  target: RedactedArchiveTarget,
  { snapshot, selection, scope, history, story, noteCount, experiment, checks, writtenBy }: ArchiveContents,
): Promise<WrittenArchive> {
  const redactor = new Redactor(target.codecs, target.random);
  const directory = target.createTempDirectory();
  try {
    const partitions = hasPart(selection, 'logs') ? snapshot.partitions : [];
    const logs = await redactLogs({ ...snapshot, partitions }, { ...target, redactor, directory });
    return await writeArchive(target, {
      snapshot: {
        point: snapshot.point,
        capturedAtMs: snapshot.capturedAtMs,
        clusterId: snapshot.clusterId,
        decided: snapshot.decided,
        openProducers: snapshot.openProducers,
        partitions: logs.partitions,
        files: logs.files,
        checks: [...redactChecks(snapshot.checks), ...logs.checks],
        assertUnchanged: () => undefined,
        release: () => undefined,
      },
      selection: { ...selection, parts: REDACTABLE_PARTS.filter((part) => hasPart(selection, part)) },
      history: history && (await redactHistory(history, redactor, target.task)),
      story: story && STORY.toExported(story, { allowsContents: () => true, redactor }),
      noteCount,
      scope,
      scenario: null,
      experiment: experiment && { missing: 'missing' in experiment ? experiment.missing : 'redacted' },
      checks: [{ check: 'redacted', outcome: 'note', params: {} }, ...redactChecks(checks)],
      writtenBy,
    });
  } finally {
    await target.disk.removeAsync(directory);
  }
}

function redactChecks(checks: readonly SnapshotCheck[]): SnapshotCheck[] {
  const count = checks.filter(({ check }) => check === 'leftOut').length;
  return [
    ...checks.flatMap((each): SnapshotCheck[] => {
      if (each.check !== 'cutTail') return KEPT_CHECKS.has(each.check) ? [each] : [];
      const { file = '', bytes = 0 } = each.params;
      return [{ check: 'notRedactable', outcome: each.outcome, params: { file, bytes } }];
    }),
    ...(count === 0 ? [] : [{ check: 'filesOmitted', outcome: 'bad', params: { count } } as const]),
  ];
}

async function redactHistory(
  history: SnapshotHistory,
  redactor: Redactor,
  task: Task,
): Promise<SnapshotHistory> {
  const scope = { allowsContents: () => true, redactor };
  const redact = async (original: readonly AnyEvent[]) => {
    const events: AnyEvent[] = [];
    for (const event of original) {
      const { seq, atMs, nodeId, process: processId } = event;
      events.push({
        seq,
        atMs,
        nodeId,
        process: processId,
        ...EVENT_BODY.toExported(event, scope),
      } as AnyEvent);
      await task.yieldIfDue();
    }
    return events;
  };
  return {
    ...history,
    events: await redact(history.events),
    baseline: await redact(history.baseline),
  };
}
