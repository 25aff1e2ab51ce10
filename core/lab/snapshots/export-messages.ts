import type { Message } from '#core/base/message.ts';
import { segmentFileName } from '#core/format/file-names.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import type { LogPartSelection } from './export-log-part.ts';

/** Creates the error for an export with no parts selected. */
export function createEmptySelectionError(): Error {
  return labError('EMPTY_SELECTION', labMessage('lab.emptySelection'), 'hint.selectPart');
}

/** Returns the error message for a selected topic or transactional ID that does not exist. */
export function describeUnknownSelection({ check, params }: SnapshotCheck): Message {
  return check === 'unknownTopic'
    ? labMessage('lab.noTopic', { topic: String(params['topic']) })
    : labMessage('lab.noTransactionalId', { transactionalId: String(params['transactionalId']) });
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
