<script lang="ts">
  /** Moves through a replay: Back, a track with its turning points, a counter that opens all steps, and Next. */
  import ChevronUp from '@lucide/svelte/icons/chevron-up';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Flyout from '../../../ui/overlays/Flyout.svelte';
  import { chooseTurningPoints, locateStep, type OutlineStep } from './outline.ts';
  import StepList from './StepList.svelte';

  interface Props {
    readonly steps: readonly OutlineStep[];
    readonly index: number;
    readonly nextIndex: number;
    readonly onShow: (index: number) => void;
  }

  /** Steps that are closer than this cannot be pressed, so only the turning points get a dot. */
  const DOT_SPACING_MIN_PX = 24;

  const { steps, index, nextIndex, onShow }: Props = $props();
  const { t } = useText();
  let width = $state(0);
  let isListOpen = $state(false);
  const points = $derived(chooseTurningPoints(steps, width, t));
  const isLast = $derived(nextIndex === steps.length);
  const locate = (step: number) => locateStep(step, steps.length, width);

  function choose(step: number): void {
    isListOpen = false;
    onShow(step);
  }
</script>

<nav aria-label={t('replay.steps')}>
  <Button isRepeatable disabled={index === 0} onclick={() => onShow(index - 1)}>{t('replay.back')}</Button>
  <div class="track" style:--inset="{locate(0)}px" bind:clientWidth={width}>
    {#each steps as { headline }, step}
      {const point = $derived(points.find((each) => each.index === step))}
      {#if point || locate(1) - locate(0) >= DOT_SPACING_MIN_PX}
        <button
          type="button"
          title={headline}
          aria-current={step === index ? 'step' : undefined}
          tabindex={point ? 0 : -1}
          style:left="{locate(step)}px"
          style:--color={point?.color}
          onclick={() => onShow(step)}
        >
          {#if point}
            <span style:margin-left="{point.left - locate(step)}px" style:width="{point.width}px"
              >{point.label}</span
            >
          {/if}
        </button>
      {/if}
    {/each}
    <i style:left="{locate(index)}px"></i>
  </div>
  <Flyout
    label={t('stepper.step', { step: index + 1, count: steps.length })}
    name={t('replay.steps')}
    side="above"
    icon={ChevronUp}
    bind:isOpen={isListOpen}
  >
    <StepList {steps} {index} onShow={choose} />
  </Flyout>
  <Button kind="primary" data-primary isRepeatable={!isLast} onclick={() => onShow(isLast ? 0 : nextIndex)}>
    {t(isLast ? 'replay.restart' : 'replay.next')}
  </Button>
</nav>

<style>
  nav {
    --h-control: var(--h-control-lg);
    position: sticky;
    bottom: 0;
    z-index: var(--z-sticky);
    display: grid;
    flex: none;
    grid-template-columns: 4.5rem minmax(0, 1fr) minmax(9.25rem, auto) 5.5rem;
    align-items: center;
    gap: 2px 10px;
    padding-block: 2px 6px;
    background: var(--bg-1);
  }
  .track {
    position: relative;
    height: 44px;
    overflow-x: clip;
  }
  .track::before {
    content: "";
    position: absolute;
    inset: 11px var(--inset) auto;
    border-top: 2px solid var(--line-control);
  }
  button,
  i {
    position: absolute;
    display: grid;
    place-content: center;
    width: 24px;
    height: 24px;
    margin-left: -12px;
    padding: 0;
    border-radius: 50%;
  }
  button::before {
    content: "";
    border: 4px solid var(--color, var(--line-control));
    border-radius: 50%;
  }
  button:is(:hover, :has(span))::before {
    border-width: 7px;
  }
  i {
    border: 2px solid var(--accent);
    pointer-events: none;
  }
  span {
    position: absolute;
    top: 100%;
    left: 50%;
    font-size: 13px;
    line-height: 20px;
    white-space: nowrap;
  }
  [aria-current] {
    font-weight: var(--fw-strong);
  }
  @media (width < 40rem) {
    nav {
      grid-template-columns: 4.5rem minmax(0, 1fr) 5.5rem;
      padding-top: 6px;
      border-top: 1px solid var(--line);
    }
    .track {
      grid-area: 1 / 1 / auto / -1;
    }
  }
</style>
