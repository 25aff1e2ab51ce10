<script lang="ts">
  import { toRunSourceId } from '#core/lab-api/run-source.ts';
  import type { LessonDiagram, LessonPanel } from '#core/lab-api/views/lesson-views.ts';
  import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { countLaneCells } from '../../../drawings/lane/lane-layout.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Tabs from '../../../ui/controls/Tabs.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import Panel from '../../../ui/Panel.svelte';
  import { useDiagrams } from '../../diagrams/diagrams-store.svelte.ts';
  import ProducerDiagram from '../../diagrams/producer/ProducerDiagram.svelte';
  import ReplicaDiagram from '../../diagrams/replica/ReplicaDiagram.svelte';
  import SequenceDiagram from '../../diagrams/sequence/SequenceDiagram.svelte';
  /** One panel's diagram, showing the events up to the current lesson page. */
  import ImageMenu from '../../images/ImageMenu.svelte';
  import Lanes from '../../lab/Lanes.svelte';
  import { sumTotals } from './lesson-headline.ts';
  import { getEventRange, getShownDiagram, type LessonPage, markDuplicates } from './lesson-pages.ts';
  import SettingsList from './SettingsList.svelte';

  interface Props {
    readonly run: ScenarioRunView;
    readonly page: LessonPage;
    readonly panel: LessonPanel;
    readonly diagram: LessonDiagram;
    readonly title: string;
    readonly subtitle: string | undefined;
    /** The selected tab of a lesson with two tabs, which compared panels share. `lanes` stands for the first one. */
    tab: 'lanes' | 'sequence';
  }

  let { run, page, panel, diagram, title, subtitle, tab = $bindable() }: Props = $props();
  const { session, layout, cursor, scenarios } = useLabWindow();
  const text = useText();
  const LANE_RECORDS = 200;
  const TABS = ['lanes', 'sequence'] as const;
  const firstTab = $derived(diagram === 'lanes' || diagram === 'replicas' ? diagram : undefined);
  const shown = $derived(getShownDiagram(diagram, tab));
  const { untilSeq, afterSeq } = $derived(getEventRange(run, page, panel.id));
  const { clientIds, topics } = $derived(panel);
  const { position } = $derived(scenarios.lesson);
  /** Compared panels ran in turn, so at a page's position each shows its own end of the step. Otherwise they follow the cursor. */
  const ownSeq = $derived(cursor.target === position && untilSeq !== position ? untilSeq : undefined);
  const scope = $derived({ source: toRunSourceId(run.runId), clientIds, topics, at: ownSeq });
  const recorded = useDiagrams().watch(
    () => scope,
    async ({ source, at }) => {
      if (diagram !== 'lanes') return [];
      const query = { source, at, topics: run.topics, recordsMax: LANE_RECORDS };
      return (await session.call('lanes.list', query)).value.map(markDuplicates);
    },
  );
  const lanes = $derived(
    recorded.value?.filter(({ topic }) => topics.length === 0 || topics.includes(topic)) ?? [],
  );
  /** Counted over all of the run's lanes, so that compared lanes share one scale. */
  const cellCount = $derived(Math.max(1, ...(recorded.value ?? []).map((lane) => countLaneCells(lane))));
  const observation = $derived(
    page.kind === 'result' && topics.length > 0
      ? text.t('lesson.customRun.panel', sumTotals(run, topics))
      : undefined,
  );
  const legend = $derived(shown === 'lanes' ? text.t('lesson.lanesLegend') : undefined);
</script>

<Panel {title} subtitle={(run.edits === null ? subtitle : observation) || legend} isFilled>
  {#snippet tools()}
    <SettingsList settings={panel.settings} edits={run.edits} />
    {#if firstTab}
      <Tabs
        label={title}
        tabs={TABS.map((id) => ({ id, label: text.t(`lesson.tab.${id === 'lanes' ? firstTab : id}`) }))}
        selected={tab}
        onSelect={(id) => (tab = id)}
      />
    {/if}
    {#if shown === 'lanes'}
      <ImageMenu name="partitions" />
    {/if}
  {/snippet}
  {#if shown === 'producer'}
    <ProducerDiagram {...{ scope }} />
  {:else if shown === 'replicas'}
    <ReplicaDiagram {...{ scope }} />
  {:else if shown !== 'lanes'}
    <SequenceDiagram {...{ scope }} highlightAfterSeq={afterSeq} />
  {:else}
    <KnownContent known={recorded.known}>
      <Lanes {lanes} {cellCount} size={lanes.length === 1 ? 'large' : layout.laneSize} />
    </KnownContent>
  {/if}
</Panel>
