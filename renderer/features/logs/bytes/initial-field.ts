import type { ByteView } from '#core/inspect/views/byte-views.ts';
import { findRecordField } from '../../../drawings/hex-view/hex-view-layout.ts';

const FIRST_RECORD = 'records[0]';

/** Field name suffixes, most relevant first. */
const PREFERRED_SUFFIXES = ['key.type', 'producerEpoch', 'lastOffset', 'currentTxnFirstOffset'] as const;

/**
 * Returns the index of the field to select initially, or null if none is relevant. If `offset` is a record after the
 * batch's first, this is that record's first field.
 */
export function findInitialField({ fields }: ByteView, offset: number | null): number | null {
  const record = offset === null ? undefined : findRecordField(fields, offset);
  if (record !== undefined && !fields[record]?.name.startsWith(FIRST_RECORD)) return record;
  for (const name of PREFERRED_SUFFIXES) {
    const index = fields.findIndex((field) => field.isDeciding && field.name.endsWith(name));
    if (index >= 0) return index;
  }
  return null;
}
