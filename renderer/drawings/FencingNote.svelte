<script lang="ts">
  /** Names the clients involved in a fencing or a timeout. Draws nothing if they were not recorded. */
  import type { FencingView } from '#core/lab-api/views/client-views.ts';
  import { useText } from '../i18n/use-text.svelte.ts';
  import Chip from '../ui/Chip.svelte';
  import { formatFencing } from './fencing-label.ts';

  const { fencing }: { readonly fencing: FencingView | null | undefined } = $props();
  const text = useText();
</script>

{#if fencing}
  <p>
    <Chip
      glyph={fencing.cause === 'timeout' ? 'aborted' : 'fenced'}
      label={formatFencing(text.t, fencing)}
      wraps
    />
  </p>
{/if}
