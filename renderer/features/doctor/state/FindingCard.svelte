<script lang="ts">
  /** A finding, a cause of an error or a plain observation, with its explanation, links to its evidence and the equivalent Apache command. */
  import { partitionName } from '#core/base/topic-partition.ts';
  import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
  import type {
    CauseView,
    DiagnosisDetail,
    EvidenceLink,
    FindingView,
  } from '#core/lab-api/views/diagnosis-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatDateTime } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import CommandBlock from '../../../ui/CommandBlock.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import TermText from '../../../ui/terms/TermText.svelte';
  import SeverityIcon from './SeverityIcon.svelte';

  interface Props {
    readonly finding: DiagnosisDetail &
      Pick<CauseView, 'title' | 'advice'> &
      Partial<
        Pick<CauseView, 'status'> &
          Pick<FindingView, 'severity' | 'cause' | 'command' | 'openTransaction' | 'isDecided'>
      >;
    readonly onAbort?: () => void;
  }

  const { finding, onAbort }: Props = $props();
  const labWindow = useLabWindow();
  const text = useText();
  const { observation, advice, sinceMs, transactionalId, severity, status, command } = $derived(finding);
  const title = $derived(text.format(finding.title));
  const sentences = $derived(advice ? [observation, advice] : [observation]);
  const GLYPHS = {
    confirmed: 'fails',
    possible: 'inconclusive',
    unknown: 'notRun',
    'ruled-out': 'holds',
  } as const;

  function open({ topic, partition, offset }: EvidenceLink): Promise<void> {
    return offset === null
      ? labWindow.openTable({ topic, partition })
      : labWindow.openOffset({ topic, partition }, offset);
  }
</script>

<article aria-label={title}>
  <div class="row">
    <h3>
      {#if severity}
        <SeverityIcon {severity} />{text.t(`findings.severity.${severity}`)}:
      {:else if status}
        <Chip glyph={GLYPHS[status]} label={text.format(diagnosisMessage(`diagnosis.status.${status}`))} />
      {/if}
      {title}
    </h3>
    {#if sinceMs !== undefined}
      <span class="faint">{text.t('findings.since', { time: formatDateTime(sinceMs) })}</span>
    {/if}
    {#if onAbort && finding.openTransaction && !finding.isDecided && labWindow.source.isLive}
      <Button size="small" onclick={onAbort}>{text.t('findings.abort')}</Button>
    {/if}
  </div>
  <p><TermText text={sentences.map((sentence) => text.format(sentence)).join(' ')} /></p>
  <div class="row">
    {#each finding.evidence as link, i (i)}
      <button type="button" class="link" onclick={() => void open(link)}>
        {text.format(link.label)}: {partitionName(link)}{link.offset === null ? '' : ` @${link.offset}`}
      </button>
    {/each}
    <!-- Transactions does not list an expired ID. -->
    {#if transactionalId !== undefined && finding.cause !== 'expired'}
      <button type="button" class="link" onclick={() => labWindow.openTransaction(transactionalId)}>
        {text.t('findings.openTransaction', { transactionalId })}
      </button>
    {/if}
    {#if command}
      <details>
        <summary>{text.t('findings.command')}</summary>
        <CommandBlock {command} />
      </details>
    {/if}
  </div>
</article>

<style>
  article {
    display: grid;
    gap: 6px;
    padding: 12px;
    border-bottom: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 14px;
    align-items: center;
  }
  h3 {
    display: flex;
    flex: 1;
    gap: 7px;
    align-items: center;
    font-size: var(--fs-read);
    font-weight: var(--fw-strong);
  }
  p {
    line-height: var(--lh-base);
    user-select: text;
  }
  .link {
    min-height: 24px;
  }
  details {
    flex-basis: 100%;
  }
  summary {
    color: var(--text-2);
    line-height: 24px;
    cursor: pointer;
  }
</style>
