<script lang="ts">
  /** The title bar: the source and its state, command palette, transaction version, export, presenter view, language and settings. */

  import Download from '@lucide/svelte/icons/download';
  import Presentation from '@lucide/svelte/icons/presentation';
  import Search from '@lucide/svelte/icons/search';
  import Settings from '@lucide/svelte/icons/settings';
  import Glyph from '../../drawings/glyphs/Glyph.svelte';
  import LanguageControl from '../../features/settings/LanguageControl.svelte';
  import TransactionVersionControl from '../../features/settings/TransactionVersionControl.svelte';
  import SourceFacts from '../../features/sources/SourceFacts.svelte';
  import SourceSelector from '../../features/sources/SourceSelector.svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import { formatShortcut } from '../../ui/shortcuts.ts';
  import { useLabWindow } from '../lab-window.svelte.ts';

  const labWindow = useLabWindow();
  const { session, source, panels } = labWindow;
  const text = useText();
  const lab = $derived(session.lab);
  const isStart = $derived(labWindow.area === 'start');
  /** A lesson's pages do not need the source menu. Its shortcut still works. */
  const isLesson = $derived(labWindow.area === 'course' && labWindow.isLessonShown);
  /** Lessons and trials run on clusters of their own, so their areas do not show the settings of the lab's cluster. */
  const hasClusterControls = $derived(!isStart && labWindow.area !== 'course' && labWindow.area !== 'verify');
</script>

<div class="bar">
  <span class="wordmark"
    ><Glyph name="fenced" size={20} isInherited /><span>{text.t('app.wordmark')}</span></span
  >
  {#if lab && (!isLesson || panels.isSourceMenuOpen)}
    <SourceSelector />
    <SourceFacts {lab} {hasClusterControls} />
  {/if}
  <div class="actions">
    <span class="space"></span>
    <button type="button" class="search" onclick={() => panels.togglePalette()}>
      <Search size={14} strokeWidth={1.5} aria-hidden="true" />
      <span>{text.t('bar.search')}</span>
      <kbd>{formatShortcut('Ctrl K')}</kbd>
    </button>
    {#if lab && source.capabilities.hasBrokerControl && hasClusterControls}
      <TransactionVersionControl />
    {/if}
    {#if !isStart}
      <Button size="small" icon={Download} disabled={lab === null} onclick={() => labWindow.openExport()}>
        {text.t('export.action')}
      </Button>
      <Button
        size="small"
        icon={Presentation}
        isPressed={labWindow.isPresenting}
        onclick={() => labWindow.togglePresenting()}
      >
        {text.t('demo.present')}
      </Button>
    {/if}
    <LanguageControl />
    <IconButton
      icon={Settings}
      label={text.t('area.settings')}
      keyHint={formatShortcut('Ctrl ,')}
      aria-current={labWindow.area === 'settings' ? 'page' : undefined}
      onclick={() => labWindow.goTo('settings')}
    />
  </div>
</div>

<style>
  .bar {
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: var(--h-titlebar);
    padding: 0 10px 0 15px;
    border-bottom: 1px solid var(--line);
    background: var(--bg-0);
  }
  .actions {
    display: contents;
  }
  .wordmark {
    display: inline-flex;
    align-items: center;
    gap: 9px;
    color: var(--brand);
    font: var(--fw-strong) 0.9375rem / 1 var(--font-mono);
    letter-spacing: -0.01em;
  }
  .wordmark span {
    color: var(--text-1);
  }
  .search {
    display: flex;
    align-items: center;
    gap: 8px;
    flex: 100 1 180px;
    max-width: 344px;
    min-width: 120px;
    height: 26px;
    padding: 0 8px;
    border: 1px solid var(--line);
    border-radius: var(--r-2);
    background: var(--bg-1);
    color: var(--text-3);
    font-size: var(--fs-dense);
    text-align: left;
  }
  .search span {
    flex: 1;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .search:hover {
    border-color: var(--line-strong);
    color: var(--text-2);
  }
  /* Leaves room for the broker count. */
  @media (max-width: 1099px) {
    .wordmark span,
    .search kbd {
      display: none;
    }
    .bar {
      gap: 6px;
    }
    .search {
      flex-basis: 80px;
      min-width: 80px;
    }
  }
  /* The actions move to a second row, rather than push the source's buttons out of view. */
  @media (max-width: 1023px) {
    .bar {
      flex-wrap: wrap;
      padding-block: 4px;
    }
    .actions {
      display: flex;
      flex: auto;
      align-items: center;
      gap: inherit;
    }
    .search {
      width: 80px;
    }
  }
</style>
