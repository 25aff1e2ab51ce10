<script lang="ts">
  /** Edits the note of one position or record. Every change is stored at once, so closing the dialog loses nothing. */
  import { STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
  import { combineKnown } from '../../../app/connection/live-view.svelte.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import TextArea from '../../../ui/controls/TextArea.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import Dialog from '../../../ui/overlays/Dialog.svelte';
  import { createPinFormatter } from './format-pin.ts';

  const labWindow = useLabWindow();
  const { draft } = labWindow.snapshots;
  const { t } = useText();
  const pin = $derived(draft.editedPin);
</script>

<Dialog
  isOpen={pin !== null}
  title={t('notes.title')}
  description={t('notes.purpose')}
  onClose={() => draft.finishEditing()}
>
  {#if pin !== null}
    <KnownContent known={combineKnown(...draft.views)}>
      <TextArea
        label={createPinFormatter(labWindow, t)(pin)}
        value={draft.findNote(pin) ?? ''}
        rows={4}
        maxLength={STORY_LIMITS.text}
        onInput={(text) => draft.setNote(pin, text)}
      />
    </KnownContent>
  {/if}
  {#if draft.isUnsaved}
    <ErrorBlock isBar title={t('notes.unsaved')} />
  {/if}
  {#snippet actions()}
    <Button kind="primary" onclick={() => draft.finishEditing()}>{t('notes.done')}</Button>
  {/snippet}
</Dialog>
