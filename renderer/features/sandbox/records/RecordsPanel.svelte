<script lang="ts">
  /** The editor of a producer's records. It is not modal, and stays beside the producers' cards so that Send remains in reach. */
  import X from '@lucide/svelte/icons/x';
  import { untrack } from 'svelte';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import SegmentedControl from '../../../ui/controls/SegmentedControl.svelte';
  import Select from '../../../ui/controls/Select.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import { useSandbox } from '../sandbox-store.svelte.ts';
  import ListFields from './ListFields.svelte';
  import PatternFields from './PatternFields.svelte';
  import type { RecordsEditor } from './records-editor.svelte.ts';

  const { labStore, cursor } = useLabWindow();
  const sandbox = useSandbox();
  const { t, format } = useText();
  /** The editor in which Pattern was chosen over a stored list. A look at the other mode must not discard that list. */
  let askingEditor: RecordsEditor | undefined = $state.raw();

  /** Focuses the first field, and ends the editing when the panel disappears, as it does when another client is selected. */
  function holdEditor(panel: HTMLElement, editor: RecordsEditor) {
    const opener = document.activeElement;
    panel.querySelector<HTMLElement>('input[type="text"]:enabled:not(header *), textarea')?.focus();
    return () => {
      const hasLostFocus = document.activeElement === document.body || panel.contains(document.activeElement);
      if (hasLostFocus && opener instanceof HTMLElement) opener.focus({ preventScroll: true });
      // During a teardown, Svelte returns the state from before the change.
      queueMicrotask(() => sandbox.closeRecords(editor));
    };
  }

  function closeOnEscape(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || event.isComposing || event.defaultPrevented) return;
    // An open dropdown takes the key.
    if (event.target instanceof Element && event.target.matches('[aria-haspopup][aria-expanded="true"]'))
      return;
    event.preventDefault();
    sandbox.closeRecords();
  }

  function openDroppedFile(event: DragEvent): void {
    const file = event.dataTransfer?.files[0];
    if (file === undefined) return;
    event.preventDefault();
    void sandbox.recordsEditor?.openFile(file);
  }

  function replaceList(editor: RecordsEditor): void {
    askingEditor = undefined;
    editor.choose({ mode: 'pattern' });
  }

  /** Moves the focus from a button that is about to disappear, so that Escape still reaches the panel. */
  function focusPanel(button: HTMLElement): void {
    button.closest<HTMLElement>('[role="dialog"]')?.focus();
  }

  function answer(editor: RecordsEditor, button: HTMLElement, position: number): void {
    focusPanel(button);
    editor.answer(position);
  }

  async function restartAutoSends({ stoppedIds }: RecordsEditor, button: HTMLElement): Promise<void> {
    focusPanel(button);
    for (const id of stoppedIds.toReversed())
      if (!(await sandbox.useRecords({ id }, 'producers.startAuto'))) return;
  }

  function listTopics(...shown: string[]) {
    const own = labStore.sandboxTopics.value.flatMap(({ name, isForeign }) => (isForeign ? [] : name));
    return [...new Set([...shown, ...own])].map((name) => ({ value: name, label: name }));
  }
</script>

