import { segmentFileName } from '#core/format/file-names.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import type { SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import type { LogPartSelection } from './export-log-part.ts';

/** Creates the error for an export with no parts selected. */
export function createEmptySelectionError(): Error {
  return labError(
    'NOTHING_CHOSEN',
    'A pack of nothing is not written: every part is left out.',
    'Switch at least one part on.',
  );
}

/** Formats the error message for a selected topic or transactional ID that does not exist. */
export function formatUnknownSelection({ check, params }: SnapshotCheck): string {
  return check === 'unknownTopic'
    ? `There is no topic ${params['topic']}.`
    : `Nothing is known of transactional id ${params['transactionalId']}.`;
}

/** Returns the default file name for an exported partition, segment or record range. */
export function getExportFileName({ topic, partition, part }: LogPartSelection): string {
  switch (part.kind) {
    case 'partition':
      return `${topic}-${partition}.zip`;
    case 'segment':
      return segmentFileName(part.baseOffset, 'log');
    case 'records':
      return `${topic}-${partition}.${part.format}`;
  }
}
