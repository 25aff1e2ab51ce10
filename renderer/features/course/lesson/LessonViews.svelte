<script lang="ts">
  /** The diagrams and charts of a lesson page, side by side or as tabs. */
  import type { LessonDiagram, LessonPanel } from '#core/lab-api/views/lesson-views.ts';
  import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
  import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Tabs from '../../../ui/controls/Tabs.svelte';
  import Panel from '../../../ui/Panel.svelte';
  import { alignSequences } from '../../diagrams/sequence/align-sequences.ts';
  import BarChart from '../../experiments/BarChart.svelte';
  import DiagramPanel from './DiagramPanel.svelte';
  import { formatScript } from './lesson-headline.ts';
  import { getShownDiagram, groupPanels, type LessonPage, listCharts, listPanels } from './lesson-pages.ts';
  import ObservedValues from './ObservedValues.svelte';

  interface Props {
    readonly run: ScenarioRunView;
    readonly messages: ScenarioText;
    readonly page: LessonPage;
    readonly diagram: LessonDiagram;
    /** Receives the panels of the selected tab, which are none for the charts, or undefined if nothing is drawn. */
    readonly onShow: (panels: readonly LessonPanel[] | undefined) => void;
  }

  const { run, messages, page, diagram, onShow }: Props = $props();
  const text = useText();
  const SIDE_BY_SIDE_WIDTH_MIN_PX = 1100;
  let width = $state(SIDE_BY_SIDE_WIDTH_MIN_PX);
  let tab: 'lanes' | 'sequence' = $state('lanes');
  const stepId = $derived(page.step?.id ?? '');
  /** The user's choice of a panel, or of the charts if `panel` is undefined. */
  let choice: { readonly step: string; readonly panel: string | undefined } | undefined = $state.raw();

  const reachedSteps = $derived(run.steps.slice(0, run.steps.findIndex(({ id }) => id === stepId) + 1));
  const charts = $derived(listCharts(run, page));
  const panels = $derived(diagram === 'none' ? [] : listPanels(run));
  // The replica diagram needs the full width.
  const groups = $derived(groupPanels(panels, width >= SIDE_BY_SIDE_WIDTH_MIN_PX && diagram !== 'replicas'));
  const visiblePanelId = $derived.by(() => {
    if (choice?.step === stepId) return choice.panel;
    if (charts.length > 0) return undefined;
    const candidates = panels.filter(({ steps }) => steps.length === 0 || steps.includes(stepId));
    return (candidates.find(({ id }) => id === choice?.panel) ?? candidates[0] ?? panels[0])?.id;
  });
  /** The index in `groups` of the selected tab, or −1 for the charts. */
  const visibleGroupIndex = $derived(
    groups.findIndex((group) => group.some(({ id }) => id === visiblePanelId)),
  );
  const tabs = $derived([
    ...groups.map((group, i) => ({ id: String(i), label: group.map(getTitle).join(' · ') })),
    ...(charts.length > 0 ? [{ id: '-1', label: text.t('lesson.view.charts') }] : []),
  ]);

  $effect(() => {
    onShow(groups[visibleGroupIndex] ?? (charts.length > 0 ? [] : undefined));
    return () => onShow(undefined);
  });

  function getTitle({ id }: LessonPanel): string {
    return messages.panels?.[id]?.title ?? text.t(`lesson.view.${getShownDiagram(diagram, tab)}`);
  }

  function choose(panel: string | undefined): void {
    choice = { step: stepId, panel };
  }
</script>

<div class="views" bind:clientWidth={width}>
  {#if tabs.length > 1}
    <div class="tabs">
      <Tabs
        label={text.t('lesson.views')}
        {tabs}
        selected={String(visibleGroupIndex)}
        onSelect={(id) => choose(groups[Number(id)]?.[0]?.id)}
      />
    </div>
  {/if}
  <div class="panels" class:stacked={diagram === 'lanes' && tab === 'lanes'} {@attach alignSequences}>
    {#each groups[visibleGroupIndex] ?? [] as panel (panel.id)}
      <!-- Choose the focused panel, so that it stays visible if opening the inspector leaves room for only one. -->
      <div class="panels" onfocusin={() => choose(panel.id)}>
        <DiagramPanel
          {run}
          {page}
          {panel}
          {diagram}
          bind:tab
          title={getTitle(panel)}
          subtitle={formatScript(run, messages.panels?.[panel.id]?.subtitle)}
        />
      </div>
    {:else}
      <Panel title={text.t(charts.length > 0 ? 'lesson.view.charts' : 'lesson.view.none')} isFilled>
        <div class="charts">
          {#each charts as { id, bars } (id)}
            {@const labels = messages.charts?.[id]}
            <BarChart
              title={labels?.title ?? id}
              unit={labels?.unit}
              bars={bars.map((bar) => ({ ...bar, label: labels?.bars?.[bar.label] ?? bar.label }))}
              barHeight={bars.length > 5 || charts.length > 2 ? 22 : 32}
              note={bars.some(({ stats }) => stats.min < stats.max)
                ? text.t('lesson.chartLegend')
                : undefined}
            />
          {:else}
            <ObservedValues checks={reachedSteps.flatMap(({ checks }) => checks)} {messages} />
          {/each}
        </div>
      </Panel>
    {/each}
  </div>
</div>

<style>
  .views,
  .panels {
    display: flex;
    flex: 1;
    gap: 6px var(--gutter);
    min-width: 0;
    min-height: 0;
  }
  .views {
    flex-direction: column;
    min-height: 340px;
  }
  .stacked {
    flex-direction: column;
  }
  .tabs {
    display: flex;
  }
  .charts {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 480px), 1fr));
    gap: var(--gutter);
    margin: auto 0;
    padding: var(--gutter);
  }
</style>
