/** The text and positions of the replica diagram's marks. */

import type {
  AckView,
  Leadership,
  ReplicaCell,
  ReplicaDiagramView,
  ReplicaView,
  StoredCell,
} from '#core/lab-api/views/replica-views.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { formatErrorLabel } from '../error-labels.ts';
import { RecordLabels } from '../labels/record-labels.ts';
import { labelRecord } from '../record-facts.ts';

/** Opens a record or a Produce request in the inspector. */
export type SelectMark = (mark: ReplicaCell | Pick<AckView, 'frame'>) => void;

/** The glyph of each response status. */
export const ACK_GLYPHS = {
  waiting: 'waiting',
  acknowledged: 'holds',
  deduplicated: 'holds',
  failed: 'rejected',
  noResponse: 'fails',
} as const;

/** Returns the grid line, from 1, of the first column at or above an offset. */
export function findColumn({ columns }: ReplicaDiagramView, offset: number): number {
  return columns.filter((column) => column.offset < offset).length + 1;
}

/** Returns a broker's role for the partition. */
export function findRole(nodeId: number, { leader, replicas }: Leadership): 'leader' | 'follower' | 'none' {
  if (nodeId === leader) return 'leader';
  return replicas.includes(nodeId) ? 'follower' : 'none';
}

/** Returns whether a broker is in the ISR, in the ELR or in neither. */
export function findMembership(nodeId: number, { isr, elr }: Leadership): 'isr' | 'elr' | 'none' {
  if (isr.includes(nodeId)) return 'isr';
  return elr?.includes(nodeId) ? 'elr' : 'none';
}

/**
 * Returns the known offsets to mark in a broker's lane: its log end offset and, in the ISR, the high
 * watermark.
 */
export function listFlags(
  { highWatermark, leadership }: ReplicaDiagramView,
  { nodeId, logEndOffset }: ReplicaView,
): readonly { readonly offset: number; readonly label: string }[] {
  const shownWatermark = leadership.isr.includes(nodeId) ? highWatermark : null;
  const flags =
    shownWatermark === logEndOffset
      ? { 'HW = LEO': logEndOffset }
      : { HW: shownWatermark, LEO: logEndOffset };
  return Object.entries(flags).flatMap(([name, offset]) =>
    offset == null ? [] : { offset, label: `${name} ${offset}` },
  );
}

const NAME_COLUMNS_MAX = 20;

/** Returns a cell's label: its marker type or its first record's name. */
export function formatCell(
  { marker, record, offset, lastOffset }: Pick<ReplicaCell, 'marker' | 'record' | 'offset' | 'lastOffset'>,
  { brokers }: Pick<ReplicaDiagramView, 'brokers'>,
  t: Translate,
  count = lastOffset - offset + 1,
): string {
  if (marker) return marker;
  const labels = new RecordLabels(() =>
    brokers.flatMap(({ cells }) =>
      cells.flatMap((cell) => (cell.record ? { ...cell.record, offset: cell.offset } : [])),
    ),
  );
  const name = record && labelRecord(record) ? labels.format({ ...record, offset }, NAME_COLUMNS_MAX) : '';
  const total = t('sequence.records', { count });
  if (name === '') return total;
  return count === 1 ? name : `${name.replace(/…$/, '')}… (${total})`;
}

/** Describes a stored cell's replication and transaction status. */
export function formatStatus({ replication, status, isLost }: StoredCell, t: Translate): string {
  const parts = [
    t(`replica.replication.${replication}`),
    status !== 'plain' && t(`glyph.${status}`),
    isLost && t('replica.lost'),
  ];
  return parts.filter(Boolean).join(', ');
}

/** Describes the response to a Produce request. */
export function formatAck({ status, nodeId, errorCode }: AckView, t: Translate): string {
  return t('replica.response', { status, nodeId, error: formatErrorLabel(errorCode) });
}
