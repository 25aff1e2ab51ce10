<script lang="ts">
  import Presentation from '@lucide/svelte/icons/presentation';
  import Search from '@lucide/svelte/icons/search';
  import Glyph from '../../drawings/glyphs/Glyph.svelte';
  /** The title bar: broker status, command palette, transaction version, presenter mode and language. */
  import LanguageControl from '../../features/settings/LanguageControl.svelte';
  import TransactionVersionControl from '../../features/settings/TransactionVersionControl.svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { formatShortcut } from '../../ui/shortcuts.ts';
  import Term from '../../ui/terms/Term.svelte';
  import { useLabWindow } from '../lab-window.svelte.ts';

  const { session, panels, layout } = useLabWindow();
  const text = useText();
  const lab = $derived(session.lab);
  const isUp = $derived(session.connectionState === 'connected' && lab?.broker.state === 'running');
</script>

<div class="bar">
  <span class="wordmark"
    ><Glyph name="fenced" size={20} isInherited /><span>{text.t('app.wordmark')}</span></span
  >
  {#if lab}
    <ul class="facts">
      <li>
        <i class={{ up: isUp }}></i>
        <span class="mono">{lab.bootstrap}</span>
        {#if session.connectionState === 'lost'}
          <span>{text.t('bar.disconnected')}</span>
        {:else if lab.broker.state !== 'running'}
          <span>{text.t('broker.state', { state: lab.broker.state })}</span>
        {/if}
      </li>
      <li class="rules">{text.t('bar.rules', { version: lab.kafkaVersion })}</li>
      <li class="version">
        <Term id="transactionVersion"
          >{text.t('bar.transactionVersion', { version: lab.transactionVersion })}</Term
        >
      </li>
    </ul>
  {/if}
  <span class="space"></span>
  <button type="button" class="search" onclick={() => panels.togglePalette()}>
    <Search size={14} strokeWidth={1.5} aria-hidden="true" />
    <span>{text.t('bar.search')}</span>
    <kbd>{formatShortcut('Ctrl K')}</kbd>
  </button>
  {#if lab}
    <TransactionVersionControl />
  {/if}
  <Button
    size="small"
    icon={Presentation}
    isPressed={layout.isPresenting}
    onclick={() => layout.togglePresenting()}
  >
    {text.t('demo.present')}
  </Button>
  <LanguageControl />
</div>

<style>
  .bar {
    display: flex;
    align-items: center;
    gap: 10px;
    height: 100%;
    padding: 0 10px 0 15px;
    border-bottom: 1px solid var(--line);
    background: var(--bg-0);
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
  .facts {
    display: flex;
    min-width: 0;
    margin-left: 16px;
    overflow: hidden;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  li {
    display: flex;
    align-items: center;
    gap: 6px;
    height: 18px;
    padding: 0 10px;
    border-left: 1px solid var(--line);
    white-space: nowrap;
  }
  i {
    width: 7px;
    height: 7px;
    border-radius: 50%;
    background: var(--status-aborted);
  }
  i.up {
    background: var(--process-running);
  }
  .search {
    display: flex;
    align-items: center;
    gap: 8px;
    flex: 0 1 344px;
    min-width: 180px;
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
  @media (max-width: 1100px) {
    .rules,
    .version {
      display: none;
    }
  }
</style>
