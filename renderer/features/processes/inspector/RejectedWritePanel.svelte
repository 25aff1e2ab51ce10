<script lang="ts">
  /** A rejected write: its request, the response, and the checks that the broker recorded. */

  import { formatDescribeCommand, formatDescribeProducersCommand } from '#core/doctor/kafka-commands.ts';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { FrameView, RejectedWriteDetails } from '#core/lab-api/views/lab-views.ts';
  import { InputQuery } from '../../../app/connection/input-query.svelte.ts';
  import { createProducerRow, createTimeRow } from '../../../app/inspector/common-rows.ts';
  import InspectorHeader from '../../../app/inspector/InspectorHeader.svelte';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import MissingDetails from '../../../app/inspector/MissingDetails.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import type { SelectedItem } from '../../../app/selection/selection-store.svelte.ts';
  import { formatErrorLabel, getErrorTone } from '../../../drawings/error-labels.ts';
  import FencingNote from '../../../drawings/FencingNote.svelte';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import { formatErrorCode } from '../../../i18n/format-errors.ts';
  import { formatOffsets } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import CommandBlock from '../../../ui/CommandBlock.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import { createMonoRow, type KeyValueRow } from '../../../ui/key-value-row.ts';
  import Omitted from '../../../ui/Omitted.svelte';
  import TermText from '../../../ui/terms/TermText.svelte';
  import RequestList from '../../timeline/inspector/RequestList.svelte';
  import RejectedWriteList from './RejectedWriteList.svelte';

  interface Props {
    readonly selected: Extract<SelectedItem, { kind: 'rejectedWrite' }>;
  }

  const FENCED_REQUESTS_MAX = 6;

  const { selected }: Props = $props();
  const labWindow = useLabWindow();
  const { session, source, labStore, timeline } = labWindow;
  const text = useText();

  const partition = $derived(`${selected.topic}-${selected.partition}`);
  const details = new InputQuery(async () => {
    const { id } = selected;
    return { id, write: await session.call('rejectedWrites.find', { ...source.ref, id }) };
  });
  const partitionWrites = $derived(
    labStore.lanes.value.find(
      (lane) => source.isLive && lane.topic === selected.topic && lane.partition === selected.partition,
    )?.rejectedWrites ?? [],
  );

  $effect(() => void details.run());

  function createRow(label: string, value: string | null): KeyValueRow {
    return createMonoRow(label, value ?? text.t('word.none'));
  }

  function describeRequest(write: RejectedWriteDetails): readonly KeyValueRow[] {
    const { version, acks, recordCount, processId, producerId, baseSequence } = write;
    return [
      {
        ...createRow('Produce', `v${version}, ${partition}, acks=${acks}`),
        ...(write.frame < 0 ? {} : { onOpen: () => labWindow.selectFrame(write.frame) }),
      },
      createRow('client.id', write.clientId),
      createRow('transactional.id', write.transactionalId),
      ...(processId === null ? [] : [createRow(text.t('inspector.from'), toProcessLabel(processId))]),
      ...(producerId < 0 ? [] : [createProducerRow(producerId, write.producerEpoch, text)]),
      ...(baseSequence < 0
        ? []
        : [createRow(text.t('inspector.sequence'), formatOffsets(baseSequence, write.lastSequence))]),
      ...(recordCount === null ? [] : [createRow(text.t('logs.col.records'), String(recordCount))]),
      createTimeRow(write.atMs, labWindow.runStartMs, text),
    ];
  }

  function formatInputs({ inputs }: RejectedWriteDetails['checks'][number]): string {
    return Object.entries(inputs)
      .flatMap(([name, value]) => (value === undefined ? [] : `${name}=${value}`))
      .join(', ');
  }

  function findFencedRequests(write: RejectedWriteDetails): readonly FrameView[] {
    return timeline.findFrames(
      (frame) =>
        frame.producerId === write.producerId &&
        frame.producerEpoch === write.producerEpoch &&
        getErrorTone(frame.errorCode) === 'rejected',
    );
  }
</script>

