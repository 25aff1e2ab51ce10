<script lang="ts">
  /** The present of a recipe as the figure of a slide: only its own clients and topics, without controls. */
  import { untrack } from 'svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import SceneFigure from '../../story/figure/SceneFigure.svelte';
  import { useDiagrams } from '../diagrams/diagrams-store.svelte.ts';
  import { createClientScope, useSandbox } from '../sandbox-store.svelte.ts';
  import type { RecipeRun } from './recipe-run.ts';

  const { run }: { readonly run: RecipeRun } = $props();
  const labWindow = useLabWindow();
  const { session, selection } = labWindow;
  const { headline } = useSandbox();
  const scene = useDiagrams().watch(
    () => ({
      ...createClientScope(run.process),
      topics: run.recorded.topics,
      diagram: run.recorded.diagram,
      namedProcess: headline.value.moment?.processId ?? '',
    }),
    ({ at, diagram = 'system', namedProcess, ...panel }) =>
      session.call('story.scene', {
        at,
        figure: { diagram, panels: [panel], namedProcess },
      }),
  );

  // A diagram reloads at leisure, but this one must match the headline above it.
  $effect(() => {
    void headline.value;
    untrack(() => void scene.reload());
  });
</script>

<KnownContent known={scene.known}>
  {#if scene.value}
    <SceneFigure
      scene={scene.value}
      size="stage"
      selected={selection.record}
      onSelect={(target) => selection.select(target)}
      onSelectRequest={(frame) => labWindow.selectFrame(frame)}
    />
  {/if}
</KnownContent>
