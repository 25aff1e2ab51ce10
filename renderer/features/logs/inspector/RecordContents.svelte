<script lang="ts">
  /** The selected record's key, value and headers. Large contents load on demand. */

  import { untrack } from 'svelte';
  import type { TopicPartition } from '#core/base/topic-partition.ts';
  import { listNumberReadings } from '#core/format/record-content.ts';
  import type { BatchView } from '#core/inspect/views/log-views.ts';
  import type { ContentView, RecordContentsView } from '#core/inspect/views/record-views.ts';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatInternalRecord, formatTimestamp } from '../../../i18n/format-record.ts';
  import { formatBytes } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import { createMonoRow } from '../../../ui/key-value-row.ts';
  import { layoutContent } from './layout-content.ts';

  interface Props {
    readonly partition: TopicPartition;
    readonly batch: BatchView;
    readonly offset: number;
  }

  const { partition, batch, offset }: Props = $props();
  const labWindow = useLabWindow();
  const text = useText();
  /** Initial byte limit for each part. Loading more multiplies it by `GROWTH_FACTOR`. */
  const INITIAL_BYTES = 2048;
  const GROWTH_FACTOR = 16;
  const MAX_BYTES = 4 * 1024 * 1024;
  let contents = $state.raw<RecordContentsView | null>(null);
  /** The previous record keeps its room until the next has loaded, so that the sections below do not jump. */
  let isStale = $state(false);
  let isReading = $state(false);
  const timestampMs = $derived(batch.records.find((record) => record.offset === offset)?.timestampMs ?? -1);

  async function read(bytesMax: number): Promise<void> {
    const requestedOffset = offset;
    isReading = true;
    await labWindow.attempt(async () => {
      const found = await labWindow.session.call('logs.record', {
        ...labWindow.logs.toSourcePartition(partition),
        segment: batch.segment,
        position: batch.position,
        offset: requestedOffset,
        bytesMax,
      });
      if (requestedOffset === offset) [contents, isStale] = [found, false];
    });
    isReading = false;
  }

  $effect(() => {
    void offset;
    void batch.position;
    untrack(() => {
      isStale = true;
      void read(INITIAL_BYTES);
    });
  });

  const isTruncated = (content: ContentView | null) =>
    content !== null && content.shownBytes < content.sizeBytes;
  const shown = $derived(
    Math.max(INITIAL_BYTES, contents?.value?.shownBytes ?? 0, contents?.key?.shownBytes ?? 0),
  );
  const hasMore = $derived(
    contents !== null &&
      [contents.key, contents.value, ...contents.headers.map(({ value }) => value)].some(isTruncated),
  );
</script>

{#snippet part(label: string, content: ContentView | null)}
  <div class="part">
    <span class="label">
      {label}
      {#if content !== null}
        <span class="size">{formatBytes(content.sizeBytes)}{content.form === 'hex' ? ', hex' : ''}</span>
      {/if}
    </span>
    {#if content === null}
      <span class="null">null</span>
    {:else if content.sizeBytes === 0}
      <span class="null">{text.t('inspector.content.empty')}</span>
    {:else}
      {const readings = $derived(
        content.form === 'hex' && !content.decoded?.json ? listNumberReadings(content.text) : [],
      )}
      {#if content.decoded}
        <span class="size">{content.decoded.label}</span>
        {#if content.decoded.json !== null}
          <pre>{layoutContent({ form: 'text', text: content.decoded.json })}</pre>
        {/if}
      {/if}
      <pre>{layoutContent(content)}</pre>
      {#if readings.length > 0}
        <span class="size">{text.t('inspector.content.readings')}</span>
        <pre>{readings.join('\n')}</pre>
      {/if}
      {#if isTruncated(content)}
        <span class="size"
          >{text.t('inspector.content.truncated', {
            shown: formatBytes(content.shownBytes),
            whole: formatBytes(content.sizeBytes),
          })}</span
        >
      {/if}
    {/if}
  </div>
{/snippet}

<InspectorSection title={text.t('inspector.content', { offset })}>
  <KeyValueList rows={[createMonoRow(text.t('inspector.time'), formatTimestamp(timestampMs, text))]} />
  {#if contents !== null}
    <div style:display="contents" style:visibility={isStale ? 'hidden' : undefined}>
      {#if contents.stored}
        {const { summary, key, value } = $derived(contents.stored)}
        <p class="message">
          {[summary.key, summary.value]
            .map((part) => (part ? formatInternalRecord(part, text) : '…'))
            .join(' → ')}
        </p>
        {#each [
          { name: 'key', json: key },
          { name: 'value', json: value },
        ] as const as decoded (decoded.name)}
          {#if decoded.json !== null}
            <div class="part">
              <span class="label">{text.t(`inspector.content.${decoded.name}Decoded`)}</span>
              <pre>{decoded.json}</pre>
            </div>
          {/if}
        {/each}
      {/if}
      {@render part(text.t('logs.col.key'), contents.key)}
      {@render part(text.t('logs.col.value'), contents.value)}
      {#each contents.headers as header, i (i)}
        {@render part(text.t('inspector.content.header', { name: header.key }), header.value)}
      {/each}
      {#if hasMore && shown < MAX_BYTES}
        <div>
          <Button
            size="small"
            isBusy={isReading}
            onclick={() => void read(Math.min(MAX_BYTES, shown * GROWTH_FACTOR))}
          >
            {text.t('inspector.content.more')}
          </Button>
        </div>
      {:else if hasMore}
        <p class="size">{text.t('inspector.content.save')}</p>
      {/if}
    </div>
  {/if}
</InspectorSection>

<style>
  .part {
    display: grid;
    gap: 2px;
    min-width: 0;
  }
  .message {
    overflow-wrap: anywhere;
  }
  .label {
    color: var(--text-2);
    font-size: var(--fs-dense);
    overflow-wrap: anywhere;
  }
  .size {
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
  .null {
    color: var(--text-3);
    font: var(--fs-dense) / 1.6 var(--font-mono);
  }
  pre {
    max-height: 240px;
    margin: 0;
    overflow: auto;
    padding: 6px 8px;
    border-radius: var(--r-2);
    background: var(--bg-well);
    font: var(--fs-dense) / 1.5 var(--font-mono);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
