<script lang="ts">
  /** The producers of a whole run, each with its ID or its guarantee, and the end of its latest transaction. */
  import type { ResultProducer } from '#core/lab-api/experiment/result-figure.ts';
  import { abbreviateNamePrefix } from '#core/lab-api/name-prefix.ts';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import { GLYPH_COLOURS } from '../../../drawings/glyphs/glyph-name.ts';
  import Label from '../../../drawings/labels/Label.svelte';
  import { Labels } from '../../../drawings/labels/labels.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Omitted from '../../../ui/Omitted.svelte';

  interface Props {
    readonly producers: readonly ResultProducer[];
    readonly omittedCount: number;
  }

  const { producers, omittedCount }: Props = $props();
  const { t } = useText();
  const ids = $derived(
    new Labels(
      producers.map((each) => abbreviateNamePrefix(each.transactionalId ?? '')),
      'name',
    ),
  );
</script>

<ul class="producers">
  {#if omittedCount > 0}
    <li><Omitted count={omittedCount} unit="producers" /></li>
  {/if}
  {#each producers as { id, transactionalId, epoch, writes, isKilled, outcome }}
    {const glyph = $derived(outcome === 'writeRejected' ? 'fenced' : (outcome ?? 'plain'))}
    <li
      class={['box', glyph, { killed: isKilled }]}
      data-names={toProcessLabel(id)}
      data-colour={GLYPH_COLOURS[glyph]}
    >
      <p class="spread">
        <b>{t('figure.producerName', { id: toProcessLabel(id) })}</b>
        {#if transactionalId !== null}
          <b>{t('process.epoch', { epoch: epoch ?? t('process.noValue') })}</b>
        {:else if writes}
          <b>acks={writes.acks < 0 ? 'all' : writes.acks}</b>
        {/if}
      </p>
      {#if transactionalId !== null}
        <p class="id" title="transactional.id: {transactionalId}">
          ID <Label text={abbreviateNamePrefix(transactionalId)} shorten={ids.fit} />
        </p>
      {:else if writes}
        <p>{t(writes.isIdempotent ? 'figure.delivery.idempotent' : 'figure.delivery.notIdempotent')}</p>
      {/if}
      {#if outcome}
        {const label = $derived(t(`figure.delivery.${outcome}`))}
        <b class="mark" style:color="var(--{GLYPH_COLOURS[glyph]})">
          <Glyph name={isKilled ? 'dead' : glyph} size={10} />
          {isKilled ? t('figure.delivery.killed', { outcome: label }) : label}
        </b>
      {/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 4px;
  }
  .box {
    padding: 2px 4px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-2);
  }
  .fenced {
    border-color: var(--status-rejected);
    background: var(--process-fenced-tint);
  }
  .killed {
    border-style: dashed;
    background: var(--bg-1);
  }
  .spread,
  .mark,
  .id {
    display: flex;
    align-items: center;
    gap: 0 4px;
  }
  .spread {
    flex-wrap: wrap;
    justify-content: space-between;
    font-size: 1.15em;
  }
  .id {
    white-space: nowrap;
  }
</style>
