import { verbatim } from '#core/base/message.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { parseSegmentFileName } from '#core/format/file-names.ts';
import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import type { COPY_CODES } from '#core/lab-api/views/diagnosis-views.ts';
import { formatDumpCommand } from '../kafka-commands.ts';
import { addOmitted, type Rule } from './rule.ts';

/** Reports corrupt segments as errors, and corrupt indexes, producer snapshots and checkpoints as warnings. */
export const findCorruptFiles: Rule = ({ corruptFiles }) =>
  corruptFiles.map(({ location, file, path, kind, position, expected, found, otherCount }) => ({
    severity: kind === 'side-file' ? 'warning' : 'error',
    // Kafka rebuilds most of these files, and clients then notice nothing.
    isAmbiguous: kind === 'side-file',
    ...location,
    observation: addOmitted(
      expected
        ? diagnosisMessage('diagnosis.corrupt.at', { file, position, expected, found })
        : diagnosisMessage('diagnosis.corrupt', { file, found }),
      otherCount,
    ),
    advice: diagnosisMessage(kind === 'side-file' ? 'diagnosis.corrupt.auxiliary' : 'diagnosis.corrupt.log'),
    evidence: location ? [{ label: verbatim(file), ...location, offset: null }] : [],
    command: parseSegmentFileName(file) ? formatDumpCommand(path) : null,
  }));

/** Reports the missing files that Kafka rebuilds as one note for the whole directory. */
export const findMissingIndexes: Rule = ({ unindexedPartitions }) =>
  unindexedPartitions.slice(0, 1).map((first) => ({
    severity: 'info',
    observation: diagnosisMessage('diagnosis.missingIndexes', {
      count: unindexedPartitions.length,
      partition: partitionName(first),
    }),
    advice: diagnosisMessage('diagnosis.missingIndexes.advice'),
    evidence: [],
    command: null,
  }));

const COPY_CHECKS = {
  'topic-id-conflict': { noteKey: 'path.topicIdConflict', severity: 'warning' },
  'duplicate-node-id': { noteKey: 'path.duplicateNodeId', severity: 'info' },
  'cluster-assumed': { noteKey: 'path.clusterAssumed', severity: 'info' },
  'skipped-folders': { noteKey: 'path.skippedFolders', severity: 'info' },
} as const;

/** Returns the rule that reports one kind of note on the opened log directories. */
export function createCopyRule(code: (typeof COPY_CODES)[number]): Rule {
  const { noteKey, severity } = COPY_CHECKS[code];
  const advice = diagnosisMessage(`diagnosis.advice.${code}`);
  return ({ copyNotes }) =>
    copyNotes
      .filter(({ key }) => key === noteKey)
      .map((observation) => ({ severity, observation, advice, evidence: [], command: null }));
}
