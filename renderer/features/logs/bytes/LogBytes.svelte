<script lang="ts">
  /** The hex view of the selected batch or of one of its segment's auxiliary files. */
  import { getKnownValue } from '#core/base/known.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import HexView from '../../../drawings/hex-view/HexView.svelte';
  import { findInitialField } from '../../../drawings/hex-view/hex-view-layout.ts';
  import { formatDecodeError } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';

  interface Props {
    /** Called when the field list appears. */
    readonly onReady: () => void;
    /** Called on Escape in the field list. */
    readonly onLeave: () => void;
  }

  const { onReady, onLeave }: Props = $props();
  const { logs, selection } = useLabWindow();
  const text = useText();
  const bytes = $derived(getKnownValue(logs.bytes));
  const selectedOffset = $derived(selection.current?.kind === 'batch' ? selection.current.offset : null);
  /** The selected field. It resets to the most relevant field when the bytes change. */
  let selectedField = $derived(bytes === null ? null : findInitialField(bytes, selectedOffset));
  const isReady = $derived(bytes !== null);
  $effect(() => {
    if (isReady) onReady();
  });
</script>

<KnownContent known={logs.hexTarget === null ? undefined : logs.bytes}>
  {#if bytes !== null}
    {#if bytes.error && logs.loadedHexTarget?.kind !== 'position'}
      <ErrorBlock
        isBar
        title={text.t('hexView.decodeError', { at: bytes.position + bytes.error.at })}
        errorDetail={formatDecodeError(bytes.error, text)}
      />
    {/if}
    <HexView
      {bytes}
      selected={selectedField}
      offset={selectedOffset}
      {onLeave}
      onSelect={(field) => (selectedField = field)}
      hasFilePositions={logs.loadedHexTarget?.kind !== 'batch'}
    />
  {:else}
    <EmptyState title={text.t('logs.hexViewEmpty')} />
  {/if}
</KnownContent>
