/**
 * Generates a snapshot archive's `README.md`, which explains how to read it without Fencepost. It is always in English
 * because the recipient's language is unknown.
 */

import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { pluralize } from '#core/base/pluralize.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { SnapshotCheckName } from '#core/lab-api/views/snapshot-views.ts';
import { findStepIndex, type Note, type Story } from '#core/lab-api/views/story-views.ts';
import type { LogSnapshot } from '../source/log-snapshot.ts';
import { hasPart } from '../source/resolve-selection.ts';
import { formatCorruptionCheck } from '../summary/corruption-checks.ts';
import { ARCHIVE_FILES } from './entries.ts';
import type { SnapshotManifest } from './manifest.ts';
import { renderKafkaSteps } from './render-kafka-steps.ts';

const CONSISTENCY_DESCRIPTIONS: { readonly [point in SnapshotManifest['point']]: string } = {
  turn: 'The logs come from a running broker. The end offsets of all partitions were captured atomically, and later records are not included.',
  fetched:
    'The logs were fetched from a running cluster, up to the high watermarks. Batches are unchanged; segment boundaries, indexes and producer snapshots were rebuilt. A transaction that ended during the export may be open in some partitions.',
  closed: 'The logs come from a broker that shut down cleanly. Segments are copied unchanged.',
  crashed:
    'The logs come from a broker that did not shut down cleanly. Each is copied up to its last valid batch. Indexes are included only for flushed segments. There is no `.kafka_cleanshutdown`, so a broker that starts on these logs runs log recovery and rebuilds the other indexes.',
};

const REDACTED_DESCRIPTION =
  'The logs are redacted. Each key, value and header value is replaced with a token such as `#3fa2c1d09b7e4a55`, and equal contents have equal tokens. Offsets, timestamps, PIDs, epochs, sequence numbers and markers are unchanged, and indexes are rebuilt. Corrupt data and unknown files are omitted; see `checks` in `pack.json`.';

/** The checks that qualify those descriptions. */
const EXCEPTIONS: { readonly [check in SnapshotCheckName]?: string } = {
  deletedRecordsOmitted:
    'Deleted records are an exception: those below a log start offset are omitted. A segment that also has later records was rewritten without them, and its indexes were rebuilt. The remaining records keep their offsets.',
  internalTopicsRewritten:
    'The internal topics are an exception: their segments were rewritten. They keep only the records of the transactional IDs and groups that belong to the selection, at their original offsets and without the names of other topics.',
  selectedByName:
    'Those records were selected by topic name, because the creation time of a topic is unknown. They can include the transactional IDs and groups of an earlier topic with the same name.',
};

const REPLAY_ENTRIES = [
  [ARCHIVE_FILES.baseline, 'events that describe the state before the timeline'],
  [ARCHIVE_FILES.story, "the author's title and notes, and the narrated steps"],
  [ARCHIVE_FILES.experiment, 'what the author did in the sandbox, and the outcome of each step'],
] as const;

const EXTRACTION_STEPS = `## Extracting the files

Anyone can edit a log snapshot, including this README and the checksums, so read each command before you run it.

Extract the snapshot with \`fencepost open FILE.fence --extract DIR\`, which writes only the kinds of files that are listed above. It is also a
standard ZIP file, which \`unzip FILE.fence -d DIR\` extracts into a new directory. However, \`unzip\` also creates any links and other files that
someone has added.

Run the commands in the extracted directory, in one POSIX shell such as bash. They write only to new directories, which \`mktemp\` creates there.
`;

const FENCEPOST_COMMANDS = `Its command line can also list the records, and start a broker on a copy of the logs:

\`\`\`sh
fencepost inspect logs
LOGS_COPY=$(mktemp -d fencepost-data.XXXXXX) && cp -R logs/. "$LOGS_COPY"
fencepost broker --data "$LOGS_COPY" --port 0 --adopt
\`\`\`
`;

const RERUN_NOTE = `
\`fencepost rerun FILE.fence\` simulates the author's steps, and reports where the outcomes differ. In the window, select
Run again or What if.
`;

const PREPARED_ROWS_MAX = 100;

interface ReadmeContents {
  /** In ISO 8601 format. */
  readonly createdAt: string;
  /** False for a snapshot of a directory, which has no timeline or packet capture. */
  readonly hasHistory: boolean;
  readonly entries: ReadonlySet<string>;
  /** The contents of `story.json`, if the snapshot has that file. */
  readonly story: Story | null;
  readonly logs: LogSnapshot;
}