{#snippet panel(editor: RecordsEditor, process: ProcessView)}
  {const title = $derived(t('compose.title', { process: toProcessLabel(editor.processId) }))}
  {const { topic: ownTopic, list } = $derived(process.settings)}
  {const isAsking = $derived(askingEditor === editor && editor.mode === 'list' && list !== undefined)}
  {#snippet sending()}
    <Select
      label={t('topic.label')}
      isInline
      isMono
      options={listTopics(ownTopic, editor.topic ?? ownTopic)}
      value={editor.topic ?? ownTopic}
      onChange={(topic) => editor.choose({ topic: topic === ownTopic ? undefined : topic })}
    />
    <div class="count">
      <TextField
        label={t('compose.count')}
        isInline
        isMono
        value={editor.count}
        onInput={(count) => editor.type({ count })}
      />
    </div>
  {/snippet}
  <div
    class="panel"
    role="dialog"
    aria-label={title}
    aria-busy={editor.isLoading || editor.isSaving}
    tabindex="-1"
    data-no-image
    data-drop-zone
    onkeydown={closeOnEscape}
    onfocusout={() => void editor.commit()}
    ondrop={openDroppedFile}
    {@attach (element) => untrack(() => holdEditor(element, editor))}
  >
    <header>
      <h2 class="space truncate" title={t('compose.kept')}>{title}</h2>
      <SegmentedControl
        label={t('compose.mode')}
        options={(['pattern', 'list'] as const).map((value) => ({
          value,
          label: t(`compose.mode.${value}`),
        }))}
        value={isAsking ? 'pattern' : editor.mode}
        onChange={(mode) => {
          askingEditor = mode === 'pattern' && list ? editor : undefined;
          if (!askingEditor && mode !== editor.mode) editor.choose({ mode });
        }}
      />
      <IconButton icon={X} label={t('ui.close')} onclick={() => sandbox.closeRecords()} />
    </header>
    {#if isAsking && list}
      <div class="button-row" style:align-items="center">
        <p class="space">{t('compose.patternReplaces', { count: list.count })}</p>
        <Button onclick={() => replaceList(editor)}>{t('compose.replaceList')}</Button>
      </div>
    {:else if editor.mode === 'pattern'}
      <PatternFields {editor} {sending} />
    {:else}
      <ListFields {editor} {process} {sending} />
    {/if}
    {#if editor.problem}
      <p role="alert">{format(editor.problem)}<br>{t('compose.unchanged')}</p>
      {#if editor.isHeaderUnclear}
        <div class="button-row">
          {#each [false, true] as hasHeader (hasHeader)}
            <Button
              onclick={(event) => {
                focusPanel(event.currentTarget);
                editor.chooseHeader(hasHeader);
              }}
            >
              {t(hasHeader ? 'compose.firstIsHeader' : 'compose.firstIsRecord')}
            </Button>
          {/each}
        </div>
      {:else if editor.question}
        {const { position, count } = $derived(editor.question)}
        <div class="button-row">
          {#if position > 0}
            <Button onclick={(event) => answer(editor, event.currentTarget, position)}>
              {t('compose.continue', { number: position + 1, isAtEnd: String(position === count) })}
            </Button>
          {/if}
          <Button onclick={(event) => answer(editor, event.currentTarget, 0)}>
            {t('compose.sendAll', { count })}
          </Button>
        </div>
      {/if}
    {:else if list && editor.mode === 'list' && !isAsking && !editor.isLoading && editor.text.trim() === ''}
      <p class="note" aria-live="polite">{t('compose.listStays')}</p>
    {/if}
    {#if editor.stoppedIds.length > 0}
      <p class="note" aria-live="polite">
        {t('compose.autoStopped')}
        <button
          type="button"
          class="link"
          onclick={(event) => void restartAutoSends(editor, event.currentTarget)}
        >
          {t('compose.restartAuto')}
        </button>
      </p>
    {/if}
  </div>
{/snippet}

<!-- The block is created again for each editor, and keeps its own until it is destroyed. -->
{#each sandbox.recordsEditor ? [sandbox.recordsEditor] : [] as editor (editor)}
  {#if sandbox.process?.id === editor.processId && !cursor.isPast}
    {@render panel(editor, sandbox.process)}
  {/if}
{/each}

<style>
  .panel {
    position: absolute;
    inset: auto var(--gutter) var(--gutter) var(--records-left, 19.75rem);
    z-index: var(--z-popover);
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    max-width: 46.5rem;
    max-height: calc(100% - 2 * var(--gutter));
    padding: 8px 14px 10px;
    overflow-y: auto;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    outline: none;
    background: var(--bg-2);
    box-shadow: var(--shadow-2);
  }
  header {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  h2 {
    font-size: var(--fs-lead);
    font-weight: var(--fw-strong);
  }
  .count {
    --field-width: 3.5rem;
  }
  p {
    color: var(--status-aborted);
    overflow-wrap: anywhere;
  }
  .note {
    color: var(--text-1);
  }
  /* There is no room beside the cards, so the editor follows them. */
  @media (max-width: 799px) {
    .panel {
      position: static;
      max-height: none;
    }
  }
</style>
