<script lang="ts">
  /** Names the data that retention, log recovery or expiry has removed. A dismissed item is not shown again. */
  import type { RemovalView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import ErrorBlock from '../../ui/ErrorBlock.svelte';

  const labWindow = useLabWindow();
  const { t } = useText();
  let dismissed: ReadonlySet<string> = $state.raw(new Set());
  const all = $derived(labWindow.session.lab?.removals ?? []);
  const shown = $derived(all.filter(({ id }) => !dismissed.has(id)));
  const sentences = $derived(
    [...Map.groupBy(shown, ({ kind }) => kind)].map(([kind, items]) =>
      t(`removal.${kind}`, { count: items.length, names: items.map(formatName).join(', ') }),
    ),
  );

  function formatName({ name, nodeId }: RemovalView): string {
    return nodeId === null ? name : t('removal.replica', { name, nodeId });
  }
</script>

{#if shown.length > 0 && !labWindow.presented && labWindow.source.openedId === undefined}
  <div>
    <ErrorBlock
      isBar
      glyph="waiting"
      title={t('removal.title')}
      text={sentences.join('\n')}
      onClose={() => (dismissed = new Set(all.map(({ id }) => id)))}
    />
  </div>
{/if}

<style>
  div {
    flex: none;
    max-height: 25vh;
    overflow-y: auto;
    white-space: pre-line;
  }
</style>
