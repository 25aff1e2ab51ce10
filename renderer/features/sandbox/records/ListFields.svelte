<script lang="ts">
  /** The text of a list, the choices of how it is read, and the resulting records. */
  import type { Snippet } from 'svelte';
  import { LIST_FORMS } from '#core/lab-api/records/record-list.ts';
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Select from '../../../ui/controls/Select.svelte';
  import TextArea from '../../../ui/controls/TextArea.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import { takePickedFiles } from '../../../ui/picked-files.ts';
  import { useSandbox } from '../sandbox-store.svelte.ts';
  import ListPreview from './ListPreview.svelte';
  import RecentLists from './RecentLists.svelte';
  import { EDITABLE_LENGTH_MAX, type RecordsEditor } from './records-editor.svelte.ts';

  interface Props {
    readonly editor: RecordsEditor;
    readonly process: ProcessView;
    /** The fields that a pattern has too. */
    readonly sending: Snippet;
  }

  const SHOWN_LENGTH_MAX = 4000;

  const { editor, process, sending }: Props = $props();
  const sandbox = useSandbox();
  const { t } = useText();
  const { text, choices, records } = $derived(editor);
  const isLong = $derived(text.length > EDITABLE_LENGTH_MAX);
  const form = $derived(choices.form ?? editor.reading?.reading.form);
  const keyFields = $derived(editor.reading?.keyFields ?? []);
  let picker: HTMLInputElement;

  /** Keeps a long text out of the field, and reads a text that replaces the whole list afresh. */
  function paste(event: ClipboardEvent & { currentTarget: HTMLTextAreaElement }): void {
    const pasted = event.clipboardData?.getData('text/plain') ?? '';
    // The selection refers to the field's value, in which each CRLF of `text` is one character.
    const { value, selectionStart, selectionEnd } = event.currentTarget;
    const [before, after] = [value.slice(0, selectionStart), value.slice(selectionEnd)];
    const isWhole = isLong || (before + after).trim() === '';
    if (pasted === '' || (!isWhole && pasted.length <= EDITABLE_LENGTH_MAX)) return;
    event.preventDefault();
    if (isWhole) editor.replaceText(pasted);
    else editor.choose({ text: before + pasted + after });
  }

  function openPickedFile(event: { currentTarget: HTMLInputElement }): void {
    const [file] = takePickedFiles(event);
    if (file) void editor.openFile(file);
  }
</script>

<TextArea
  label={t('compose.text')}
  isLabelHidden
  isMono
  keepsLines={text !== ''}
  rows={5}
  readonly={isLong || editor.isLoading}
  placeholder={editor.isLoading ? undefined : t('compose.textHint')}
  value={isLong ? `${text.slice(0, SHOWN_LENGTH_MAX)}…` : text}
  onInput={(typed) => editor.type({ text: typed })}
  onpaste={paste}
/>
{#if isLong}
  <p class="faint">{t('compose.tooLong')}</p>
{/if}
<div class="row">
  <input bind:this={picker} type="file" hidden onchange={openPickedFile}>
  <Button onclick={() => picker.click()}>{t('compose.openFile')}</Button>
  <span class="name truncate faint" title={editor.fileName}>{editor.fileName}</span>
  {@render sending()}
</div>
{#if text === '' && !editor.isLoading}
  <RecentLists {editor} />
{:else if text !== ''}
  <div class="row">
    {#if !editor.problem && editor.reading}
      <b role="status">{t('compose.recordCount', { count: records.length })}</b>
    {/if}
    <Select
      label={t('compose.form')}
      isInline
      options={[
        ...(form ? [] : [{ value: '' as const, label: t('compose.form.none') }]),
        ...LIST_FORMS.map((value) => ({ value, label: t(`compose.form.${value}`) })),
      ]}
      value={form ?? ''}
      onChange={(chosen) =>
        editor.choose({ choices: chosen === '' ? {} : { form: chosen, hasHeader: choices.hasHeader } })}
    />
    {#if form === 'lines'}
      <div style:--field-width="5.5rem">
        <TextField
          label={t('compose.keySeparator')}
          isInline
          isMono
          maxLength={100}
          placeholder={t('compose.keySeparatorHint')}
          value={choices.keySeparator ?? ''}
          onInput={(keySeparator) => editor.type({ choices: { ...choices, keySeparator } })}
        />
      </div>
    {:else if keyFields.length > 0 || choices.keyField !== undefined}
      <Select
        label={t('compose.key')}
        isInline
        isMono
        options={[...new Set(['', ...keyFields])].map((value) => ({
          value,
          label: value || t('compose.nullKey'),
        }))}
        value={choices.keyField ?? ''}
        onChange={(name) => editor.choose({ choices: { ...choices, keyField: name || undefined } })}
      />
    {/if}
    {#if form?.startsWith('table') && !editor.isHeaderUnclear}
      <label>
        <input
          type="checkbox"
          checked={choices.hasHeader !== false}
          onchange={({ currentTarget }) => editor.chooseHeader(currentTarget.checked)}
        >
        {t('compose.hasHeader')}
      </label>
    {/if}
  </div>
  {#if !editor.problem && editor.reading?.ignoredFields?.length}
    <p class="faint">
      {editor.reading.isReordered ? t('compose.reordered') : ''}
      {t('compose.ignoredFields', { names: editor.reading.ignoredFields.join(', ') })}
    </p>
  {/if}
{/if}
{#if records.length > 0 && process.list}
  <ListPreview {records} position={process.list.position} />
  <div class="row">
    {#if process.list.position > 0 && !editor.question}
      <button
        type="button"
        class="link"
        onclick={() => void sandbox.useRecords(process, 'producers.rewindList')}
      >
        {t('compose.rewindHint')}
      </button>
    {/if}
    <span class="space"></span>
    <span class="faint">{t('compose.kept')}</span>
  </div>
{/if}

<style>
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 14px;
  }
  input {
    margin: 0 2px 0 0;
    vertical-align: -2px;
    accent-color: var(--accent);
  }
  .name {
    flex: 1 1 0;
  }
  .faint {
    font-size: var(--fs-dense);
  }
</style>
