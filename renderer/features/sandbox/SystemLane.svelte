<script lang="ts">
  /** A lane of the system view, which asks for its records once it is scrolled near the screen. */
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { getCardGeometry, type LaneSize } from '../../drawings/lane/lane-geometry.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Lanes from '../processes/Lanes.svelte';

  interface Props {
    readonly lane: LaneView;
    readonly size: LaneSize;
    readonly marksBlocking: boolean | undefined;
  }

  const { lane, size, marksBlocking }: Props = $props();
  const { labStore } = useLabWindow();
  const { t } = useText();
  const topic = $derived(lane.topic);
  let hasBeenNear = $state(false);
  // It keeps them afterwards, so that the lanes above the screen keep their heights.
  $effect(() => (hasBeenNear ? labStore.holdRecords(topic) : undefined));

  function watchDistance(element: HTMLElement): () => void {
    const observer = new IntersectionObserver(
      (entries) => (hasBeenNear ||= entries.some(({ isIntersecting }) => isIntersecting)),
      { root: element.closest('[data-scroller]'), rootMargin: '150px' },
    );
    observer.observe(element);
    return () => observer.disconnect();
  }
</script>

<div class="holder" {@attach watchDistance}>
  {#if lane.isUnread}
    <p class="lane faint" data-unread style:height="{getCardGeometry(false).height}px">{t('ui.loading')}</p>
  {:else}
    <Lanes lanes={[lane]} {size} {marksBlocking} />
  {/if}
</div>

<style>
  .holder {
    min-width: 0;
  }
  p {
    display: grid;
    place-content: center;
  }
</style>
