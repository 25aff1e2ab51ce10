/**
 * Generates a snapshot archive's `README.md`, which explains how to read it without Fencepost. It is always in English
 * because the recipient's language is unknown.
 */

import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { pluralize } from '#core/base/pluralize.ts';
import { hasPart } from '../source/resolve-selection.ts';
import { formatCorruptionCheck } from '../summary/corruption-checks.ts';
import type { SnapshotManifest } from './manifest.ts';

const CONSISTENCY_DESCRIPTIONS: { readonly [point in SnapshotManifest['point']]: string } = {
  turn: 'The logs are those of a running broker at one point: in a single step it wrote down where every log ended, and everything below those offsets is here, nothing above. Producers may have gone on writing.',
  closed: 'The logs come from a broker that shut down cleanly. Segments are copied unchanged.',
  crashed:
    'The logs are those of a directory that had not been closed in order. Each log goes up to its last sound batch; `.kafka_cleanshutdown`, indexes and recovery points are left out on purpose, so that a broker which starts here runs its recovery and rebuilds them.',
};

const PREPARED_ROWS_MAX = 100;

/**
 * Renders the README. `createdAt` is in ISO 8601 format. A snapshot of a directory has no lab history, so its README
 * omits the timeline and the packet capture.
 */
export function renderReadme(
  manifest: SnapshotManifest,
  { createdAt, hasHistory }: { readonly createdAt: string; readonly hasHistory: boolean },
): string {
  const { frames, partitions, timeline, scenario, selection } = manifest;
  const hasLogs = hasPart(selection, 'logs');
  const [hasTimeline, hasFrames] = (['timeline', 'frames'] as const).map(
    (part) => hasHistory && hasPart(selection, part),
  );
  const [first] = partitions.filter(({ isInternal }) => !isInternal);
  const example = first === undefined ? 'TOPIC-0' : `${first.topic}-${first.partition}`;
  return `# Evidence pack

Written by ${manifest.writtenBy} at ${createdAt}. Cluster ${manifest.clusterId === '' ? 'unknown' : `\`${manifest.clusterId}\``}.

${CONSISTENCY_DESCRIPTIONS[manifest.point]}

| topic | partition | log start | last stable | high watermark | log end |
|---|---|---|---|---|---|
${partitions.map((entry) => `| ${entry.topic} | ${entry.partition} | ${entry.logStartOffset} | ${entry.lastStableOffset} | ${entry.highWatermark} | ${entry.logEndOffset} |`).join('\n')}

${renderExcludedFiles(manifest)}| file | what it is |
|---|---|
${hasLogs ? `| \`logs/\` | a log directory in Apache Kafka's layout |\n` : ''}${hasTimeline ? `| \`timeline.ndjson\` | ${pluralize(timeline.events, 'event')} of the lab, one JSON object a line |\n` : ''}${hasFrames ? `| \`frames.pcap\` | ${pluralize(frames.count, 'request')} with ${frames.count === 1 ? 'its response' : 'their responses'}, as a packet capture |\n` : ''}${scenario === null ? '' : `| \`scenario.json\`, \`verdicts.ndjson\` | the scenario \`${scenario}\` and what came of it |\n`}| \`pack.json\` | the facts above, for programs |
| \`SHA256SUMS\` | checksums of everything else: \`sha256sum -c SHA256SUMS\` |

The whole is an ordinary ZIP file; \`unzip\` opens it.

${renderCorruptionSection(manifest.checks)}${renderPreparedSection(manifest.decided)}${hasLogs ? renderKafkaSection(example) : ''}${hasFrames ? renderWiresharkSection(frames.brokerPort) : ''}## With Fencepost

\`\`\`
fencepost open FILE.fence
${hasLogs ? 'fencepost inspect logs\nfencepost broker --data COPY-OF-logs\n' : ''}\`\`\`
`;
}

