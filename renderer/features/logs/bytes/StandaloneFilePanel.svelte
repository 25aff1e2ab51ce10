<script lang="ts">
  /** The hex view of an opened file that belongs to no partition. */
  import { getKnownValue } from '#core/base/known.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import HexView from '../../../drawings/hex-view/HexView.svelte';
  import { formatDecodeError } from '../../../i18n/format-errors.ts';
  import { formatBytes } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import Panel from '../../../ui/Panel.svelte';

  interface Props {
    readonly name: string;
  }

  const { name }: Props = $props();
  const { logs, source } = useLabWindow();
  const text = useText();
  const bytes = $derived(getKnownValue(logs.bytes));
  const file = $derived(source.view?.files.find((item) => item.name === name) ?? null);
</script>

{#if file?.corruption}
  <ErrorBlock
    isBar
    title={text.t('corruption.titleFile', { file: file.name })}
    errorDetail={text.format(file.corruption)}
  />
{/if}
<Panel
  title={name}
  subtitle="{formatBytes(file?.sizeBytes ?? 0)}, {text.t('opened.file')}"
  isFilled
  known={logs.bytes}
>
  {#if bytes}
    {#if bytes.error && !file?.corruption}
      <ErrorBlock
        isBar
        title={text.t('hexView.decodeError', { at: bytes.position + bytes.error.at })}
        errorDetail={formatDecodeError(bytes.error, text)}
      />
    {/if}
    <HexView {bytes} hasFilePositions />
  {/if}
</Panel>
