<script lang="ts">
  /** Offers the last lists that producers were given to an editor that has none. */
  import type { RecentList } from '#core/lab-api/records/list-setting.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import type { RecordsEditor } from './records-editor.svelte.ts';

  const { editor }: { readonly editor: RecordsEditor } = $props();
  const labWindow = useLabWindow();
  const { t } = useText();
  let lists: readonly RecentList[] = $state.raw([]);

  void labWindow.attempt(async () => {
    lists = await labWindow.session.call('producers.recentLists', null);
  });

  function open(list: RecentList, button: HTMLElement): void {
    // The button disappears, and Escape must still reach the panel.
    button.closest('[role="dialog"]')?.querySelector('textarea')?.focus();
    void editor.openRecent(list);
  }
</script>

{#if lists.length > 0}
  <div>
    <span class="faint">{t('compose.recent')}</span>
    {#each lists as list (list.id)}
      <button type="button" class="link truncate" onclick={(event) => open(list, event.currentTarget)}>
        {t('compose.recentList', { name: list.name || list.firstLabel, count: list.count })}
      </button>
    {/each}
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 14px;
  }
</style>
