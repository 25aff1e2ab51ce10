<script lang="ts">
  /** The author's notes on a step's positions and on the records that it draws. The last step lists every record's note. */
  import StickyNote from '@lucide/svelte/icons/sticky-note';
  import { isSamePartition, partitionName } from '#core/base/topic-partition.ts';
  import { findStepIndex, type Note, type Scene, type Story } from '#core/lab-api/views/story-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';

  type RecordNote = Exclude<Note, { seq: number }>;

  interface Props {
    readonly story: Story;
    /** −1 if the story has no steps. */
    readonly index: number;
    readonly scene: Scene | undefined;
  }

  const { story, index, scene }: Props = $props();
  const labWindow = useLabWindow();
  const { t } = useText();
  const lanes = $derived.by(() => {
    if (scene?.diagram === 'fencing') return scene.lanes;
    return scene?.diagram === 'lanes' ? scene.panels.flatMap(({ view }) => view) : [];
  });
  const notes = $derived(
    story.notes.filter((note) =>
      'seq' in note
        ? findStepIndex(story, note.seq) === index
        : index === story.steps.length - 1 || findBatch(note),
    ),
  );

  function findBatch(note: RecordNote) {
    return lanes
      .find((lane) => isSamePartition(lane, note))
      ?.batches.find(({ baseOffset, lastOffset }) => baseOffset <= note.offset && note.offset <= lastOffset);
  }

  function open(note: RecordNote): void {
    const { topic, partition, offset } = note;
    const baseOffset = findBatch(note)?.baseOffset;
    if (baseOffset === undefined) void labWindow.openOffset({ topic, partition }, offset);
    else labWindow.selection.select({ kind: 'batch', topic, partition, baseOffset, offset });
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
    align-items: center;
    gap: 8px;
    min-height: 24px;
  }
  li > :global(:is(svg, button)) {
    flex: none;
  }
  p {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    user-select: text;
  }
</style>
