<script lang="ts">
  import type { TransactionView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { getStateStyle } from '../../drawings/glyphs/state-style.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { keyBy } from '../../ui/key-by.ts';
  import Panel from '../../ui/Panel.svelte';
  /** A diagram of the coordinator's state machine, with each transactional ID in its current state. */
  import ImageMenu from '../images/ImageMenu.svelte';
  import { layoutStateMap } from './state-map-layout.ts';
  import { formatOpenSeconds, isOpen } from './transaction-note.ts';

  interface Props {
    readonly list: readonly TransactionView[];
  }

  const { list }: Props = $props();
  const labWindow = useLabWindow();
  const { selection, source } = labWindow;
  const text = useText();
  const IDS_SHOWN_MAX = 4;
  let width = $state(900);
  const layout = $derived(layoutStateMap(list, width, IDS_SHOWN_MAX));

  const getColour = (state: string, count: number) =>
    count > 0 ? `var(--${getStateStyle(state).colour})` : 'var(--text-3)';

  function isSelected(transaction: TransactionView): boolean {
    const selected = selection.current;
    return selected?.kind === 'transaction' && selected.transactionalId === transaction.transactionalId;
  }
</script>

<Panel title={text.t('transactions.map')} subtitle={text.t('transactions.mapSub')} isPadded>
  {#snippet tools()}
    <ImageMenu name="transaction-states" />
  {/snippet}
  <div class="map" bind:clientWidth={width} style:height="{layout.height}px">
    <svg viewBox="0 0 {width} {layout.height}" {width} height={layout.height} aria-hidden="true">
      {#each [...layout.arrows, ...layout.arrowheads] as d, i (i)}
        <path {d} class="arrow" />
      {/each}
    </svg>
    {#each layout.boxes as box (box.state)}
      <section
        class={['box', getStateStyle(box.state).shape, { empty: box.ids.length === 0 }]}
        aria-label="{box.state}, {box.ids.length}"
        style:left="{box.x}px"
        style:top="{box.y}px"
        style:width="{box.width}px"
        style:height="{box.height}px"
        style:--state={`var(--${getStateStyle(box.state).colour})`}
      >
        <h3 style:color={getColour(box.state, box.ids.length)}>
          <span>{box.state}</span><span class="count mono">{box.ids.length}</span>
        </h3>
        {#each keyBy(
          box.ids.slice(0, IDS_SHOWN_MAX),
          (transaction) => transaction.transactionalId,
        ) as [key, transaction] (key)}
          <div class="row">
            <button
              type="button"
              class={['mono truncate', { selected: isSelected(transaction) }]}
              onclick={() =>
                selection.select({ kind: 'transaction', transactionalId: transaction.transactionalId })}
              title={transaction.transactionalId}
              ondblclick={() => void labWindow.openTransaction(transaction.transactionalId)}
            >
              {transaction.transactionalId}
            </button>
            <span class="epoch mono">e{transaction.producerEpoch}</span>
            {#if isOpen(transaction)}
              <span class="age mono">
                {text.t('transactions.seconds', {
                  age: formatOpenSeconds(transaction, source.nowMs),
                })}
              </span>
            {/if}
          </div>
        {/each}
        {#if box.ids.length > IDS_SHOWN_MAX}
          <span class="more"
            >{text.t('transactions.moreIds', { count: box.ids.length - IDS_SHOWN_MAX })}</span
          >
        {/if}
      </section>
    {/each}
  </div>
</Panel>

<style>
  .map {
    position: relative;
  }
  svg {
    position: absolute;
    inset: 0;
  }
  .arrow {
    fill: none;
    stroke: var(--line-strong);
    stroke-width: 1.5;
  }
  .box {
    position: absolute;
    padding: 6px 9px;
    overflow: hidden;
    border: 1.2px solid var(--state);
    border-radius: 6px;
    background: var(--bg-well);
  }
  .box.empty {
    border-color: color-mix(in srgb, var(--state) 40%, transparent);
  }
  .dashed {
    border-style: dashed;
  }
  .filled,
  .slashed {
    border-width: 2px;
  }
  h3 {
    display: flex;
    justify-content: space-between;
    margin-bottom: 4px;
    font-size: 0.78125rem;
    font-weight: var(--fw-strong);
    line-height: 20px;
  }
  .count {
    color: var(--text-3);
    font-weight: var(--fw-normal);
  }
  .row {
    display: flex;
    align-items: center;
    gap: 6px;
    height: 26px;
  }
  button {
    height: 24px;
    padding: 0 6px;
    border: 1px solid var(--line-strong);
    border-radius: 4px;
    background: var(--bg-3);
    font-size: 0.6875rem;
  }
  button:hover {
    border-color: var(--line-control);
  }
  button.selected {
    border: 2px solid var(--accent);
  }
  .epoch,
  .age,
  .more {
    color: var(--text-3);
    font-size: 0.65625rem;
  }
  .age {
    margin-left: auto;
    color: var(--status-open);
    white-space: nowrap;
  }
</style>
