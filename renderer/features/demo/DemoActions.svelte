<script lang="ts">
  /** The actions that the demo offers now. */
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import FastForward from '@lucide/svelte/icons/fast-forward';
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import Rows2 from '@lucide/svelte/icons/rows-2';
  import Search from '@lucide/svelte/icons/search';
  import Skull from '@lucide/svelte/icons/skull';
  import type { DemoAction, DemoView } from '#core/lab-api/views/demo-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import type { Icon } from '../../ui/icon.ts';

  interface Choice {
    readonly label: string;
    readonly icon: Icon;
    /** Omitted for the default choice, which is `demo.advance()`. */
    readonly run?: () => unknown;
  }

  /** `isQuiet` gives no action the emphasis of a primary button. */
  const { view, isQuiet = false }: { readonly view: DemoView; readonly isQuiet?: boolean } = $props();
  const { demo, session } = useLabWindow();
  const text = useText();
  const ICONS: { readonly [Kind in DemoAction['kind']]: Icon } = {
    start: Play,
    open: ChevronRight,
    kill: Skull,
    pause: Pause,
    resume: Play,
    restart: RotateCcw,
    skipToTimeout: FastForward,
    commit: ChevronRight,
    send: ChevronRight,
    compare: Rows2,
  };

  const next = $derived(demo.next);
  const otherKey = $derived(view.situation === 'open' ? text.t('demo.killKey') : undefined);
  const choices = $derived.by((): readonly Choice[] => {
    if (next.kind === 'forward')
      return [{ label: text.t('demo.forward', { step: demo.shownStep + 1 }), icon: ChevronRight }];
    if (next.kind === 'wait') return [{ label: text.t('demo.inProgress'), icon: ChevronRight }];
    const offered = view.actions.map((action) => ({
      label: text.t(`demo.action.${action.kind}`, action),
      icon: ICONS[action.kind],
      ...(next.kind === 'act' && action === next.action ? {} : { run: () => demo.act(action) }),
    }));
    if (next.kind === 'startOver')
      return [{ label: text.t('demo.startOver'), icon: RotateCcw, run: () => demo.reset() }];
    const { outcome, untriedPath } = demo;
    if (outcome === undefined) return offered;
    return [
      ...offered,
      {
        label: text.t(outcome.kind === 'batch' ? 'demo.inspectMarker' : 'demo.inspectRejection', {
          situation: view.situation,
        }),
        icon: Search,
        ...(next.kind !== 'inspect' && { run: () => demo.inspect() }),
      },
      {
        label: text.t(`demo.try.${untriedPath}`),
        icon: ICONS[untriedPath],
        run: () => demo.tryPath(untriedPath),
      },
    ];
  });
</script>

<fieldset aria-label={text.t('demo.actions')}>
  <!-- Keyed by position, so that keyboard focus survives a step. -->
  {#each choices as { label, icon, run }, index (index)}
    <Button
      kind={!isQuiet && (run === undefined || view.situation === 'open') ? 'primary' : 'normal'}
      {icon}
      keyHint={run === undefined ? 'Space' : otherKey}
      data-primary={run === undefined ? '' : undefined}
      isBusy={demo.isBusy || next.kind === 'wait'}
      onclick={() => void (run ? run() : demo.advance())}
    >
      {label}
    </Button>
  {/each}
  {#if session.lacks('control') &&
    next.kind === 'act' &&
    ['paused', 'killed', 'exited'].includes(view.situation)}
    <Button icon={FastForward} disabled title={text.t('remoteLab.noSkip')}
      >{text.t('demo.action.skipToTimeout')}</Button
    >
  {/if}
</fieldset>

<style>
  fieldset {
    display: flex;
    align-items: center;
    flex: none;
    flex-wrap: wrap;
    max-width: 100%;
    gap: 8px;
    margin: 0;
    padding: 0;
    border: 0;
  }
</style>
