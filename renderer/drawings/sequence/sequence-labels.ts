import { joinFirst } from '#core/base/join-first.ts';
import { isSamePartition, partitionName } from '#core/base/topic-partition.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { BrokerRole, SequenceItem, SequenceView } from '#core/lab-api/views/sequence-views.ts';
import { formatCount } from '../../i18n/format.ts';
import { formatBytes, formatOffsets, formatSeconds } from '../../i18n/format-units.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { formatErrorLabel, getErrorName } from '../error-labels.ts';
import { formatFencing } from '../fencing-label.ts';
import type { GlyphName } from '../glyphs/glyph-name.ts';
import { getStateGlyph } from '../glyphs/state-style.ts';
import { cacheLabels, type DrawnRecord } from '../labels/record-labels.ts';
import { joinNames } from '../object-names.ts';
import { formatSkip } from '../skip-label.ts';

/** The text of a message, note or lifeline. */
export interface SequenceLabel {
  readonly title: string;
  readonly detail?: string | undefined;
  /** A fault that affected a message, the cause of a note, or the brokers that have a lifeline's role. */
  readonly remark?: string | undefined;
  /** The icon. It also determines the colour, unless `isFailure` is set. */
  readonly glyph?: GlyphName | undefined;
  readonly isFailure?: boolean;
}

type DrawnContents = Pick<SequenceView, 'items' | 'logs'> & {
  /** The length of a record's label on an arrow, if it is not that of the window's diagram. */
  readonly recordCharactersMax?: number;
};

const RECORD_CHARACTERS_MAX = 22;
/** A value is usually long, and a log has room for only a few wide cells. */
const CELL_CHARACTERS_MAX = 14;
const PROCESS_GLYPHS = {
  began: 'plain',
  paused: 'paused',
  resumed: 'running',
  killed: 'dead',
  exited: 'dead',
  restarted: 'running',
  failed: 'fenced',
} as const;

const BROKER_GLYPHS = {
  stopped: 'dead',
  crashed: 'dead',
  started: 'running',
  paused: 'paused',
  resumed: 'running',
} as const;

const join = (...parts: readonly (string | false | null | undefined)[]) => parts.filter(Boolean).join(', ');

const getLabels = cacheLabels(listRecords);

/** Returns the records in a diagram's logs and requests. */
function listRecords({ items, logs }: DrawnContents): DrawnRecord[] {
  const stored = logs.flatMap(({ partition, cells }) =>
    cells.flatMap(({ record, offset, original }) =>
      record ? { ...record, partition, offset, original } : [],
    ),
  );
  const batches = items.flatMap((item) => (item.kind === 'request' && item.details?.batches) || []);
  return [...stored, ...batches.flatMap(({ records }) => records)];
}

/** Returns a record's name, or `key=value` for a tombstone or an ambiguous key. An ellipsis follows if `hasMore` is set. */
export function formatRecord(
  record: DrawnRecord,
  view: DrawnContents,
  hasMore = false,
  isCell = false,
): string {
  const text = getLabels(view).format(
    record,
    isCell && record.key === null ? CELL_CHARACTERS_MAX : (view.recordCharactersMax ?? RECORD_CHARACTERS_MAX),
  );
  return hasMore && !text.endsWith('…') ? `${text}…` : text;
}

/** Returns the first record of a request, with its position if the request was stored. */
function findFirstRecord(
  { frame, batches: [batch] }: NonNullable<SequenceItem<'request'>['details']>,
  { items }: DrawnContents,
): DrawnRecord | undefined {
  const record = batch?.records[0];
  if (batch === undefined || record === undefined) return undefined;
  const stored = items
    .filter((item) => item.kind === 'appended')
    .find((item) => item.frame === frame && isSamePartition(item, batch));
  return { ...record, partition: batch.partition, offset: stored?.baseOffset };
}

/** Formats records by the first one and their count. */
export function formatRecords(
  first: DrawnRecord | null | undefined,
  count: number,
  view: DrawnContents,
  t: Translate,
): string {
  const total = t('sequence.records', { count });
  if (!first) return total;
  return count === 1 ? formatRecord(first, view) : `${formatRecord(first, view, true)} (${total})`;
}

/** Returns the sentences that state which events and clients a diagram leaves out. */
export function listOmissions(
  { isComplete, omittedItems, omittedClients }: SequenceView,
  t: Translate,
): string[] {
  return [
    !isComplete && t('sequence.evicted'),
    omittedItems > 0 && t('sequence.omittedItems', { count: omittedItems }),
    omittedClients > 0 && t('sequence.omittedClients', { count: omittedClients }),
  ].filter((sentence) => sentence !== false);
}

