<script lang="ts">
  /** The notes of the step on screen, including those that are not exported yet. */
  import Pencil from '@lucide/svelte/icons/pencil';
  import StickyNote from '@lucide/svelte/icons/sticky-note';
  import { partitionName } from '#core/base/topic-partition.ts';
  import { isNoteOfRun, type Note } from '#core/lab-api/views/story-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import { hasRecordAt } from '../../logs/paging/batch-slices.ts';
  import { findBatch, listNotes, type RecordNote } from '../step-notes.ts';
  import { useReplay } from './replay-store.svelte.ts';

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
  const notes = $derived(
    listNotes({ notes: own, steps: replay.steps }, shown?.index ?? replay.index, shown?.scene),
  );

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
  <ul aria-label={t('replay.notes')}>
    {#each notes as note, i (i)}
      <li>
        <StickyNote size={14} aria-hidden="true" />
        {#if 'topic' in note}
          <button type="button" class="link" onclick={() => open(note)}>
            {t('replay.record', { partition: partitionName(note), offset: note.offset })}
          </button>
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
  p {
    flex: 1 24ch;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    user-select: text;
  }
</style>