/** Renders the section that lists corruption and its effect on a broker. */
function renderCorruptionSection(checks: SnapshotManifest['checks']): string {
  const lines = checks.flatMap(({ check, params }) => {
    if (check === 'damageNotListed')
      return [`- ${escapeMarkdown(String(params['partition']))}: ${params['count']} more\n`];
    return check === 'damage' ? [`- ${escapeMarkdown(formatCorruptionCheck(params))}\n`] : [];
  });
  if (lines.length === 0) return '';
  return `## Damage

These files are as they were found. A broker that starts on \`logs/\` as they are believes that it was stopped in order, where
\`.kafka_cleanshutdown\` is there; without that file it recovers as after a crash.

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
        `| ${escapeMarkdown(transactionalId)} | ${producerId} | ${epoch} | ${outcome} | ${partitions.join(', ') || 'none'} |`,
    );
  const more = decided.length - rows.length;
  return `## Decided, not yet completed

At the point of this pack ${decided.length} ${decided.length === 1 ? 'transaction was' : 'transactions were'} decided (\`PrepareCommit\` or \`PrepareAbort\` in \`__transaction_state\`) while not every
marker was written. Here such records still count as open. A broker that starts on \`logs/\` completes these transactions as soon as it
has loaded \`__transaction_state\`: it writes the markers, so log files grow, and read_committed consumers then receive the records of
the committed ones and skip those of the aborted ones. (An Apache Kafka that loads them before it knows who leads their partitions takes
those for deleted, and completes the transaction without its markers: then the records stay open. Its log says "likely deleted already";
start it on a fresh copy again.)

| transactional id | producer id | epoch | outcome | partitions without a marker |
|---|---|---|---|---|
${rows.join('\n')}
${more > 0 ? `\n… and ${more} more: see \`decided\` in \`pack.json\`.\n` : ''}
`;
}

/** Escapes user-supplied text for use in Markdown, including table cells. */
function escapeMarkdown(text: string): string {
  return escapeUnprintable(text).replaceAll(/[\\|`<>*_[\]]/g, '\\$&');
}

/** Lists the files of the source directory that were excluded from the snapshot. */
function renderExcludedFiles({ checks }: SnapshotManifest): string {
  const lines = checks
    .filter(({ check }) => check === 'leftOut')
    .map(
      ({ params }) =>
        `- ${escapeMarkdown(String(params['file']))}: ${escapeMarkdown(String(params['reason']))}\n`,
    );
  return lines.length === 0 ? '' : `Not in this pack:\n\n${lines.join('')}\n`;
}

function renderKafkaSection(example: string): string {
  return `## With Apache Kafka's tools

\`\`\`
kafka-dump-log.sh --deep-iteration --print-data-log --files "$(ls logs/${example}/*.log | paste -sd, -)"
kafka-dump-log.sh --transaction-log-decoder --files "$(ls logs/__transaction_state-N/*.log | paste -sd, -)"
kafka-dump-log.sh --offsets-decoder --files "$(ls logs/__consumer_offsets-N/*.log | paste -sd, -)"
\`\`\`

Only partitions of the two internal topics that hold something are here.

## With a real broker

Kafka serves only the topics in its cluster metadata, which this snapshot does not include. Do not point it at \`logs/\`: it would rename
the partition directories to \`…-stray\`. Copy the partitions into a new single-node cluster instead:

1. Format an empty log directory and start Kafka with \`log.retention.ms=-1\`. By default it deletes records older than seven days.
2. Create each topic with \`kafka-topics.sh --create\` and its original partition count (the internal topics are compacted and have 50 by
   default). \`logs/fencepost.json\`, if present, lists each topic's settings and one leader epoch per partition.
3. Stop Kafka. Copy the files of each partition directory in \`logs/\` into Kafka's directory of the same name, replacing everything
   there except \`partition.metadata\`.
4. Copy \`logs/log-start-offset-checkpoint\` into Kafka's log directory, delete \`.kafka_cleanshutdown\` there, and start Kafka.

An open transaction is aborted by the broker when its timeout has passed. Groups whose members do not come back lose them.

`;
}

function renderWiresharkSection(brokerPort: number): string {
  return `## With Wireshark

\`\`\`
tshark -r frames.pcap -d tcp.port==${brokerPort},kafka
\`\`\`

The packets around the frames are made: the lab keeps what was said, not how TCP carried it. A line of \`timeline.ndjson\` whose type
is \`frame.exchanged\` names its packets, API key and correlation id. Frames of other topics than the chosen ones can be among them
when one request spoke of several.

`;
}