/** Returns the header labels of the lifelines, from left to right. */
export function describeLifelines({ clients, roles }: SequenceView, t: Translate): readonly SequenceLabel[] {
  return [
    ...clients.map(({ clientId, processId, ownName, role, producerId }) => {
      const label = toProcessLabel(processId) ?? clientId;
      const pid = producerId !== null && (producerId < 0 ? t('sequence.noPid') : `PID ${producerId}`);
      const name = t(`sequence.role.${role}`);
      return label === clientId
        ? { title: clientId || name, detail: pid || name }
        : { title: `${name} ${label}`, detail: pid || clientId, remark: ownName };
    }),
    ...roles.map(({ role, subjects, nodeIds }) => ({
      title: t(role === 'leader' && subjects.length === 0 ? 'sequence.broker' : `sequence.role.${role}`),
      remark:
        nodeIds.length > 0
          ? t('sequence.brokers', { count: nodeIds.length, nodeIds: nodeIds.join(', ') })
          : undefined,
      detail:
        role === 'leader'
          ? formatPartitions(subjects, t)
          : subjects.length > 1
            ? t('sequence.ids', { count: subjects.length })
            : join(...subjects),
    })),
  ];
}

/** Returns the text of an item. It names the partition or transactional ID if the lifeline stands for several. */
export function describeItem(
  item: SequenceItem,
  view: SequenceView,
  t: Translate,
  hasErrorCodes = true,
): SequenceLabel {
  const isShared = (lifeline: BrokerRole) =>
    view.roles.some(({ role, subjects }) => role === lifeline && subjects.length > 1);
  const detail = isShared('leader') && 'topic' in item ? partitionName(item) : undefined;
  switch (item.kind) {
    case 'request': {
      const label = describeRequest(item, view, t);
      const target =
        item.nodeId === undefined ? '' : ` → ${t('sequence.brokers', { count: 1, nodeIds: item.nodeId })}`;
      return { ...label, title: label.title + target, remark: describeDelivery(item, t) };
    }
    case 'response': {
      const label = describeResponse(item, t, hasErrorCodes);
      const subject = item.inReplyTo ? `${formatRecord(item.inReplyTo, view)}: ` : '';
      return { ...label, title: subject + label.title, remark: describeDelivery(item, t) };
    }
    case 'verification':
      return {
        title: 'AddPartitionsToTxn',
        detail: join(formatPartitions(item.partitions, t), item.isVerifyOnly && t('sequence.verifyOnly')),
      };
    case 'verified':
      return describeError(item.errorCode, t, hasErrorCodes);
    case 'marker':
      return {
        title: `WriteTxnMarkers: ${item.marker}`,
        detail: t('sequence.marker', { ...item, partition: partitionName(item) }),
      };
    case 'markerRejected':
      return {
        title: t('sequence.markerRejected'),
        detail: join(partitionName(item), formatErrorLabel(item.errorCode, hasErrorCodes)),
        glyph: 'rejected',
      };
    case 'appended': {
      const { baseOffset, lastOffset } = item;
      const params = { count: lastOffset - baseOffset + 1, offsets: formatOffsets(baseOffset, lastOffset) };
      return item.duplicate === 'certain'
        ? { title: t('sequence.appendedAgain', params), detail, glyph: 'duplicate', isFailure: true }
        : { title: t('sequence.appended', params), detail };
    }
    case 'deduplicated':
      return item.hasReusedSequence
        ? {
            title: t('sequence.reused', { sequence: item.baseSequence }),
            detail,
            glyph: 'fails',
            isFailure: true,
          }
        : { title: t('sequence.deduplicated', { sequence: item.baseSequence }), detail, glyph: 'holds' };
    case 'rejected':
      return {
        title: t('sequence.rejected'),
        detail,
        remark: describeFailedCheck(item, t),
        glyph: 'rejected',
      };
    case 'state':
      return describeState(item, isShared('transactionCoordinator'), t);
    case 'offsetCommitted':
      return {
        title: t(item.isPending ? 'sequence.offsetPending' : 'sequence.offsetCommitted', {
          offset: item.offset,
        }),
        detail: partitionName(item),
        glyph: item.isPending ? 'open' : 'committed',
      };
    case 'submitted':
    case 'rowsRead':
      return describeOutside(item, t);
    case 'timeSkipped':
      return { title: formatSkip(item.durationMs, t), glyph: 'waiting' };
    case 'database':
      return {
        title: t(`sequence.database.${item.change}`),
        glyph: item.change === 'up' ? 'plain' : 'fails',
      };
    default:
      return describeNotice(item, view, t);
  }
}

