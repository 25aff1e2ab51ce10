<script lang="ts">
  /** The controls that move the window through the history of its source: Back, Play, Next and a slider. */
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import StepBack from '@lucide/svelte/icons/step-back';
  import StepForward from '@lucide/svelte/icons/step-forward';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { formatRunTime } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import { formatHeadline } from '../story/moments/format-moment.ts';
  import { drawMoments } from './timeline-strip.ts';

  const labWindow = useLabWindow();
  const { slider, cursor, source, ticker } = labWindow;
  const { t } = useText();
  const KEYS: { readonly [key: string]: () => void } = {
    ArrowLeft: () => slider.back(),
    ArrowDown: () => slider.back(),
    ArrowRight: () => slider.next(),
    ArrowUp: () => slider.next(),
  };
  let width = $state(0);
  let input: HTMLInputElement | undefined = $state();
  const { start, end, moments, canMove } = $derived(slider);
  const marks = $derived(drawMoments(moments, { start, end, width }));
  const endKind = $derived(source.isLive ? 'live' : 'recording');
  const heading = $derived.by(() => {
    if (cursor.shown === null) return t('slider.end', { endKind });
    const time = formatRunTime(Math.max(0, ticker.nowMs - labWindow.runStartMs));
    return t('slider.past', { time, endKind });
  });
  const description = $derived.by(() => {
    if (!labWindow.timeline.isLoaded) return '';
    if (!slider.hasHistory) return t('slider.noHistory');
    if (cursor.shown === null) return moments.length === 0 ? t('timeline.empty') : '';
    const moment = slider.findMoment(cursor.shown);
    if (moment !== undefined) return formatHeadline(moment, t);
    return t(slider.isTruncated ? 'slider.evicted' : 'slider.start');
  });

  /** The arrow keys step between moments, not between events. */
  function onKeyDown(event: KeyboardEvent): void {
    const step = event.altKey ? undefined : KEYS[event.key];
    if (step === undefined) return;
    event.preventDefault();
    step();
  }

  function showEnd(): void {
    slider.seek(null);
    // The button disappears.
    input?.focus();
  }
</script>

<IconButton
  size="small"
  icon={StepBack}
  label={t('slider.back')}
  keyHint="["
  disabled={!canMove}
  onclick={() => slider.back()}
/>
<IconButton
  size="small"
  icon={slider.isPlaying ? Pause : Play}
  label={t(slider.isPlaying ? 'slider.pause' : 'slider.play')}
  disabled={!canMove}
  onclick={() => (slider.isPlaying ? slider.pause() : void slider.play())}
/>
<IconButton
  size="small"
  icon={StepForward}
  label={t('slider.next')}
  keyHint="]"
  disabled={!canMove}
  onclick={() => slider.next()}
/>
{#if slider.isTruncated}
  <span class="evicted" title={t('slider.evicted')}>{t('slider.evictedShort')}</span>
{/if}
<div class="track" aria-busy={cursor.target !== cursor.shown}>
  <div class="marks" bind:clientWidth={width}>
    <svg {width} height="24" aria-hidden="true">
      <line x1="0" x2={width} y1="14" y2="14" />
      {#each marks as { colour, d } (colour)}
        <path {d} stroke="var(--{colour})" fill="var(--{colour})" />
      {/each}
    </svg>
  </div>
  <input
    bind:this={input}
    type="range"
    min={start}
    max={end}
    value={slider.value}
    disabled={!canMove}
    aria-label={t('slider.name')}
    aria-valuetext={[heading, description].filter(Boolean).join(', ')}
    oninput={({ currentTarget }) => slider.drag(currentTarget.valueAsNumber)}
    onkeydown={onKeyDown}
  >
</div>
<div class="status">
  <p class="truncate" title={description}>
    <b>{heading}</b> {description}
  </p>
  {#if cursor.shown !== null}
    <Button
      size="small"
      kind="primary"
      title={source.isLive ? t('slider.commandsDisabled') : undefined}
      onclick={showEnd}
    >
      {t('slider.toEnd', { endKind })}
    </Button>
  {/if}
</div>

<style>
  .track {
    --thumb-width: 8px;
    position: relative;
    flex: 1;
    min-width: 80px;
    height: 24px;
  }
  .marks {
    position: absolute;
    inset: 0 calc(var(--thumb-width) / 2);
  }
  svg {
    display: block;
    overflow: visible;
  }
  line {
    stroke: var(--line-control);
  }
  path {
    stroke-width: 1.5;
  }
  input {
    position: absolute;
    width: 100%;
    height: 100%;
    margin: 0;
    background: none;
    appearance: none;
    cursor: pointer;
  }
  input::-webkit-slider-thumb {
    width: var(--thumb-width);
    height: 22px;
    border: 2px solid var(--accent);
    border-radius: var(--r-1);
    background: var(--accent-tint);
    appearance: none;
  }
  input::-moz-range-thumb {
    box-sizing: border-box;
    width: var(--thumb-width);
    height: 22px;
    border: 2px solid var(--accent);
    border-radius: var(--r-1);
    background: var(--accent-tint);
  }
  input:disabled {
    opacity: 0.3;
    cursor: default;
  }
  .evicted {
    color: var(--text-3);
    white-space: nowrap;
  }
  /* The width is fixed so that the slider does not resize under the pointer. */
  .status {
    display: flex;
    flex: 0 0 44%;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    min-width: 0;
  }
  b {
    margin-right: 4px;
    color: var(--text-1);
    font-variant-numeric: tabular-nums;
  }
</style>
