<script lang="ts">
  /** An input for an offset or a time. Enter selects the matching record. */
  import Crosshair from '@lucide/svelte/icons/crosshair';
  import type { PartitionView } from '#core/inspect/views/log-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { formatRemoval } from '../../i18n/format-record.ts';
  import { isDate } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import TextField from '../../ui/controls/TextField.svelte';
  import { nextFrame } from '../../ui/next-frame.ts';
  import { parseJump } from './jump-target.ts';

  interface Props {
    readonly partition: PartitionView;
  }

  const { partition }: Props = $props();
  const labWindow = useLabWindow();
  const { logs, selection } = labWindow;
  const text = useText();
  let input = $state('');
  /** A function, so that the message follows a change of language. */
  let describeError = $state<(() => string) | undefined>(undefined);

  // A message is about the log at one position.
  $effect(() => {
    void labWindow.cursor.shown;
    describeError = undefined;
  });

  async function jump(): Promise<void> {
    if (input.trim() === '') return;
    // The table omits the date only while its rows are of one day.
    const dayMs = logs.batches.map(({ maxTimestampMs }) => maxTimestampMs).find(isDate) ?? Date.now();
    const target = parseJump(input, dayMs);
    if (target === undefined) {
      describeError = () => text.t('jump.bad', { text: input.trim() });
      return;
    }
    if (logs.mode === 'summary') logs.mode = 'records';
    const selected = selection.current;
    describeError = undefined;
    await labWindow.attempt(async () => {
      const { offset, unknown } =
        target.kind === 'offset'
          ? { ...target, unknown: undefined }
          : await labWindow.session.call('logs.offsetForTime', {
              ...logs.toSourcePartition(partition),
              timestampMs: target.timestampMs,
            });
      if (offset === null || (await logs.jumpTo(offset)) === null) {
        const key = logs.partition?.isEndKnown ? (`jump.none.${target.kind}` as const) : 'logs.unscanned';
        describeError = () => text.t(key);
        return;
      }
      const batch = await logs.findBatchOfRecord(partition, offset);
      // Render the rows and the inspector in separate frames.
      await nextFrame();
      // The rows are on screen before this, so the user may have moved on already.
      if (selection.current !== selected) return;
      if (batch) selection.selectBatch(partition, batch.baseOffset, offset);
      else selection.clear();
      const key = batch ? undefined : logs.explainMissing(offset);
      describeError = unknown
        ? () => text.t('jump.unknown', { offset: unknown.offset, causes: formatRemoval(unknown, text) })
        : key && (() => text.t(key));
    });
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    void jump();
  }
</script>

<!-- svelte-ignore a11y_no_static_element_interactions (captures Enter from the focused input) -->
<div class="jump" data-jump onkeydowncapture={onKeyDown}>
  <TextField
    label={text.t('jump.label')}
    isLabelHidden
    isMono
    size="header"
    type="search"
    icon={Crosshair}
    placeholder={text.t('jump.hint')}
    value={input}
    error={describeError?.()}
    onInput={(value) => {
      input = value;
      describeError = undefined;
    }}
  />
</div>

<style>
  .jump {
    position: relative;
    flex: 0 1 190px;
    min-width: 120px;
  }
</style>
