<script lang="ts">
  /** Inspector panel for a request and its response, including their bytes. */
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { FrameView } from '#core/lab-api/views/lab-views.ts';
  import { createProducerRow, createTimeRow } from '../../../app/inspector/common-rows.ts';
  import InspectorHeader from '../../../app/inspector/InspectorHeader.svelte';
  import InspectorHexView from '../../../app/inspector/InspectorHexView.svelte';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatErrorLabel, getErrorTone } from '../../../drawings/error-labels.ts';
  import { formatErrorCode } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import SegmentedControl from '../../../ui/controls/SegmentedControl.svelte';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import { createMonoRow } from '../../../ui/key-value-row.ts';

  interface Props {
    readonly frame: FrameView;
  }

  const { frame }: Props = $props();
  const labWindow = useLabWindow();
  const text = useText();
  const errorDescription = $derived(formatErrorCode(frame.errorCode, text));
  const hasResponse = $derived(frame.responseSize >= 0);
  const tone = $derived(hasResponse ? getErrorTone(frame.errorCode) : 'notRun');
  let side = $state<'request' | 'response'>('request');

  $effect.pre(() => {
    if (!hasResponse) side = 'request';
  });
</script>

<InspectorHeader glyph={tone === 'none' ? 'holds' : tone} title="{frame.api} v{frame.version}" isMono />
<InspectorSection>
  <KeyValueList
    rows={[
      createMonoRow(
        text.t('inspector.response'),
        hasResponse ? formatErrorLabel(frame.errorCode) : text.t('inspector.noResponse'),
      ),
      createMonoRow(text.t('inspector.client'), frame.clientId),
      frame.process !== null && createMonoRow(text.t('inspector.from'), toProcessLabel(frame.process)),
      createTimeRow(frame.atMs, labWindow.runStartMs, text),
      createMonoRow(text.t('inspector.took'), text.t('inspector.tookMs', { ms: frame.tookMs.toFixed(1) })),
      frame.transactionalId !== null && createMonoRow('transactional.id', frame.transactionalId),
      frame.producerId >= 0 && createProducerRow(frame.producerId, frame.producerEpoch, text),
      frame.partitions.length !== 0 &&
        createMonoRow(text.t('inspector.partitions'), frame.partitions.join(', ')),
    ]}
  />
  {#if errorDescription}
    <p>{errorDescription}</p>
  {/if}
</InspectorSection>
<InspectorSection title={text.t('inspector.bytes')}>
  <SegmentedControl
    label={text.t('inspector.bytes')}
    options={[
      { value: 'request', label: text.t('inspector.requestBytes', { size: frame.requestSize }) },
      {
        value: 'response',
        label: hasResponse
          ? text.t('inspector.responseBytes', { size: frame.responseSize })
          : text.t('inspector.noResponse'),
        disabled: !hasResponse,
      },
    ]}
    value={side}
    onChange={(next) => (side = next)}
  />
  <InspectorHexView
    target={{ frame: frame.frame, side }}
    read={(target) => labWindow.session.call('requests.frameBytes', target)}
  />
</InspectorSection>
