<script lang="ts">
  /** Explains why the selected source has no data for a tab of Inspect. */
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Panel from '../../ui/Panel.svelte';
  import ScreenHeader from '../../ui/ScreenHeader.svelte';

  const { reason }: { readonly reason: string } = $props();
  const labWindow = useLabWindow();
  const { source } = labWindow;
  const { t } = useText();
</script>

<ScreenHeader title={t(`area.${labWindow.area}`)} />
<Panel title={t(`source.kind.${source.kind}`)} subtitle={source.name} isFilled>
  <EmptyState title={t('source.lacksData', { area: labWindow.area })} text={reason} />
</Panel>
