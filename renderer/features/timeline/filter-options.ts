/** The filters that the timeline offers for the current selection and workspace. */

import { partitionName } from '#core/base/topic-partition.ts';
import type { LabWindow } from '../../app/lab-window.svelte.ts';
import type { TimelineFilter } from './timeline-filter.ts';

const FILTERS_MAX = 5;

function listSelectionFilters(labWindow: LabWindow): readonly TimelineFilter[] {
  const selected = labWindow.selection.current;
  switch (selected?.kind) {
    case 'process':
      return [{ kind: 'process', process: selected.process }];
    case 'transaction':
    case 'epochEntry':
      return [{ kind: 'transactionalId', transactionalId: selected.transactionalId }];
    case 'state':
      return [{ kind: 'transactionalId', transactionalId: selected.state.transactionalId }];
    case 'frame':
      return [{ kind: 'connection', connection: selected.frame.connection }];
    case 'batch':
    case 'rejectedWrite':
      return [{ kind: 'partition', partition: partitionName(selected) }];
    default:
      return [];
  }
}

function listTransactionFilters(labWindow: LabWindow): readonly TimelineFilter[] {
  const { demo, transactions, labStore, source, workspace } = labWindow;
  if (!source.isLive) return [];
  if (workspace !== 'demo') {
    const first = labStore.ownership.value.transactionalIds.find(
      (id) => workspace === null || id.workspace === workspace,
    );
    return first === undefined ? [] : [{ kind: 'transactionalId', transactionalId: first.name }];
  }
  const transactionalId = demo.view?.values.transactionalId ?? '';
  const transaction = transactions.find(transactionalId);
  const filters: TimelineFilter[] = [{ kind: 'transactionalId', transactionalId }];
  if (transaction !== null) filters.push({ kind: 'producerId', producerId: transaction.producerId });
  filters.push({ kind: 'partition', partition: `${demo.view?.values.topic ?? ''}-0` });
  return filters;
}

/** Returns the distinct filter options, starting with the unfiltered one. */
export function listTimelineFilters(labWindow: LabWindow): readonly TimelineFilter[] {
  const candidates: readonly TimelineFilter[] = [
    { kind: 'everything' },
    ...listSelectionFilters(labWindow),
    ...listTransactionFilters(labWindow),
  ];
  const distinct = new Map(candidates.map((filter) => [JSON.stringify(filter), filter]));
  return [...distinct.values()].slice(0, FILTERS_MAX);
}
