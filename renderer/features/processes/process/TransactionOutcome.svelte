<script lang="ts">
  /** The outcome of a producer's own latest transaction, if one is known. */
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';

  const { process }: { readonly process: ProcessView } = $props();
  const { t } = useText();
  const marker = $derived(process.coordinatorState?.lastMarker);
</script>

{#if process.openTransaction !== null}
  <Chip glyph="open" label={t('process.transactionOpen')} isFlat wraps />
{:else if marker}
  {const glyph = $derived(marker.type === 'COMMIT' ? 'committed' : 'aborted')}
  <Chip {glyph} label={t(`process.outcome.${glyph}`)} isFlat wraps />
{/if}