/** Returns the names by which a sentence can refer to an item. */
export function joinItemNames(item: SequenceItem): string {
  switch (item.kind) {
    case 'request':
      return joinNames(item.api, ...(item.details?.batches ?? []).map(({ records }) => records[0]));
    case 'response':
      return joinNames(
        item.inReplyTo,
        item.errorCode ? getErrorName(item.errorCode) : item.offsets.length > 0 && 'ACK',
      );
    case 'verification':
      return 'AddPartitionsToTxn';
    case 'marker':
      return joinNames('WriteTxnMarkers', item.marker);
    default:
      return item.kind === 'state' ? item.change.to : '';
  }
}

function describeOutside(item: SequenceItem<'submitted' | 'rowsRead'>, t: Translate): SequenceLabel {
  const { count } = item;
  const ids = joinFirst(item.ids, Infinity, count);
  const title =
    item.kind === 'submitted'
      ? t(`sequence.submitted.${item.outcome}`, { ids, count })
      : t(item.isRepeated ? 'sequence.rowsReadAgain' : 'sequence.rowsRead', { ids, count });
  // A failed command may still have taken effect.
  const isIndeterminate = item.kind === 'submitted' && item.outcome === 'failed';
  return { title, remark: t('sequence.outside'), glyph: isIndeterminate ? 'inconclusive' : 'plain' };
}

function describeFailedCheck(
  { check, earliestSequence }: SequenceItem<'rejected'>,
  t: Translate,
): string | undefined {
  if (earliestSequence !== undefined) return t('sequence.earliestSequence', { sequence: earliestSequence });
  return check ? t(`rejection.check.${check}`) : undefined;
}

function describeNotice(
  item: SequenceItem<
    | 'process'
    | 'noResponse'
    | 'pipelined'
    | 'sendFailed'
    | 'broker'
    | 'leaderChanged'
    | 'isrChanged'
    | 'gap'
    | 'fold'
  >,
  view: SequenceView,
  t: Translate,
): SequenceLabel {
  switch (item.kind) {
    case 'process':
      return {
        title: t(`sequence.process.${item.change}`),
        detail:
          item.lastProducerIdAndEpoch && t('sequence.lastProducerIdAndEpoch', item.lastProducerIdAndEpoch),
        glyph: PROCESS_GLYPHS[item.change],
        isFailure: item.change === 'killed',
      };
    case 'noResponse':
      return {
        title: t(item.isTimeout ? 'sequence.timedOut' : 'sequence.disconnected', {
          api: item.api,
          seconds: formatSeconds(item.waitedMs),
        }),
        glyph: 'waiting',
      };
    case 'pipelined':
      return {
        title: t('sequence.pipelined', { record: formatRecord(item.record, view) }),
        remark: t('sequence.pipelined.detail'),
        glyph: 'plain',
      };
    case 'sendFailed':
      return { title: t('sequence.sendFailed', item), glyph: 'fails' };
    case 'broker':
      return {
        title: t(`sequence.broker.${item.change}`, { nodeId: item.nodeId ?? 'only' }),
        glyph: BROKER_GLYPHS[item.change],
        isFailure: item.change === 'crashed',
      };
    case 'leaderChanged': {
      const { role, leader, leaderEpoch, missingFromOffset: offset } = item;
      const params = { role, leader, leaderEpoch, partition: partitionName(item) };
      return {
        title: t(leader < 0 ? 'sequence.noLeader' : 'sequence.leaderChanged', params),
        remark: offset === undefined ? undefined : t('sequence.missingRecords', { offset }),
        glyph: leader < 0 || offset !== undefined ? 'fails' : 'running',
      };
    }
    case 'isrChanged': {
      const { isr, previousIsr } = item;
      const hasShrunk = isr.length < previousIsr.length;
      const params = { partition: partitionName(item), count: isr.length, nodeIds: isr.join(', ') };
      return {
        title: t(hasShrunk ? 'sequence.isrShrank' : 'sequence.isrExpanded', params),
        glyph: hasShrunk ? 'waiting' : 'running',
      };
    }
    case 'gap':
      return {
        title: t('requests.gap', { count: item.gap.requestCount, client: item.gap.clientId ?? '–' }),
        glyph: 'inconclusive',
      };
    case 'fold':
      return {
        title: join(...Object.entries(item.counts).map(([api, count]) => `${api} × ${formatCount(count)}`)),
        remark: t('sequence.fold'),
      };
  }
}