/** Renders the README. */
export function renderReadme(
  manifest: SnapshotManifest,
  { createdAt, hasHistory, entries, story, logs }: ReadmeContents,
): string {
  const { frames, partitions, timeline, scenario, selection } = manifest;
  const isRedacted = manifest.checks.some(({ check }) => check === 'redacted');
  const exceptions = manifest.checks.flatMap(({ check }) => EXCEPTIONS[check] ?? []);
  const hasLogs = hasPart(selection, 'logs');
  const [hasTimeline, hasFrames] = (['timeline', 'frames'] as const).map(
    (part) => hasHistory && hasPart(selection, part),
  );
  const replayRows = REPLAY_ENTRIES.filter(([name]) => entries.has(name)).map(
    ([name, contents]) => `| \`${name}\` | ${contents} |\n`,
  );
  if ([...entries].some((name) => name.startsWith('records/')))
    replayRows.push(
      "| `records/` | the producers' lists of records, including unsent ones, one JSON value per line |\n",
    );
  const hasPartitions = partitions.length > 0;
  return `# ${escapeMarkdown(story?.title.trim() ?? '') || 'Log snapshot'}

A snapshot of Kafka logs, written by ${manifest.writtenBy} at ${createdAt}. Cluster ID: ${escapeMarkdown(manifest.clusterId) || 'unknown'}.

${[isRedacted ? REDACTED_DESCRIPTION : CONSISTENCY_DESCRIPTIONS[manifest.point], ...exceptions].join('\n\n')}

| topic | partition | log start | last stable | high watermark | log end |
|---|---|---|---|---|---|
${partitions.map((entry) => `| ${escapeMarkdown(entry.topic)} | ${entry.partition} | ${entry.logStartOffset} | ${entry.lastStableOffset} | ${entry.highWatermark} | ${entry.logEndOffset} |`).join('\n')}

${renderExcludedFiles(manifest)}| file | contents |
|---|---|
${hasLogs ? `| \`logs/\` | a log directory in Apache Kafka's layout |\n` : ''}${hasTimeline ? `| \`timeline.ndjson\` | ${pluralize(timeline.events, 'event')} of the lab, one JSON object per line |\n` : ''}${replayRows.join('')}${hasFrames ? `| \`frames.pcap\` | ${pluralize(frames.count, 'request')} with ${frames.count === 1 ? 'its response' : 'their responses'}, as a packet capture |\n` : ''}${scenario === null ? '' : `| \`scenario.json\`, \`verdicts.ndjson\` | the scenario ${escapeMarkdown(scenario)} and its results |\n`}| \`pack.json\` | machine-readable manifest |
| \`SHA256SUMS\` | checksums of everything else: \`sha256sum -c SHA256SUMS\` |

${renderNotesSection(story, manifest)}${EXTRACTION_STEPS}
${renderCorruptionSection(manifest.checks)}${renderPreparedSection(manifest.decided)}${hasPartitions ? renderKafkaSteps(logs) : ''}${hasFrames ? renderWiresharkSection(frames.brokerPort) : ''}## With Fencepost

Drop the \`.fence\` file on Fencepost's window.
${hasPartitions ? FENCEPOST_COMMANDS : ''}${entries.has(ARCHIVE_FILES.experiment) ? RERUN_NOTE : ''}`;
}

/** Renders the author's description and notes, and the number of notes that the selection excludes. */
function renderNotesSection(story: Story | null, { checks }: SnapshotManifest): string {
  const omitted = checks.find(({ check }) => check === 'notesOmitted')?.params['count'];
  const paragraphs = [
    story?.description && `Description:\n\n${quote(story.description)}`,
    ...(story?.notes.map((note) => `On ${formatPin(note, story)}:\n\n${quote(note.text)}`) ?? []),
    omitted &&
      `${pluralize(omitted, 'note is', 'notes are')} omitted for a position, record or topic that is not included.\n`,
  ].filter(Boolean);
  return paragraphs.length === 0 ? '' : `## Notes from the sender\n\n${paragraphs.join('\n')}\n`;
}

