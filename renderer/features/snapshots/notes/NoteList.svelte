<script lang="ts">
  /** The notes of the selected source, to edit or delete, and the unexported notes of other sources. */
  import Trash from '@lucide/svelte/icons/trash-2';
  import { STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
  import { type Draft, getPinKey, type Note } from '#core/lab-api/views/story-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatDateTime } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import TextArea from '../../../ui/controls/TextArea.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import { keyBy } from '../../../ui/key-by.ts';
  import { createPinFormatter } from './format-pin.ts';

  const labWindow = useLabWindow();
  const { snapshots } = labWindow;
  const { draft } = snapshots;
  const { t } = useText();
  const formatPin = $derived(createPinFormatter(labWindow, t));
  const included = $derived(snapshots.includedNotes);
  const includedKeys = $derived(new Set(included.map(getPinKey)));
  const omitted = $derived(draft.text.notes.filter((note) => !includedKeys.has(getPinKey(note))));
  let deleted: Note | null = $state.raw(null);
  let keyToDiscard: string | null = $state(null);

  function deleteNote(note: Note): void {
    draft.deleteNote(note);
    deleted = note;
  }

  /** The first press only requests confirmation. */
  function discard(key: string): void {
    if (keyToDiscard === key) void labWindow.attempt(() => draft.discard(key));
    keyToDiscard = key;
  }

  function attach(other: Draft): void {
    draft.attach(other);
    void snapshots.plan.reload();
  }

  function restore(note: Note): void {
    draft.setNote(note, note.text);
    deleted = null;
    void snapshots.plan.reload();
  }
</script>

{#snippet list(notes: readonly Note[])}
  {#each keyBy(notes, (note) => getPinKey(note)) as [key, note] (key)}
    <div class="note">
      <TextArea
        label={formatPin(note)}
        value={note.text}
        rows={2}
        maxLength={STORY_LIMITS.text}
        onInput={(text) => draft.setNote(note, text)}
      />
      <IconButton size="small" icon={Trash} label={t('notes.delete')} onclick={() => deleteNote(note)} />
    </div>
  {/each}
{/snippet}

<section aria-label={t('notes.list')}>
  <h3>{t('notes.list')}</h3>
  {@render list(included)}
  {#if omitted.length > 0}
    <details>
      <summary>{t('notes.omitted', { count: omitted.length })}</summary>
      {@render list(omitted)}
    </details>
  {:else if included.length === 0}
    <p>{t('notes.empty')}</p>
  {/if}
  {#if deleted !== null}
    {const note = $derived(deleted)}
    <p role="status">
      {t('notes.deleted')}
      <button type="button" class="link" onclick={() => restore(note)}>{t('notes.undo')}</button>
    </p>
  {/if}
  {#if draft.isUnsaved}
    <ErrorBlock isBar title={t('notes.unsaved')} />
  {/if}
  {#each draft.unexported as other (other.key)}
    {const { key, notes, editedAtMs } = $derived(other)}
    <details>
      <summary>{t('notes.unexported', { count: notes.length, time: formatDateTime(editedAtMs) })}</summary>
      {#each notes as { text }}
        <blockquote>{text}</blockquote>
      {/each}
      {#if draft.listAttachable(other).length > 0}
        <Button size="small" onclick={() => attach(other)}>{t('notes.attach')}</Button>
      {/if}
      <Button size="small" kind={keyToDiscard === key ? 'danger' : 'normal'} onclick={() => discard(key)}>
        {t(keyToDiscard === key ? 'notes.discard.confirm' : 'notes.discard')}
      </Button>
    </details>
  {/each}
</section>

<style>
  section {
    display: grid;
    gap: 6px;
  }
  h3 {
    font-size: inherit;
    font-weight: var(--fw-medium);
  }
  p,
  summary {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  summary {
    padding: 3px 0;
    cursor: pointer;
  }
  .note {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: end;
    gap: 4px;
  }
  blockquote {
    margin: 6px 0;
    padding-left: 8px;
    border-left: 2px solid var(--line-strong);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    user-select: text;
  }
</style>
