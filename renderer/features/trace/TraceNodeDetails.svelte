<script lang="ts">
  /** Inspector panel for a trace node: its description, time, causes, effects and bytes. */

  import Binary from '@lucide/svelte/icons/binary';
  import { partitionName } from '#core/base/topic-partition.ts';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { TraceBytesRef, TraceNode } from '#core/lab-api/views/trace-views.ts';
  import InspectorHeader from '../../app/inspector/InspectorHeader.svelte';
  import InspectorHexView from '../../app/inspector/InspectorHexView.svelte';
  import InspectorSection from '../../app/inspector/InspectorSection.svelte';
  import MissingDetails from '../../app/inspector/MissingDetails.svelte';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { formatRelativeTime } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import SegmentedControl from '../../ui/controls/SegmentedControl.svelte';
  import KeyValueList from '../../ui/KeyValueList.svelte';
  import { createMonoRow } from '../../ui/key-value-row.ts';
  import TermText from '../../ui/terms/TermText.svelte';
  import { formatTraceNode, getNodeGlyph } from './trace-labels.ts';

  interface Props {
    readonly id: string;
  }

  const { id }: Props = $props();
  const labWindow = useLabWindow();
  const { trace, selection } = labWindow;
  const text = useText();
  const node = $derived(trace.find(id));
  let bytesIndex = $derived<number>(id === '' ? -1 : 0);
  const bytes = $derived<TraceBytesRef | undefined>(node?.bytes[bytesIndex]);
  const effects = $derived(trace.view?.nodes.filter((item) => item.causes.includes(id)) ?? []);
  const causes = $derived((node?.causes ?? []).flatMap((cause) => trace.find(cause) ?? []));

  const formatTime = (ms: number | null) =>
    ms === null ? null : formatRelativeTime(ms, labWindow.timestampOriginMs);

  function formatBytesLabel(item: TraceBytesRef): string {
    if (item.kind === 'frame') return text.t('traceView.bytes.frame', { frame: item.frame, side: item.side });
    if (item.position < 0)
      return text.t('logs.tab.batch', {
        isFile: String(labWindow.source.hasFiles),
        offset: item.baseOffset ?? '–',
      });
    return text.t('traceView.bytes.file', { file: `.${item.file}`, position: item.position });
  }
</script>

{#snippet links(nodes: readonly TraceNode[])}
  <ul>
    {#each nodes as item (item.id)}
      <li>
        <button
          type="button"
          class="link"
          onclick={() => selection.select({ kind: 'traceNode', node: item.id })}
        >
          {formatTraceNode(item, text)}
        </button>
      </li>
    {/each}
  </ul>
{/snippet}

{#if node === null}
  <MissingDetails title={text.t('traceView.title')} />
{:else}
  <InspectorHeader
    glyph={getNodeGlyph(node, trace.view?.outcome ?? 'plain')}
    title={text.t(`traceView.column.${node.column}`)}
  />
  <InspectorSection>
    <p class="prose"><TermText text={formatTraceNode(node, text)} /></p>
    <KeyValueList
      rows={[
        createMonoRow(text.t('inspector.time'), formatTime(node.atMs), {
          reason: text.t('traceView.noTime'),
        }),
        node.count > 1 && createMonoRow(text.t('traceView.count'), node.count),
        node.count > 1 && createMonoRow(text.t('traceView.last'), formatTime(node.lastAtMs)),
        node.process !== null && createMonoRow(text.t('traceView.process'), toProcessLabel(node.process)),
        node.topicPartition !== null &&
          createMonoRow(text.t('traceView.partition'), partitionName(node.topicPartition)),
      ]}
    />
  </InspectorSection>
  {#if causes.length > 0}
    <InspectorSection title={text.t('traceView.causes')}>{@render links(causes)}</InspectorSection>
  {/if}
  {#if effects.length > 0}
    <InspectorSection title={text.t('traceView.effects')}>{@render links(effects)}</InspectorSection>
  {/if}
  <InspectorSection title={text.t('traceView.bytes')}>
    {#if node.bytes.length === 0}
      <p class="prose faint">{text.t('traceView.noBytes')}</p>
    {:else}
      <SegmentedControl
        label={text.t('traceView.bytes')}
        isMono
        options={node.bytes
          .slice(0, 3)
          .map((item, index) => ({ value: String(index), label: formatBytesLabel(item) }))}
        value={String(bytesIndex)}
        onChange={(index) => (bytesIndex = Number(index))}
      />
      {#if bytes}
        <InspectorHexView target={bytes} read={(target) => trace.readBytes(target)} />
      {/if}
      {#if bytes?.kind === 'file' && bytes.baseOffset !== null}
        <Button size="small" icon={Binary} keyHint="B" onclick={() => void labWindow.openSelection()}>
          {text.t('inspector.openBytes')}
        </Button>
      {/if}
    {/if}
  </InspectorSection>
{/if}

<style>
  li {
    margin-bottom: 4px;
    line-height: var(--lh-base);
  }
</style>
