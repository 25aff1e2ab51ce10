<script lang="ts">
  /**
   * Describes a corruption and its effect on Kafka's startup, with actions to show its bytes or find the next valid
   * batch.
   */
  import Binary from '@lucide/svelte/icons/binary';
  import Check from '@lucide/svelte/icons/check';
  import Copy from '@lucide/svelte/icons/copy';
  import Search from '@lucide/svelte/icons/search';
  import { findSkipReason, isMissingFile, isRebuildable } from '#core/format/corruption-messages.ts';
  import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
  import type { SourcePartitionView } from '#core/inspect/views/log-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import { formatCorruptionKind, formatDecodeError } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import { Copier } from '../../../ui/copier.svelte.ts';

  interface Props {
    readonly partition: SourcePartitionView;
    readonly corruptions: readonly CorruptionView[];
  }

  const FILE_LEVEL_KINDS: ReadonlySet<CorruptionView['kind']> = new Set([
    'side-file',
    'unreadable',
    'no-log',
  ]);

  const { partition, corruptions }: Props = $props();
  const labWindow = useLabWindow();
  const { logs, session, selection } = labWindow;
  const text = useText();
  const copier = new Copier();
  let index = $state(0);
  let hasNoNextBatch = $state(false);
  const corruption = $derived(corruptions[Math.min(index, corruptions.length - 1)]);
  /** Whether the corruption is at a position in a segment rather than in a whole file or directory. */
  const isInLog = $derived(corruption !== undefined && !FILE_LEVEL_KINDS.has(corruption.kind));

  const isUnread = $derived(
    corruption !== undefined &&
      (corruption.kind === 'unreadable' || findSkipReason(corruption.messages.found) !== undefined),
  );

  const title = $derived.by(() => {
    if (corruption === undefined) return '';
    if (isUnread) return text.t('corruption.titleUnreadable', { file: corruption.file });
    if (isMissingFile(corruption.messages.found))
      return text.t('corruption.titleMissing', { file: corruption.file });
    if (!isInLog) return text.t('corruption.titleFile', { file: corruption.file });
    const { position, file } = corruption;
    if (corruption.kind === 'missing-segment') return text.t('corruption.titleMissingSegment', { file });
    if (corruption.kind === 'too-large') return text.t('corruption.titleTooLarge', { byte: position });
    return position === 0
      ? text.t('corruption.titleFirst')
      : text.t('corruption.title', { byte: position, last: position - 1 });
  });
  const details = $derived.by(() => {
    if (corruption === undefined) return '';
    const { found: message } = corruption.messages;
    // The title already reports that the file is missing.
    if (message.key === 'lab.side.missing') return '';
    const { reason } = message.params;
    if (isUnread && typeof reason === 'object') return text.format(reason);
    return corruption.kind === 'too-large'
      ? text.format(message)
      : formatDecodeError(corruption.messages, text);
  });
  const kindDescription = $derived(
    corruption === undefined ? '' : formatCorruptionKind(corruption, corruptions, text),
  );
  const startupEffects = $derived.by(() => {
    if (corruption === undefined) return '';
    const clean = text.t(`corruption.effect.${corruption.cleanStart}`);
    const unclean = text.t(`corruption.effect.${corruption.uncleanStart}`);
    return clean === unclean
      ? text.t('corruption.bothStarts', { effect: clean })
      : text.t('corruption.twoStarts', { clean, unclean });
  });

  function formatReport(): string {
    if (corruption === undefined) return '';
    return [`${corruption.file}: ${title}`, kindDescription, details, startupEffects].join('\n');
  }

  function showBytes({ segment, position }: { readonly segment: number; readonly position: number }): void {
    void labWindow.attempt(() => logs.showBytes({ kind: 'position', segment, position }));
  }

  function goToNextBatch({ segment, position }: CorruptionView): void {
    void labWindow.attempt(async () => {
      const next = await session.call('logs.nextBatch', {
        ...logs.toSourcePartition(partition),
        segment,
        position,
      });
      hasNoNextBatch = next === null;
      if (next === null) return;
      await logs.jumpTo(next.baseOffset);
      selection.selectBatch(partition, next.baseOffset);
    });
  }

  function showNext(): void {
    index = (index + 1) % corruptions.length;
    hasNoNextBatch = false;
  }
</script>

{#if corruption}
  {const isNote = $derived(isRebuildable(corruption))}
  <div class={['banner', { note: isNote }]} role={isNote ? 'note' : 'alert'}>
    <Glyph name={isNote ? 'notRun' : 'fails'} size={16} />
    <div class="message">
      <b>{title}</b>
      {#if isInLog && corruption.kind !== 'missing-segment'}
        <span class="mono">{corruption.file}</span>
      {/if}
      <p>{kindDescription} <span class="mono">{details}</span></p>
      <p>{startupEffects}</p>
      {#if hasNoNextBatch}
        <p role="status">{text.t('corruption.none')}</p>
      {/if}
    </div>
    <div class="actions">
      {#if isInLog}
        <Button size="small" icon={Binary} onclick={() => showBytes(corruption)}>
          {text.t('corruption.showBytes')}
        </Button>
        <Button size="small" icon={Search} onclick={() => goToNextBatch(corruption)}
          >{text.t('corruption.search')}</Button
        >
      {/if}
      <div class="aside">
        {#if corruptions.length > 1}
          <Button size="small" kind="quiet" onclick={showNext}>
            {text.t('corruption.more', { count: corruptions.length - 1 })}
          </Button>
        {/if}
        <IconButton
          size="small"
          icon={copier.isCopied('report') ? Check : Copy}
          label={text.t('corruption.copy')}
          onclick={() => copier.copy(formatReport(), 'report')}
        />
      </div>
    </div>
  </div>
{/if}

<style>
  .banner {
    display: flex;
    flex: none;
    gap: 10px;
    padding: 10px 12px;
    border: 1px solid var(--status-aborted);
    border-radius: var(--r-3);
    background: var(--status-aborted-tint);
  }
  .banner > :global(svg) {
    margin-top: 1px;
  }
  .note {
    align-items: center;
    padding-block: 6px;
    border-color: var(--line-strong);
    background: var(--bg-2);
  }
  .message {
    flex: 1;
    min-width: 0;
  }
  p {
    color: var(--text-2);
    line-height: var(--lh-base);
  }
  .note p {
    display: inline;
  }
  .mono {
    font-size: var(--fs-dense);
  }
  .actions {
    display: flex;
    flex: none;
    flex-direction: column;
    gap: 4px;
    align-items: stretch;
  }
  .aside {
    display: flex;
    gap: 4px;
    justify-content: flex-end;
  }
</style>