function formatPin(note: Note, story: Story): string {
  if (!('seq' in note))
    return `${escapeMarkdown(partitionName(note))}, offset ${note.offset}${note.endSeq === undefined ? '' : ', before the topic was deleted'}`;
  const step = findStepIndex(story, note.seq) + 1;
  return `${step > 0 ? `step ${step} of ${story.steps.length}, at ` : ''}\`seq\` ${note.seq} of the timeline`;
}

/** Renders user-supplied text as a block quote in which no line starts a code block, a list or a heading. */
function quote(text: string): string {
  const escapeLine = (line: string) =>
    escapeMarkdown(line)
      .replace(/^ +/, (indent) => '\u00a0'.repeat(indent.length))
      .replace(/^(\d+(?=[.)](?: |$))|(?=[-+=:]))/, '$1\\');
  // Two trailing spaces keep a line break.
  return text
    .split(/\r?\n/)
    .map((line) => `> ${escapeLine(line)}  \n`)
    .join('');
}

/** Renders the section that lists corruption and its effect on a broker. */
function renderCorruptionSection(checks: SnapshotManifest['checks']): string {
  const lines = checks.flatMap(({ check, params }) => {
    if (check === 'damageNotListed')
      return [
        `- ${escapeMarkdown(String(params['partition']))}: ${pluralize(params['count'], 'more corrupt region')}\n`,
      ];
    return check === 'damage' ? [`- ${escapeMarkdown(formatCorruptionCheck(params))}\n`] : [];
  });
  if (lines.length === 0) return '';
  return `## Corruption

These files are included unchanged. If \`logs/.kafka_cleanshutdown\` exists, a broker assumes a clean shutdown and skips log recovery.
Otherwise it recovers the logs as after a crash.

${lines.join('')}
`;
}

/** Renders the section on prepared transactions whose markers are not all written. */
function renderPreparedSection(decided: SnapshotManifest['decided']): string {
  if (decided.length === 0) return '';
  const rows = decided
    .slice(0, PREPARED_ROWS_MAX)
    .map(
      ({ transactionalId, producerId, epoch, outcome, partitions }) =>
        `| ${escapeMarkdown(transactionalId)} | ${producerId} | ${epoch} | ${outcome} | ${escapeMarkdown(partitions.join(', ')) || 'none'} |`,
    );
  const more = decided.length - rows.length;
  return `## Prepared transactions

When this snapshot was taken, ${decided.length} ${decided.length === 1 ? 'transaction was' : 'transactions were'} prepared (\`PrepareCommit\` or \`PrepareAbort\` in \`__transaction_state\`) with markers
still to be written. Records without a marker are reported as open. A broker that starts on \`logs/\` completes these transactions as soon as it
has loaded \`__transaction_state\`: it writes the markers, so log files grow, and read_committed consumers then receive the records of
the committed ones and skip those of the aborted ones.

If Apache Kafka loads these transactions before the partition metadata, it completes them without markers and the records stay open.
It then logs "likely deleted already". In that case, start it again on a fresh copy.

| transactional ID | PID | epoch | outcome | partitions without a marker |
|---|---|---|---|---|
${rows.join('\n')}
${more > 0 ? `\n… and ${pluralize(more, 'more transaction')}: see \`decided\` in \`pack.json\`.\n` : ''}
`;
}

/** Escapes user-supplied text for use in Markdown, including table cells. */
function escapeMarkdown(text: string): string {
  return escapeUnprintable(text).replaceAll(/[\\|`<>*_#&~[\]]/g, '\\$&');
}

/** Lists the files of the source directory that were excluded from the snapshot. */
function renderExcludedFiles({ checks }: SnapshotManifest): string {
  const lines = checks
    .filter(({ check }) => check === 'leftOut')
    .map(
      ({ params }) =>
        `- ${escapeMarkdown(String(params['file']))}: ${escapeMarkdown(String(params['reason']))}\n`,
    );
  return lines.length === 0 ? '' : `Excluded from this snapshot:\n\n${lines.join('')}\n`;
}

function renderWiresharkSection(brokerPort: number): string {
  return `## With Wireshark

\`\`\`sh
tshark -r frames.pcap -d tcp.port==${brokerPort},kafka
\`\`\`

The Kafka requests and responses are recorded; the TCP/IP headers are synthetic. Each \`frame.exchanged\` line in \`timeline.ndjson\`
has the packet numbers, API key and correlation ID.

`;
}
