<script lang="ts">
  /** The topics, transactional IDs, groups and client IDs that an export will contain. */
  import type { ExportedNamesView } from '#core/lab-api/views/snapshot-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import { createMonoRow, type KeyValueRow } from '../../../ui/key-value-row.ts';

  const COLLAPSED_NAMES_MAX = 5;

  /** `listedTopics` are shown above, and are not repeated. */
  const { listedTopics }: { readonly listedTopics: readonly string[] } = $props();
  const { snapshots } = useLabWindow();
  const { t } = useText();
  const lists = $derived(snapshots.names.value?.flatMap(omitListed) ?? null);
  let isExpanded = $state(false);

  function omitListed(list: ExportedNamesView[number]): ExportedNamesView {
    if (list.kind !== 'topic') return [list];
    const names = list.names.filter((name) => !listedTopics.includes(name));
    const count = list.count - (list.names.length - names.length);
    return count === 0 ? [] : [{ ...list, names, count }];
  }

  function toRow({ kind, names, count }: ExportedNamesView[number]): KeyValueRow {
    const label = t(`export.names.${kind}`);
    if (count === 0) return { label, value: t('word.none') };
    const shown = isExpanded ? names : names.slice(0, COLLAPSED_NAMES_MAX);
    return createMonoRow(
      label,
      t('export.names.list', { names: shown.join(', '), more: count - shown.length }),
    );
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
