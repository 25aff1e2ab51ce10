<script lang="ts">
  /** Inspector panel for a process in a log snapshot: its recorded state changes. */
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import InspectorHeader from '../../../app/inspector/InspectorHeader.svelte';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatRelativeTime } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Omitted from '../../../ui/Omitted.svelte';

  const CHANGES_MAX = 200;

  const { id }: { readonly id: string } = $props();
  const labWindow = useLabWindow();
  const { t } = useText();
  const changes = $derived(
    labWindow.timeline.items
      .filter((item) => item.kind === 'process')
      .filter((item) => item.processId === id && item.seq <= (labWindow.cursor.shown ?? Infinity)),
  );
</script>

<InspectorHeader glyph="plain" title={t('inspector.process', { process: toProcessLabel(id) })} />
<InspectorSection title={t('timeline.name')}>
  <Omitted count={changes.length - CHANGES_MAX} side="earlier" />
  {#each changes.slice(-CHANGES_MAX) as item}
    <p>
      <time class="mono faint">{formatRelativeTime(item.atMs, labWindow.runStartMs)}</time>
      <!-- The recorded state `fenced` covers every fatal error, not only an old epoch. -->
      {t('timeline.describeProcess', {
        process: toProcessLabel(id),
        state: t(item.state === 'fenced' ? 'client.status.failed' : `glyph.${item.state}`),
      })}
    </p>
  {/each}
</InspectorSection>
