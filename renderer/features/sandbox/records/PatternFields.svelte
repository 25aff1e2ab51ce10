<script lang="ts">
  /** The fields of a pattern. They take little height, so that the log stays in view. */
  import { type Snippet, untrack } from 'svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import TextArea from '../../../ui/controls/TextArea.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import type { PatternForm } from './pattern-form.ts';
  import { EDITABLE_LENGTH_MAX, type RecordsEditor } from './records-editor.svelte.ts';

  /** `sending` has the fields that a list has too. */
  const { editor, sending }: { readonly editor: RecordsEditor; readonly sending: Snippet } = $props();
  const { t } = useText();
  const { pattern } = $derived(editor);
  const lineCount = $derived(pattern.value.trim().split('\n').length);
  let isExpanded = $state(untrack(() => pattern.headers + pattern.partition !== ''));

  const type = (changes: Partial<PatternForm>) => editor.type({ pattern: { ...pattern, ...changes } });

  /** JSON lines, and a text that is too long for a pattern, can only be meant as a list. */
  function pasteList(event: ClipboardEvent): void {
    const text = event.clipboardData?.getData('text/plain') ?? '';
    if (text.length <= EDITABLE_LENGTH_MAX && !/^(\{.*\}\r?\n){2}/.test(`${text}\n`)) return;
    event.preventDefault();
    editor.replaceText(text);
  }
</script>

<div class="row">
  <div class="wide">
    <TextField
      label={t('compose.key')}
      isInline
      isMono
      disabled={pattern.isKeyNull}
      value={pattern.isKeyNull ? 'null' : pattern.key}
      onInput={(key) => type({ key })}
    />
  </div>
  <label>
    <input
      type="checkbox"
      checked={pattern.isKeyNull}
      onchange={() => editor.choose({ pattern: { ...pattern, isKeyNull: !pattern.isKeyNull } })}
    >
    {t('compose.nullKey')}
  </label>
  {@render sending()}
</div>
<TextArea
  label={t('compose.value')}
  isInline
  isMono
  rows={Math.min(Math.max(lineCount, 2), 5)}
  value={pattern.value}
  onInput={(value) => type({ value })}
  onpaste={pasteList}
/>
{#if lineCount > 1}
  <p role="status">
    {t('compose.severalLines', { count: lineCount })}
    <button type="button" class="link" onclick={() => editor.replaceText(pattern.value)}>
      {t('compose.asList')}
    </button>
  </p>
{:else if editor.records.length > 0}
  <p role="status">{t('compose.listDropped', { count: editor.records.length })}</p>
{/if}
<div class="row">
  <button type="button" class="link" aria-expanded={isExpanded} onclick={() => (isExpanded = !isExpanded)}>
    {t('compose.more')}
  </button>
  <span class="space"></span>
  <small>{t('compose.placeholderHint', { placeholder: '{n}', letter: '{x}' })}</small>
</div>
{#if isExpanded}
  <div class="row">
    <div class="wide">
      <TextField
        label={t('compose.headers')}
        isInline
        isMono
        placeholder="key=value, …"
        value={pattern.headers}
        onInput={(headers) => type({ headers })}
      />
    </div>
    <div style:--field-width="5.5rem">
      <TextField
        label={t('replicas.partition')}
        isInline
        isMono
        placeholder={t('compose.anyPartition')}
        value={pattern.partition}
        onInput={(partition) => type({ partition })}
      />
    </div>
  </div>
{/if}

<style>
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 14px;
  }
  .wide {
    flex: 1 1 11rem;
  }
  label,
  small {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: var(--hit-min);
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  input {
    width: 16px;
    height: 16px;
    margin: 0;
    accent-color: var(--accent);
  }
</style>