{#if details.failure}
  <ErrorBlock
    title={text.t('rejection.loadFailed')}
    text={text.format(details.failure.localizable.message)}
  />
{:else if details.result?.id === selected.id}
  {const { write } = $derived(details.result)}
  {#if write === null}
    <MissingDetails title={partition} />
  {:else}
    {const fencedRequests = $derived(write.currentEpoch === null ? [] : findFencedRequests(write))}
    {const failedCheck = $derived(write.isInjected ? undefined : write.checks.at(-1))}
    <InspectorHeader glyph="rejected" title={text.t('rejection.title')} />
    <InspectorSection>
      <b class="mono">{formatErrorLabel(write.errorCode)}</b>
      <FencingNote fencing={write.fencing} />
      {#if failedCheck?.outcome === 'failed'}
        <p class="failed">
          {text.t('rejection.failedCheck', { check: text.t(`rejection.check.${failedCheck.check}`) })}
          <code>{formatInputs(failedCheck)}</code>
          {#if 'coordinatorResult' in failedCheck.inputs}
            {text.t('rejection.coordinatorResult')}
          {/if}
        </p>
      {:else}
        <p>{write.isInjected ? text.t('rejection.injected') : formatErrorCode(write.errorCode, text)}</p>
      {/if}
      {#if write.returnedErrorCode === null}
        <p>{text.t(write.acks === 0 ? 'rejection.acksZero' : 'rejection.responseDropped')}</p>
      {:else if write.returnedErrorCode !== write.errorCode}
        <p>{text.t('rejection.responseReplaced', { error: formatErrorLabel(write.returnedErrorCode) })}</p>
      {/if}
      <KeyValueList rows={describeRequest(write)} />
    </InspectorSection>
    <InspectorSection title={text.t('rejection.checks')}>
      {#if source.isLive && session.lacks('brokerEvents')}
        <p>{text.t('remoteLab.noEvents')}</p>
      {/if}
      <ol aria-label={text.t('rejection.checks')}>
        {#each write.checks as check}
          <li class={check.outcome}>
            <span class="dot"
              ><Glyph name={check.outcome === 'passed' ? 'holds' : 'rejected'} size={12} isInherited /></span
            >
            <div>
              <b>{text.t(`rejection.check.${check.check}`)}</b>
              <span class={{ 'sr-only': check.outcome === 'passed' }}
                >{text.t(`rejection.${check.outcome}`)}</span
              >
              <code>{formatInputs(check)}</code>
            </div>
          </li>
        {/each}
      </ol>
    </InspectorSection>
    {#if fencedRequests.length > 0}
      <InspectorSection title={text.t('rejection.fencedRequests')}>
        <Omitted count={fencedRequests.length - FENCED_REQUESTS_MAX} side="earlier" />
        <RequestList frames={fencedRequests.slice(-FENCED_REQUESTS_MAX)} />
        <p><TermText text={text.t('rejection.fencingCodes')} /></p>
      </InspectorSection>
    {/if}
    {#if write.producerId >= 0}
      <InspectorSection title={text.t('inspector.kafkaCommand')}>
        <CommandBlock
          command={write.transactionalId === null
            ? formatDescribeProducersCommand(labWindow.commandTarget, write.topic, write.partition)
            : formatDescribeCommand(labWindow.commandTarget, write.transactionalId)}
          changeable={labWindow.bootstrap}
        />
      </InspectorSection>
    {/if}
  {/if}
{/if}
{#if partitionWrites.length > 1}
  <InspectorSection title={text.t('rejection.inPartition')}>
    <RejectedWriteList writes={partitionWrites} />
    <Omitted count={(partitionWrites.at(-1)?.ordinal ?? 0) - partitionWrites.length} />
  </InspectorSection>
{/if}

<style>
  p {
    color: var(--text-2);
    font-size: var(--fs-read);
    line-height: var(--lh-read);
  }
  li {
    position: relative;
    display: grid;
    grid-template-columns: 18px 1fr;
    gap: 8px;
    padding: 0 0 5px;
    color: var(--text-2);
  }
  li:not(:last-child)::before {
    position: absolute;
    top: 17px;
    bottom: -2px;
    left: 8px;
    width: 1px;
    background: var(--line-strong);
    content: "";
  }
  .dot {
    z-index: 1;
    display: grid;
    width: 17px;
    height: 17px;
    place-items: center;
    border-radius: 50%;
    background: var(--bg-3);
    color: var(--text-2);
  }
  .passed .dot {
    background: color-mix(in srgb, var(--status-committed) 18%, var(--bg-2));
    color: var(--status-committed);
  }
  .failed .dot {
    background: color-mix(in srgb, var(--status-rejected) 22%, var(--bg-2));
    color: var(--status-rejected);
  }
  b {
    color: var(--text-1);
    font-weight: var(--fw-medium);
  }
  code {
    display: block;
    color: var(--text-3);
    font-size: var(--fs-dense);
    line-height: 1.5;
    overflow-wrap: anywhere;
  }
  .failed code {
    color: var(--status-rejected);
  }
</style>
