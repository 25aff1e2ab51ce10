<script lang="ts">
  /** A filter above a list of names. It appears once the list is long, and reports when nothing matches. */
  import FilterIcon from '@lucide/svelte/icons/funnel';
  import type { Snippet } from 'svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import TextField from './TextField.svelte';

  interface Props {
    readonly names: readonly string[];
    /** Renders the list, given the names that contain the filter text, ignoring case. */
    readonly children: Snippet<[ReadonlySet<string>]>;
  }

  const UNFILTERED_NAMES_MAX = 10;

  const { names, children }: Props = $props();
  const { t } = useText();
  let value = $state('');
  const query = $derived(value.trim().toLowerCase());
  const matches = $derived(new Set(names.filter((name) => name.toLowerCase().includes(query))));
</script>

{#if names.length > UNFILTERED_NAMES_MAX || value !== ''}
  <div class="name-filter">
    <TextField
      label={t('ui.findName')}
      placeholder={t('ui.findName')}
      isLabelHidden
      size="header"
      type="search"
      icon={FilterIcon}
      bind:value
    />
    <p role="status">{matches.size === 0 ? t('ui.noMatchingName') : ''}</p>
  </div>
{/if}
{@render children(matches)}

<style>
  .name-filter {
    padding: var(--name-filter-padding, 0 0 8px);
  }
  p:not(:empty) {
    margin-top: 8px;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
</style>
