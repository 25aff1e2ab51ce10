import User from '@lucide/svelte/icons/user';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { type FeatureFactory, withProps } from '../../app/feature.ts';
import { findMatches } from '../../app/palette/palette-search.ts';
import { describeStatus } from '../../drawings/system/client-labels.ts';
import RecordedProcess from '../timeline/inspector/RecordedProcess.svelte';
import ProcessDetails from './inspector/ProcessDetails.svelte';
import RejectedWritePanel from './inspector/RejectedWritePanel.svelte';
import EnableWritesDialog from './remote/EnableWritesDialog.svelte';

/** K must be pressed twice within this time to kill a process. */
const DOUBLE_PRESS_MS = 1000;

/** Registers the producer processes and partition lanes of the demo and the sandbox. */
export const createProcessesFeature: FeatureFactory = (labWindow, { t }) => {
  const { labStore, selection, source, cursor } = labWindow;
  let killPressedAtMs = 0;

  function findSelected(): string | undefined {
    if (selection.current?.kind === 'process') return selection.current.processId;
    if (labWindow.area !== 'sandbox') return undefined;
    return labStore.sandboxProcesses.find(({ id }) => id === labStore.selectedProcessId)?.id;
  }

  function runOnSelected(action: 'pause' | 'resume' | 'kill'): void {
    const processId = findSelected();
    if (processId !== undefined) void labWindow.runProcessAction(processId, action);
  }

  function killOnDoublePress(): void {
    const nowMs = performance.now();
    if (nowMs - killPressedAtMs < DOUBLE_PRESS_MS) runOnSelected('kill');
    killPressedAtMs = nowMs;
  }

  const listProducers = () =>
    labStore.processes.value.map((process) => ({
      id: process.id,
      title: `${toProcessLabel(process.id)}  ${process.name}`,
      hint: `${t(`workspace.${process.workspace}`)}, ${describeStatus(process, t).label}`,
      icon: User,
      run: () => selection.select({ kind: 'process', processId: process.id }),
    }));

  return {
    overlays: [EnableWritesDialog],
    views: [
      { view: labStore.sandboxTopics, invalidatedBy: ['topic', 'partition', 'demo', 'scenario', 'process'] },
      {
        view: labStore.processes,
        followsSource: true,
        invalidatedBy: ['topic', 'group', 'log', 'txn', 'process', 'producer'],
      },
      {
        view: labStore.system,
        invalidatedBy: [
          'process',
          'producer',
          'client',
          'frame',
          'fault',
          'recording',
          'topic',
          'partition',
          'txn',
          'group',
        ],
      },
      { view: labStore.lanes, invalidatedBy: ['process', 'group', 'produce', 'log', 'topic'] },
      { view: labStore.rejectedWithoutLane, invalidatedBy: ['produce', 'topic'] },
    ],
    inspector: {
      process: ({ processId }) =>
        withProps(source.openedId === undefined ? ProcessDetails : RecordedProcess, { id: processId }),
      rejectedWrite: (selected) => withProps(RejectedWritePanel, { selected }),
    },
    paletteGroups: () => [
      {
        title: t('palette.producers'),
        search: (query) => (source.isLive ? findMatches(query, listProducers()) : []),
      },
    ],
    shortcuts: [
      {
        description: 'keys.process',
        keys: { F: () => runOnSelected('pause'), T: () => runOnSelected('resume'), K: killOnDoublePress },
        labels: ['F', 'T', 'K K'],
        when: () =>
          ['demo', 'sandbox'].includes(labWindow.area) &&
          source.isLive &&
          !cursor.isPast &&
          findSelected() !== undefined,
      },
    ],
  };
};
