<script lang="ts">
  /** What if, for a saved run or an opened log snapshot. */
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import WhatIfTab from './WhatIfTab.svelte';

  const { t } = useText();
</script>

<h1 class="sr-only">{t('area.whatIf')}</h1>
<div class="fill-column"><WhatIfTab /></div>

<style>
  div {
    overflow: auto;
    border: 1px solid var(--line);
    border-radius: var(--r-3);
    background: var(--bg-2);
  }
</style>
