<script lang="ts">
  /** The demo's secondary controls: automatic play, the course's protocol, Back and Start over. */
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import Play from '@lucide/svelte/icons/play';
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import Square from '@lucide/svelte/icons/square';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import CourseProtocolButton from './CourseProtocolButton.svelte';

  const { demo, slider } = useLabWindow();
  const text = useText();
  const next = $derived(demo.next);
</script>

<div class="quiet">
  {#if next.kind === 'act' || next.kind === 'wait'}
    <Button
      kind="quiet"
      size="small"
      icon={demo.isPlaying ? Square : Play}
      data-play
      onclick={() => (demo.isPlaying ? demo.stopPlaying() : void demo.play())}
    >
      {text.t(demo.isPlaying ? 'demo.stop' : demo.hasStarted ? 'demo.continuePlaying' : 'demo.play')}
    </Button>
  {/if}
  <CourseProtocolButton />
  {#if demo.hasStarted}
    <Button
      kind="quiet"
      size="small"
      icon={ChevronLeft}
      keyHint="←"
      disabled={demo.shownStep === 0 || !slider.hasHistory}
      title={slider.hasHistory ? undefined : text.t('slider.noHistory')}
      onclick={() => void demo.back()}
    >
      {text.t('demo.back')}
    </Button>
    {#if next.kind !== 'startOver'}
      <IconButton
        size="small"
        icon={RotateCcw}
        label={text.t('demo.startOver')}
        onclick={() => void demo.reset()}
      />
    {/if}
  {/if}
</div>

<style>
  .quiet {
    display: flex;
    flex: none;
    align-items: center;
    gap: 2px;
  }
</style>
