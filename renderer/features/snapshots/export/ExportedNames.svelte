<script lang="ts">
  /** The topics, transactional IDs, groups and client IDs that an export will contain. */
  import type { ExportedNamesView } from '#core/lab-api/views/snapshot-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import { createMonoRow, type KeyValueRow } from '../../../ui/key-value-row.ts';
  import { formatNames } from '../format-run.ts';

  const COLLAPSED_NAMES_MAX = 5;

  const { snapshots } = useLabWindow();
  const { t } = useText();
  const lists = $derived(snapshots.names.value);
  let isExpanded = $state(false);

  function toRow({ kind, names, count }: ExportedNamesView[number]): KeyValueRow {
    const label = t(`export.names.${kind}`);
    if (count === 0) return { label, value: t('word.none') };
    const shown = isExpanded ? names : names.slice(0, COLLAPSED_NAMES_MAX);
    return createMonoRow(label, formatNames({ names: shown, more: count - shown.length }, t));
  }
</script>

<KnownContent known={snapshots.names.known}>
  {#if lists === null}
    <p class="faint">{t('export.names.unavailable')}</p>
  {:else}
    <KeyValueList rows={lists.map(toRow)} />
    {#if lists.some(({ count }) => count > COLLAPSED_NAMES_MAX)}
      <button
        type="button"
        class="link"
        aria-expanded={isExpanded}
        onclick={() => (isExpanded = !isExpanded)}
      >
        {t(isExpanded ? 'export.names.collapse' : 'export.names.expand')}
      </button>
    {/if}
  {/if}
</KnownContent>

<style>
  button {
    justify-self: start;
  }
</style>
