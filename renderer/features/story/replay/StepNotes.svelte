<script lang="ts">
  /** The notes of the step on screen, including those that are not exported yet. */
  import Pencil from '@lucide/svelte/icons/pencil';
  import StickyNote from '@lucide/svelte/icons/sticky-note';
  import { partitionName } from '#core/base/topic-partition.ts';
  import { findStepIndex, isNoteOfRun, type Note } from '#core/lab-api/views/story-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import { hasRecordAt } from '../../logs/paging/batch-slices.ts';
  import { findBatch, listNotes, type RecordNote } from '../step-notes.ts';
  import { useReplay } from './replay-store.svelte.ts';

  interface Props {
    /** The start of a live headline's moment. Its notes stay while later steps, such as a consumer's commits, leave the headline alone. */
    readonly headlineSeq?: number | undefined;
  }

  const { headlineSeq }: Props = $props();
  const labWindow = useLabWindow();
  const { draft } = labWindow.snapshots;
  const replay = useReplay();
  const { t } = useText();
  const shown = $derived(replay.shown.value);
  // The lab's notes can be about another run, which its story leaves out.
  const isInStory = (note: Note) =>
    'seq' in note
      ? replay.story.value?.notes.some((each) => 'seq' in each && each.seq === note.seq)
      : !labWindow.storyRun || isNoteOfRun(note, labWindow.storyRun);
  const own = $derived(draft.text.notes.filter((note) => !labWindow.source.isLive || isInStory(note)));
  const notes = $derived.by(() => {
    const story = { notes: own, steps: replay.steps };
    const indexes = [shown?.index ?? replay.index];
    if (headlineSeq !== undefined) indexes.unshift(findStepIndex(story, headlineSeq));
    return [...new Set(indexes.flatMap((index) => listNotes(story, index, shown?.scene)))];
  });

  // The story must be read again to include a note that was just written.
  $effect(() => {
    if (draft.editedPin && labWindow.source.isLive) return () => replay.story.invalidate();
    return undefined;
  });

  function open(note: RecordNote): void {
    const { topic, partition, offset } = note;
    const batch = findBatch(shown?.scene, note);
    if (batch === undefined || !hasRecordAt(batch, offset))
      void labWindow.openOffset({ topic, partition }, offset);
    else
      labWindow.selection.select({ kind: 'batch', topic, partition, baseOffset: batch.baseOffset, offset });
  }
</script>

{#if notes.length > 0}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (A slide's notes have no button from which the keyboard could scroll them.) -->
  <ul
    class={{ slide: labWindow.isPresenting }}
    aria-label={t('replay.notes')}
    tabindex={labWindow.isPresenting ? 0 : undefined}
  >
    {#each notes as note, i (i)}
      <li>
        <StickyNote size={labWindow.isPresenting ? '0.8em' : 14} aria-hidden="true" />
        {#if 'topic' in note}
          <button type="button" class="link" onclick={() => open(note)}>
            {t('replay.record', { partition: partitionName(note), offset: note.offset })}
          </button>
        {:else if note.isStepLost}
          <b>{t('replay.lostStep')}:</b>
        {/if}
        <p>{note.text}</p>
        {#if !labWindow.isPresenting}
          <IconButton
            size="small"
            icon={Pencil}
            label={t('notes.edit')}
            onclick={() => (draft.editedPin = note)}
          />
        {/if}
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    flex: none;
    max-height: 7.5em;
    padding: 4px 12px;
    overflow-y: auto;
    border-radius: var(--r-3);
    background: var(--accent-tint);
  }
  /* Three lines leave the figure its room on a small projector, and half of a fourth shows that the notes scroll. */
  .slide {
    max-height: 4.7em;
    margin-block: calc(6 * var(--unit));
    padding-block: 0;
    border-block: calc(4 * var(--unit)) solid transparent;
    box-sizing: content-box;
    font-size: calc(20 * var(--unit));
    line-height: 1.35;
  }
  .slide li {
    align-items: baseline;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 8px;
    min-height: 24px;
  }
  li > :global(:is(svg, button)) {
    flex: none;
  }
  b {
    font-weight: var(--fw-medium);
  }
  p {
    flex: 1 24ch;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    user-select: text;
  }
</style>
