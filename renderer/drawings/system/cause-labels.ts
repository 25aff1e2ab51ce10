/** The text with which the nodes of a system view explain a result. */
import { segmentFileName } from '#core/format/file-names.ts';
import { formatContent } from '#core/format/record-content.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { Cause, LateEndCause } from '#core/lab-api/views/cause-views.ts';
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import type { SystemNode, SystemView } from '#core/lab-api/views/system-views.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { fitName } from '../labels/labels.ts';
import { labelRecord } from '../record-facts.ts';
import { shortenFileName } from '../segments/segment-labels.ts';

/** One line of a note. A `value` is recorded state, and a `success` or a `failure` is the result that followed from it. */
export type NoteLine = readonly [style: 'caption' | 'value' | 'success' | 'failure', text: string];

const KEY_WIDTH_MAX = 90;

/** Returns the delayed EndTxn that a coordinator awaits or has just handled. */
export function findLateEnd({ causes }: SystemView, node: SystemNode): LateEndCause | undefined {
  return causes?.filter((cause) => cause.kind === 'lateEnd').find((cause) => cause.node === node);
}

/** Names a transaction after its first key, or else by its order. */
export function formatTransaction(key: string | null, order: 'earlier' | 'later', t: Translate): string {
  return key ? t('cause.transaction', { key: formatKey(key) }) : t(`cause.transaction.${order}`);
}

/** Returns the note of a node. @param lane The node's log, if it is a partition. */
export function describeCauses(
  view: SystemView,
  node: SystemNode,
  t: Translate,
  lane?: LaneView,
): NoteLine[] {
  const lines = (view.causes ?? [])
    // Step by step has its own producer state and comparison.
    .filter(({ kind }) => !(view.protocol?.producerStates.length && kind === 'producerState'))
    .flatMap((cause) => (cause.node === node ? describeCause(cause, t) : []));
  const entry = lane?.indexEntry;
  if (entry === undefined) return lines;
  const file = shortenFileName(segmentFileName(entry.segment, 'txnindex'));
  return [
    ...lines,
    ['value', t('cause.indexEntry', { ...entry, file })],
    ['caption', t('cause.index', entry)],
  ];
}

function formatKey(key: string): string {
  return fitName(formatContent(key), KEY_WIDTH_MAX, { size: 13 });
}

function describeCause(cause: Cause, t: Translate): NoteLine[] {
  switch (cause.kind) {
    case 'lostAck':
      return [
        ['value', t('cause.producerId', { producerId: String(cause.producerId) })],
        ['caption', t(cause.isResent ? 'cause.resent' : 'cause.noAck')],
      ];
    case 'unnoticedLoss':
      return [
        ['value', t('cause.noAcks')],
        ['failure', t('cause.notResent')],
      ];
    case 'producerState': {
      const { producerId, lastSequence, repeated } = cause;
      const state: NoteLine = ['value', t('cause.state', { producerId, lastSequence })];
      return repeated === null ? [state] : [state, ['success', t('cause.recognised', { repeated })]];
    }
    case 'noProducerState': {
      const state: NoteLine = ['value', t('cause.noState')];
      return cause.isDuplicated ? [state, ['failure', t('cause.unrecognised')]] : [state];
    }
    case 'sequenceReused': {
      const { processId, record, count } = cause;
      const writer = processId === null ? '?' : toProcessLabel(processId);
      const name = fitName(labelRecord(record ?? null), KEY_WIDTH_MAX, { size: 13 }) || 'none';
      return [['failure', t('cause.sequenceReused', { writer, name, count, others: count - 1 })]];
    }
    case 'tombstone':
      return [['caption', t('cause.tombstone', { key: formatKey(cause.key) })]];
    case 'compacted':
      return [['value', t('cause.compacted', { count: cause.count })]];
    case 'lateEnd':
      return describeLateEnd(cause, t);
  }
}

function describeLateEnd({ intendedKey, latestKey, ...cause }: LateEndCause, t: Translate): NoteLine[] {
  const { outcome } = cause;
  const protocol: NoteLine = ['value', t('cause.protocol', cause)];
  if (outcome === 'waiting') return [protocol];
  const intended = formatTransaction(intendedKey, 'earlier', t);
  const latest = formatTransaction(latestKey === intendedKey ? null : latestKey, 'later', t);
  return [
    protocol,
    ['caption', t('cause.lateCompared', cause)],
    [
      outcome === 'applied' ? 'failure' : 'success',
      t(`cause.late.${outcome}`, { ...cause, intended, latest }),
    ],
  ];
}
