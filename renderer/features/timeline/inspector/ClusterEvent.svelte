<script lang="ts">
  /**
   * Inspector panel for a change of a broker's state, of a partition's leader or ISR, for a truncation or for an injected fault.
   */
  import type { ClusterEventItem, FaultItem } from '#core/lab-api/views/lab-views.ts';
  import { createTimeRow } from '../../../app/inspector/common-rows.ts';
  import InspectorHeader from '../../../app/inspector/InspectorHeader.svelte';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import TermText from '../../../ui/terms/TermText.svelte';
  import { formatItemSource, formatTimelineItem } from '../timeline-labels.ts';

  const { item }: { readonly item: ClusterEventItem | FaultItem } = $props();
  const labWindow = useLabWindow();
  const text = useText();
</script>

<InspectorHeader glyph="plain" title={formatItemSource(item)} isMono />
<InspectorSection>
  <p><TermText text={formatTimelineItem(item, text.t)} /></p>
  <KeyValueList isDense rows={[createTimeRow(item.atMs, labWindow.runStartMs, text)]} />
</InspectorSection>
