<script lang="ts">
  /** The present of a recipe or an experiment as the figure of a slide: only a client and its topics, without controls. */
  import { untrack } from 'svelte';
  import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import { useDiagrams } from '../../sandbox/diagrams/diagrams-store.svelte.ts';
  import { createClientScope, useSandbox } from '../../sandbox/sandbox-store.svelte.ts';
  import SceneFigure from '../figure/SceneFigure.svelte';

  interface Props extends Pick<RecordedRun, 'topics' | 'diagram'> {
    readonly process: ProcessView | undefined;
  }

  const { process, topics, diagram }: Props = $props();
  const labWindow = useLabWindow();
  const { session, selection } = labWindow;
  const { headline } = useSandbox();
  const scene = useDiagrams().watch(
    () => ({
      clientIds: [],
      ...(process && createClientScope(process)),
      topics,
      diagram,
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
