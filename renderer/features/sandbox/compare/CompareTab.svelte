<script lang="ts">
  /** Compares several values of one setting on the selected producer's records. */
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailureLine } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import { takePickedFiles } from '../../../ui/picked-files.ts';
  import CompareForm from './CompareForm.svelte';
  import CompareResult from './CompareResult.svelte';
  import { useCompare } from './compare-store.svelte.ts';

  const { cursor } = useLabWindow();
  const compare = useCompare();
  const { job, latest } = compare;
  const text = useText();
  const { t } = text;
  const needsList = $derived(!compare.producer?.settings.list && !job.isRunning && !cursor.isPast);
  let picker: HTMLInputElement;

  function openPickedFile(event: { currentTarget: HTMLInputElement }): void {
    const [file] = takePickedFiles(event);
    if (file) void compare.editList(file);
  }

  function openDroppedFile(event: DragEvent): void {
    const file = event.dataTransfer?.files[0];
    if (!file || !needsList) return;
    event.preventDefault();
    void compare.editList(file);
  }
</script>

{#snippet listButtons()}
  <div class="button-row">
    <Button
      kind={compare.producer ? 'normal' : 'primary'}
      isBusy={compare.isOpening}
      onclick={() => picker.click()}
      >{t('compose.openFile')}</Button
    >
    <Button onclick={() => compare.editList()}>{t('compare.paste')}</Button>
  </div>
{/snippet}

<input bind:this={picker} type="file" hidden onchange={openPickedFile}>
<KnownContent known={latest.known}>
  <CompareForm noProducer={latest.value && needsList ? listButtons : undefined} />
  {#if job.failure}
    <div class="failure">
      <ErrorBlock isBar title={t('compare.failed')} text={formatFailureLine(job.failure, text)} />
    </div>
  {/if}
  {#if latest.value}
    <CompareResult view={latest.value} />
  {:else}
    <section
      class="fill-column start"
      aria-label={t('compare.empty')}
      data-drop-zone={needsList || undefined}
      ondrop={openDroppedFile}
    >
      <EmptyState title={t('compare.empty')} text={t('compare.empty.body')}>
        {#if needsList}
          {@render listButtons()}
        {/if}
      </EmptyState>
    </section>
  {/if}
</KnownContent>

<style>
  .button-row {
    --h-control-lg: var(--h-control);
  }
  .failure {
    padding: 4px 16px 0;
    overflow-wrap: anywhere;
  }
  .start {
    position: relative;
    margin: 8px;
  }
</style>
