<script lang="ts">
  import type { DemoRole, DemoView } from '#core/lab-api/views/demo-views.ts';
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { getSelectionKey } from '../../app/selection/selection-store.svelte.ts';
  import EpochHistory from '../../drawings/epoch-history/EpochHistory.svelte';
  import LegendList from '../../drawings/glyphs/LegendList.svelte';
  import type { IncomingBatch } from '../../drawings/lane/lane-scene.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { createMonoRow } from '../../ui/key-value-row.ts';
  import Panel from '../../ui/Panel.svelte';
  /** The demo's two producers, their epoch history and the topic's partitions. */
  import ImageMenu from '../images/ImageMenu.svelte';
  import Lanes from '../lab/Lanes.svelte';
  import ProcessCard from '../lab/process/ProcessCard.svelte';
  import { createPlaceholder } from './placeholder-process.ts';

  interface Props {
    readonly view: DemoView;
  }

  const { view }: Props = $props();
  const { demo, labStore, session, ticker, selection, transactions } = useLabWindow();
  const text = useText();
  /** Width in cells of a complete run: eleven offsets and the rejected write. */
  const COMPLETE_RUN_CELLS = 13.62;
  const COMPLETE_RUN_OFFSETS = 11;
  /** Layouts that fit both partitions, largest first. `minHeight` is the CSS pixels available below the narration. */
  const LAYOUTS = [
    { minHeight: 685, laneSize: 'large', lineCount: 5, epochHistoryHeight: 160 },
    { minHeight: 625, laneSize: 'normal', lineCount: 5, epochHistoryHeight: 150 },
    { minHeight: 510, laneSize: 'compact', lineCount: 4, epochHistoryHeight: 140 },
    { minHeight: 489, laneSize: 'compact', lineCount: 3, epochHistoryHeight: 130 },
    { minHeight: 473, laneSize: 'compact', lineCount: 2, epochHistoryHeight: 120 },
  ] as const;
  const SMALLEST_LAYOUT = { laneSize: 'compact', lineCount: 1, epochHistoryHeight: 110 } as const;
  const EPOCH_COUNT_BY_TRANSACTION_VERSION = { 0: 3, 1: 3, 2: 5 } as const;

  const { lanes, transaction } = $derived(demo.scene);
  const { topic, transactionalId } = $derived(view.values);
  const version = $derived(session.lab?.transactionVersion ?? 2);
  const settings = $derived([
    createMonoRow('transactional.id', transactionalId),
    createMonoRow(text.t('demo.protocol'), `transaction.version ${version}`),
  ]);
  const extraCells = $derived(Math.max(0, (lanes[0]?.logEndOffset ?? 0) - COMPLETE_RUN_OFFSETS));
  let height = $state(0);
  const { laneSize, lineCount, epochHistoryHeight } = $derived(
    LAYOUTS.find(({ minHeight }) => height >= minHeight) ?? SMALLEST_LAYOUT,
  );
  const isCompact = $derived(laneSize === 'compact');
  /** The batch that the zombie is about to send. */
  const incoming = $derived.by((): IncomingBatch | null => {
    const { producer, epoch } = view.values;
    if (view.pendingKeys.length === 0 || epoch === undefined) return null;
    return { writer: producer, epoch, keys: view.pendingKeys };
  });
  const cards = $derived([findCard('A'), findCard('B')]);

  function findCard(role: DemoRole): ProcessView {
    return labStore.findProcess(view.processes[role] ?? '') ?? createPlaceholder(role, view.values);
  }

  function isEpochSelected(producerId: number, epoch: number): boolean {
    const entry = { kind: 'epochEntry', transactionalId, producerId, epoch } as const;
    return selection.current !== null && getSelectionKey(selection.current) === getSelectionKey(entry);
  }
</script>

<div class="scene" bind:clientHeight={height}>
  <div class="cards">
    {#each cards as process, i (i)}
      <ProcessCard
        {process}
        nowMs={ticker.nowMs}
        {lineCount}
        {isCompact}
        note={text.t(i === 0 ? 'demo.placeholderA' : 'demo.placeholderB')}
        settingRows={settings}
      />
    {/each}
    <Panel
      title={text.t('demo.epochHistory')}
      subtitle={transaction ? text.t('timeline.pid', { producerId: transaction.producerId }) : ''}
      known={transactions.list.known}
    >
      {#snippet tools()}
        <ImageMenu name="epochs" />
      {/snippet}
      <div class="epoch-history">
        <EpochHistory
          entries={transaction?.epochHistory ?? []}
          minEntries={EPOCH_COUNT_BY_TRANSACTION_VERSION[version]}
          height={epochHistoryHeight}
          isSelected={(entry) => isEpochSelected(entry.producerId, entry.epoch)}
          onOpen={(entry) =>
            selection.select({
              kind: 'epochEntry',
              transactionalId,
              producerId: entry.producerId,
              epoch: entry.epoch,
            })}
        />
      </div>
    </Panel>
  </div>
  <Panel
    title={topic}
    subtitle={lanes[0] &&
      text.t('demo.leaderEpoch', {
        epoch: [...new Set(lanes.map(({ leaderEpoch }) => leaderEpoch))].join(', '),
      })}
    known={labStore.lanes.known}
    isFilled
  >
    {#snippet tools()}
      <LegendList {lanes} />
      <ImageMenu name="partitions" />
    {/snippet}
    <Lanes {lanes} size={laneSize} cellCount={COMPLETE_RUN_CELLS + extraCells} {incoming} />
  </Panel>
</div>

<style>
  .scene {
    display: flex;
    flex: 1 1 0;
    flex-direction: column;
    gap: var(--gutter);
    min-width: 0;
    min-height: 0;
  }
  .cards {
    display: grid;
    flex: none;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) clamp(238px, 25%, 264px);
    gap: var(--gutter);
  }
  .epoch-history {
    display: flex;
    flex: 1;
    align-items: flex-end;
    padding: 6px 12px;
  }
</style>
