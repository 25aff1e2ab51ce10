<script lang="ts">
  /** The state last reported by a producer beside the coordinator's state. A stale epoch is highlighted. */
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { ProcessView } from '#core/lab-api/views.ts';
  import { useText } from '../text/use-text.svelte.ts';
  import { isMistaken, standingWords } from './standing-words.ts';

  interface Props {
    readonly process: ProcessView;
    /** Lets the transaction state wrap below the epoch. */
    readonly isTall: boolean;
  }

  const { process, isTall }: Props = $props();
  const text = useText();
  const isWrong = $derived(isMistaken(process.believes, process.brokerKnows));
</script>

{#snippet half(title: string, standing: ProcessView['believes'], look: { readonly wrong: boolean })}
  <div class={['half', look]}>
    <span class="title">{title}</span>
    <span class="standing">
      {#if standing}
        <b>{text.t('process.epoch', { epoch: standing.epoch })}</b>
        <span>{standingWords(standing, text.t)}</span>
      {:else}
        {text.t('process.nothing')}
      {/if}
    </span>
  </div>
{/snippet}

<div class={['truth', { tall: isTall }]}>
  {@render half(text.t('process.believes', { id: toProcessLabel(process.id) }), process.believes, {
    wrong: isWrong,
  })}
  {@render half(text.t('process.brokerKnows'), process.brokerKnows, { wrong: false })}
</div>

<style>
  .truth {
    display: grid;
    flex: none;
    grid-template-columns: 1fr 1fr;
    border-block: 1px solid var(--line);
    font-size: var(--fs-dense);
  }
  .half {
    display: flex;
    flex-direction: column;
    gap: 1px;
    min-width: 0;
    padding: 5px 10px 6px;
  }
  .half + .half {
    border-left: 1px solid var(--line);
  }
  .title {
    color: var(--text-3);
    font-size: var(--fs-micro);
  }
  .standing {
    display: flex;
    flex-wrap: wrap;
    gap: 0 7px;
    height: 1.4em;
    overflow: hidden;
    color: var(--text-2);
    white-space: nowrap;
  }
  b {
    color: var(--text-1);
    font-weight: var(--fw-strong);
  }
  .wrong {
    background: var(--v-refused-wash);
  }
  .wrong b {
    color: var(--v-refused);
  }
  .tall .half {
    padding-block: 4px 5px;
  }
  .tall .standing {
    height: auto;
  }
  @container (max-width: 350px) {
    .half {
      padding-inline: 8px;
    }
    .standing {
      gap: 0 5px;
    }
    .standing > span {
      overflow: hidden;
      font-size: var(--fs-micro);
      text-overflow: ellipsis;
    }
  }
</style>
