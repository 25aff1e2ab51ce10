<script lang="ts">
  /** The state of each producer, above the lanes that it writes to. A log alone does not show a crash. */
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';

  const { producers }: { readonly producers: readonly Pick<ProcessView, 'id' | 'state'>[] } = $props();
  const { t } = useText();
</script>

<ul>
  {#each producers as { id, state } (id)}
    <li>
      <b>{t('figure.producerName', { id: toProcessLabel(id) })}</b>
      <Chip glyph={state === 'dead' ? 'fails' : state} label={t(`glyph.${state}`)} />
    </li>
  {/each}
</ul>

<style>
  ul,
  li {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  ul {
    flex: none;
    gap: 20px;
    height: 24px;
  }
</style>
