<script lang="ts">
  /** The result of an experiment that was run again, as on its last slide. */
  import { LiveView } from '../../../../app/connection/live-view.svelte.ts';
  import { useLabWindow } from '../../../../app/lab-window.svelte.ts';
  import { useText } from '../../../../i18n/use-text.svelte.ts';
  import KnownContent from '../../../../ui/KnownContent.svelte';
  import Dialog from '../../../../ui/overlays/Dialog.svelte';
  import { formatNarration } from '../../../story/format-narration.ts';
  import ReplayFigure from '../../../story/replay/ReplayFigure.svelte';
  import { useRerun } from './rerun-store.svelte.ts';

  const { session } = useLabWindow();
  const rerun = useRerun();
  const text = useText();
  const result = new LiveView(null, async () => {
    const story = await session.call('story.read', { subject: 'sandbox' });
    const step = story?.steps.findLast(({ figure }) => figure.results);
    return step ? { ...step, scene: await session.call('story.scene', { figure: step.figure }) } : null;
  });
  const caption = $derived(result.value && formatNarration(result.value.narration, text));
</script>

<Dialog
  bind:isOpen={rerun.isResultShown}
  title={caption?.headline ?? text.t('rerun.showResult')}
  description={caption?.body}
  width={1100}
>
  <KnownContent known={result.known}>
    {#if result.value}
      <ReplayFigure scene={result.value.scene} size="normal" />
    {/if}
  </KnownContent>
</Dialog>
