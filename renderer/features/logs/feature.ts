import Binary from '@lucide/svelte/icons/binary';
import Logs from '@lucide/svelte/icons/logs';
import TextSearch from '@lucide/svelte/icons/text-search';
import { isSamePartition, partitionName } from '#core/base/topic-partition.ts';
import { type LabEventBatch, listCleanedLogs, listDeletedTopics } from '../../app/connection/event-batch.ts';
import { loadViews } from '../../app/connection/live-view.svelte.ts';
import { type FeatureFactory, withProps } from '../../app/feature.ts';
import type { LabWindow } from '../../app/lab-window.svelte.ts';
import BatchDetails from './inspector/BatchDetails.svelte';
import LogsScreen from './LogsScreen.svelte';
import { SearchStore, setSearch } from './search/search-store.svelte.ts';

/** Registers the Logs area. */
export const createLogsFeature: FeatureFactory = (labWindow, { t }) => {
  const { logs, offsetSummary, inspected, source, selection, labStore } = labWindow;
  const search = setSearch(new SearchStore(labWindow));

  function offerTextSearch(query: string) {
    const run = () => {
      labWindow.goTo('logs');
      return search.run(query);
    };
    return query === '' ? [] : [{ title: t('search.for', { text: query }), icon: TextSearch, run }];
  }

  /** Returns entries for `orders-0:17`, or for the last offset with `orders-0`. */
  function searchOffsets(query: string) {
    const [, name = '', digits] = /^([^:]*)(?::(\d*))?$/.exec(query.toLowerCase()) ?? [];
    return logs.partitions.value.flatMap((view) => {
      const partition = partitionName(view);
      if (!partition.toLowerCase().startsWith(name) || view.logEndOffset <= 0) return [];
      const offset = digits ? Number(digits) : view.logEndOffset - 1;
      return {
        id: partition,
        title: t('palette.offsetOf', { partition, offset }),
        hint: t('area.logs'),
        icon: Binary,
        run: () => labWindow.openOffset(view, offset),
      };
    });
  }

  /** Opens the record table of the selected lane, or of the first lane. */
  async function openLane(): Promise<void> {
    if (selection.current?.kind !== 'batch') await loadViews(labStore.lanes);
    const lane = selection.current?.kind === 'batch' ? selection.current : labStore.lanes.value[0];
    if (lane !== undefined) await labWindow.openTable(lane);
  }

  function forgetTopic(topic: string): void {
    selection.removeWhere((selected) => 'topic' in selected && selected.topic === topic);
    inspected.forgetTopic(topic);
    if (labWindow.area === 'logs') void logs.forgetTopic(topic);
    else if (logs.open?.topic === topic) logs.clear();
  }

  return {
    area: { id: 'logs', icon: Logs, screen: { component: LogsScreen } },
    views: [{ view: logs.partitions, followsSource: true, invalidatedBy: ['log', 'topic'] }],
    onSourceChanged() {
      for (const store of [logs, offsetSummary, inspected, search]) store.clear();
    },
    cursorFollowers: () => [logs],
    onMoved() {
      for (const store of [offsetSummary, inspected, search]) store.clear();
    },
    onEvents(batch) {
      if (!source.isLive || labWindow.cursor.isPast) return;
      listDeletedTopics(batch).forEach(forgetTopic);
      deselectIfCleaned(labWindow, batch);
    },
    inspector: { batch: (selected) => withProps(BatchDetails, { selected }) },
    paletteGroups: () => [
      { title: t('palette.goTo'), prefix: '@', search: searchOffsets },
      { title: t('search.title'), isFallback: true, search: offerTextSearch },
    ],
    shortcuts: [
      {
        description: 'keys.bytes',
        keys: { B: () => labWindow.openSelection() },
        when: () => labWindow.isHexKeyFree,
      },
      { description: 'keys.lane', keys: { L: openLane }, when: () => source.isLive },
      {
        description: 'keys.order',
        keys: { O: () => logs.toggleOrder() },
        when: () => labWindow.area === 'logs',
      },
      { description: 'keys.hexView', labels: ['Enter', 'Esc'] },
      { description: 'keys.hexViewRecords', labels: ['←', '→'] },
      { description: 'keys.hexViewFields', labels: ['Tab', 'G'] },
      { description: 'keys.hexViewCopy', labels: ['C', 'H', 'J', 'T'] },
    ],
  };
};

/** The inspector keeps its own copy of the selected batch, which would outlive the batch. */
function deselectIfCleaned(labWindow: LabWindow, batch: LabEventBatch): void {
  const { selection, logs } = labWindow;
  const selected = selection.current;
  if (selected?.kind !== 'batch') return;
  const { baseOffset } = selected;
  if (!listCleanedLogs(batch).some((log) => isSamePartition(log, selected) && baseOffset < log.endOffset))
    return;
  void labWindow.attempt(async () => {
    const [found] = await logs.readBatches(selected, {
      fromOffset: baseOffset,
      direction: 'up',
      recordsMax: 1,
    });
    if (found?.baseOffset !== baseOffset) selection.removeWhere((each) => each === selected);
  });
}
