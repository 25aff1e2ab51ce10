<script lang="ts">
  /** Inspector panel for a request and its response, as decoded fields or bytes. */

  import { untrack } from 'svelte';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { FrameView } from '#core/lab-api/views/lab-views.ts';
  import type { RequestView } from '#core/lab-api/views/request-views.ts';
  import { InputQuery } from '../../app/connection/input-query.svelte.ts';
  import { createProducerRow, createTimeRow } from '../../app/inspector/common-rows.ts';
  import InspectorHeader from '../../app/inspector/InspectorHeader.svelte';
  import InspectorHexView from '../../app/inspector/InspectorHexView.svelte';
  import InspectorSection from '../../app/inspector/InspectorSection.svelte';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { formatErrorCode, formatFailure } from '../../i18n/format-errors.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import SegmentedControl from '../../ui/controls/SegmentedControl.svelte';
  import ErrorBlock from '../../ui/ErrorBlock.svelte';
  import KeyValueList from '../../ui/KeyValueList.svelte';
  import { createMonoRow } from '../../ui/key-value-row.ts';
  import TermText from '../../ui/terms/TermText.svelte';
  import FieldTree from './FieldTree.svelte';
  import RequestOutcome from './RequestOutcome.svelte';
  import { describeOutcome, formatResponseTime } from './request-labels.ts';

  const { selected }: { readonly selected: FrameView } = $props();
  const labWindow = useLabWindow();
  const { session, source, timeline } = labWindow;
  const text = useText();
  const { t } = text;
  const frame = $derived(selected.frame);
  const query = new InputQuery(() => session.call('requests.read', { ...source.ref, frame }));
  const details = $derived(query.result?.summary.frame === frame ? query.result : null);
  /** Falls back to the selected frame while the details load, or if its bytes have been evicted. */
  const request: RequestView = $derived(
    details?.summary ?? {
      topics: [],
      faults: [],
      outcome: selected.responseSize < 0 ? 'noResponse' : 'responded',
      ...selected,
    },
  );
  const hasJustCompleted = $derived(
    details?.summary.outcome === 'pending' && timeline.findFrame(frame) !== undefined,
  );
  const errorDescription = $derived(formatErrorCode(request.errorCode, text));
  const sender = $derived(toProcessLabel(request.processId));
  let selectedSide = $state<'request' | 'response'>('request');
  let format = $state<'fields' | 'hex'>('fields');
  const side = $derived(details?.response ? selectedSide : 'request');

  $effect(() => {
    void [frame, hasJustCompleted, source.ref];
    untrack(() => void query.run());
  });
</script>

<InspectorHeader glyph={describeOutcome(request, t).glyph} title="{request.api} v{request.version}" isMono />
<InspectorSection>
  <div class="button-row"><RequestOutcome {request} /></div>
  {#if errorDescription}
    <p><TermText text={errorDescription} /></p>
  {/if}
  <KeyValueList
    isDense
    rows={[
      createMonoRow(t('inspector.client'), request.clientId),
      sender !== null && sender !== request.clientId && createMonoRow(t('inspector.from'), sender),
      createTimeRow(request.atMs, labWindow.runStartMs, text),
      createMonoRow(t('inspector.took'), formatResponseTime(request, t)),
      createMonoRow(
        t('requests.size'),
        t('requests.sizes', { request: request.requestSize, response: request.responseSize }),
      ),
      createMonoRow(t('requests.correlationId'), request.correlationId),
      request.transactionalId !== null && createMonoRow('transactional.id', request.transactionalId),
      request.producerId >= 0 && createProducerRow(request.producerId, request.producerEpoch, text),
      request.partitions.length !== 0 &&
        createMonoRow(t('inspector.partitions'), request.partitions.join(', ')),
    ]}
  />
</InspectorSection>
<InspectorSection>
  {#if details}
    <div class="button-row">
      <SegmentedControl
        label={t('requests.side')}
        options={[
          { value: 'request', label: t('requests.request') },
          { value: 'response', label: t('requests.response'), disabled: details.response === null },
        ]}
        value={side}
        onChange={(next) => (selectedSide = next)}
      />
      <SegmentedControl
        label={t('requests.format')}
        options={[
          { value: 'fields', label: t('requests.fields') },
          { value: 'hex', label: t('requests.hex') },
        ]}
        value={format}
        onChange={(next) => (format = next)}
      />
    </div>
    {#if side === 'response' && request.outcome !== 'responded'}
      <p>{t('requests.lostResponse')}</p>
    {/if}
    {#if format === 'hex'}
      <InspectorHexView
        target={{ frame, side }}
        read={(target) => session.call('requests.frameBytes', { ...source.ref, ...target })}
      />
    {:else}
      <FieldTree fields={details[side] ?? []} />
    {/if}
  {:else if query.failure}
    <ErrorBlock {...formatFailure(query.failure, text)} />
  {/if}
</InspectorSection>
