<script lang="ts">
  /** The parts of the demo that its figure omits: the read_uncommitted consumer, the epochs' causes and the producers' output. */
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import LegendList from '../../drawings/glyphs/LegendList.svelte';
  import { countLaneCells } from '../../drawings/lane/lane-layout.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Panel from '../../ui/Panel.svelte';
  import ImageMenu from '../images/ImageMenu.svelte';
  import Lanes from '../processes/Lanes.svelte';
  import ProcessOutput from '../processes/process/ProcessOutput.svelte';
  import CoordinatorPanel from './CoordinatorPanel.svelte';

  const { demo, labStore, selection } = useLabWindow();
  const { t } = useText();
</script>

<div class="details">
  <CoordinatorPanel />
  {#each demo.topics as topic (topic)}
    {const lanes = $derived(labStore.lanes.value.filter((lane) => lane.topic === topic))}
    {#each labStore.processes.value.filter(
      ({ settings }) => settings.topic === topic,
    ) as process (process.id)}
      <Panel title={t('process.output', { id: toProcessLabel(process.id), topic })}>
        {#snippet tools()}
          <Button
            kind="quiet"
            size="small"
            onclick={() => selection.select({ kind: 'process', processId: process.id })}
          >
            {t('process.osProcess', { osPid: process.osPid ?? t('process.noValue') })}
          </Button>
        {/snippet}
        <ProcessOutput lines={process.output} />
      </Panel>
    {/each}
    {#if lanes.length > 0}
      <div class="topic">
        <Panel title={topic} known={labStore.lanes.known}>
          {#snippet tools()}
            <LegendList {lanes} />
            <ImageMenu name="partitions" />
          {/snippet}
          <Lanes {lanes} size="normal" cellCount={Math.max(...lanes.map((lane) => countLaneCells(lane)))} />
        </Panel>
      </div>
    {/if}
  {/each}
</div>

<style>
  .details {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 340px), 1fr));
    align-items: start;
    gap: var(--gutter);
  }
  .topic {
    grid-column: 1 / -1;
  }
</style>