function describeRequest(
  { api, to, details, resend }: SequenceItem<'request'>,
  view: SequenceView,
  t: Translate,
): SequenceLabel {
  if (details === null) return { title: api };
  const { producerId, producerEpoch, batches, isCommit } = details;
  const pidEpoch = producerId >= 0 && t('sequence.pidEpoch', { producerId, producerEpoch });
  const transaction = details.transactionalId !== null && `transactional.id ${details.transactionalId}`;
  if (api === 'EndTxn' || api === 'WriteTxnMarkers')
    return {
      title: `${api}: ${isCommit ? 'COMMIT' : 'ABORT'}`,
      detail: join(formatPartitions(details.partitions, t) || pidEpoch),
    };
  if (api !== 'Produce' && to === 'leader')
    return { title: join(api, t('sequence.anyBroker')), detail: join(transaction) };
  if (batches.length === 0)
    return { title: api, detail: join(formatPartitions(details.partitions, t) || pidEpoch) };
  const count = batches.reduce((sum, batch) => sum + batch.recordCount, 0);
  const ranges = batches.slice(0, 3).map((batch) => formatOffsets(batch.baseSequence, batch.lastSequence));
  const range =
    ranges.join(' / ') +
    (batches.length > ranges.length
      ? ` ${t('word.omitted', { count: batches.length - ranges.length, side: 'more' })}`
      : '');
  const sequence = join(pidEpoch, t(pidEpoch ? 'sequence.sequence' : 'sequence.noSequence', { range }));
  return {
    title: `${resend === 'certain' ? t('sequence.retry') : api}: ${formatRecords(findFirstRecord(details, view), count, view, t)}`,
    detail: details.acks === 0 ? t('sequence.noAck') : [sequence, transaction].filter(Boolean).join('\n'),
  };
}

function describeResponse(
  item: SequenceItem<'response'>,
  t: Translate,
  hasErrorCodes: boolean,
): SequenceLabel {
  const { api, errorCode, offsets, assigned, fetchedBytes, coordinatorId } = item;
  if (errorCode)
    return {
      ...describeError(errorCode, t, hasErrorCodes),
      detail: join(item.isInjected && t('sequence.injected')),
    };
  if (offsets.length > 0)
    return { title: t('sequence.ack', { count: offsets.length, offsets: offsets.join(' / ') }) };
  if (assigned) return { title: t('sequence.pidEpoch', assigned) };
  if (coordinatorId !== undefined) return { title: t('sequence.coordinator', { coordinatorId }) };
  if (fetchedBytes) return { title: t('sequence.fetched', { size: formatBytes(fetchedBytes) }) };
  return { title: t(errorCode === null ? 'sequence.response' : 'sequence.noError', { api }) };
}

function describeError(errorCode: number, t: Translate, hasCode: boolean): SequenceLabel {
  return errorCode === 0
    ? { title: t('sequence.noError') }
    : { title: formatErrorLabel(errorCode, hasCode), glyph: 'rejected' };
}

function describeDelivery(item: SequenceItem<'request' | 'response'>, t: Translate): string | undefined {
  const what = item.kind === 'response' && !item.errorCode && item.offsets.length > 0 ? 'ack' : item.kind;
  return item.delivery === 'delivered' ? undefined : t(`sequence.delivery.${item.delivery}`, { what });
}

function describeState(
  { change, fencing }: SequenceItem<'state'>,
  includesTransactionalId: boolean,
  t: Translate,
): SequenceLabel {
  const cause = change.to === 'Ongoing' && change.from !== 'Ongoing' ? 'opened' : change.cause;
  return {
    title: t('sequence.state', {
      state: includesTransactionalId ? `${change.transactionalId}: ${change.to}` : change.to,
      epoch: change.producerEpoch,
    }),
    remark: fencing
      ? formatFencing(t, fencing)
      : t('sequence.stateCause', { cause, seconds: change.timeoutMs / 1000 }),
    detail: t('sequence.stateRecord', { partition: change.logPartition, offset: change.logOffset }),
    glyph: getStateGlyph(change.to),
  };
}

function formatPartitions(names: readonly string[], t: Translate): string {
  return names.length > 1 ? t('sequence.partitions', { count: names.length }) : join(...names);
}
