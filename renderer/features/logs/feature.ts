import Binary from '@lucide/svelte/icons/binary';
import FolderOpen from '@lucide/svelte/icons/folder-open';
import Logs from '@lucide/svelte/icons/logs';
import { partitionName } from '#core/base/topic-partition.ts';
import { type FeatureFactory, withProps } from '../../app/feature.ts';
import BatchDetails from './inspector/BatchDetails.svelte';
import LogsScreen from './LogsScreen.svelte';
import DropTarget from './opened/DropTarget.svelte';
import OpenDialog from './opened/OpenDialog.svelte';

/** Registers the Logs area and the opening of log files. */
export const createLogsFeature: FeatureFactory = (labWindow, { t }) => {
  const { logs, opened, opener, selection, session, labStore } = labWindow;

  /** Returns entries for `orders-0:17`, or for the last offset with `orders-0`. */
  function searchOffsets(query: string) {
    const [, name = '', digits] = /^([^:]*)(?::(\d*))?$/.exec(query) ?? [];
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
  function openLane(): void {
    const lane = selection.current?.kind === 'batch' ? selection.current : labStore.lanes.value[0];
    if (lane !== undefined) void labWindow.openTable(lane);
  }

  return {
    area: { id: 'logs', icon: Logs, screen: { component: LogsScreen } },
    overlays: [DropTarget, OpenDialog],
    views: [
      { view: logs.partitions, invalidatedBy: ['log', 'topic'] },
      { view: opened.groups, invalidatedBy: ['opened'] },
    ],
    onEvents: (batch) => opened.handleEvents(batch),
    async onLoaded(isFirstLoad) {
      const startupSource = session.lab?.given;
      if (isFirstLoad && startupSource) {
        await labWindow.attempt(() => opener.showStartupSource(startupSource));
        labWindow.restoreView();
      }
      opener.start();
    },
    inspector: { batch: (selected) => withProps(BatchDetails, { selected }) },
    commands: () => [
      { title: t('open.action'), hint: t('area.logs'), icon: FolderOpen, run: () => opener.showDialog() },
    ],
    paletteGroups: () => [{ title: t('palette.goTo'), prefix: '@', search: searchOffsets }],
    shortcuts: [
      {
        description: 'keys.bytes',
        keys: { B: () => labWindow.openSelection() },
        // B is also an option of a lesson's question.
        when: () => !labWindow.isQuestionShown,
      },
      { description: 'keys.lane', keys: { L: openLane } },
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
