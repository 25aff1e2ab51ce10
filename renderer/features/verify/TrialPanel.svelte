<script lang="ts">
  /** The selected trial, which is an opened log snapshot: its story, its partitions and the application's output. */
  import { untrack } from 'svelte';
  import { isSamePartition } from '#core/base/topic-partition.ts';
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import type { Scene } from '#core/lab-api/views/story-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Select from '../../ui/controls/Select.svelte';
  import Tabs from '../../ui/controls/Tabs.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import KnownContent from '../../ui/KnownContent.svelte';
  import Panel from '../../ui/Panel.svelte';
  import Spinner from '../../ui/Spinner.svelte';
  import SceneFigure from '../story/figure/SceneFigure.svelte';
  import { formatNarration } from '../story/format-narration.ts';
  import { toOutline } from '../story/replay/outline.ts';
  import { useReplay } from '../story/replay/replay-store.svelte.ts';
  import StepList from '../story/replay/StepList.svelte';
  import ApplicationOutput from './ApplicationOutput.svelte';
  import { type GridTrial, listCellTrials } from './trial-grid.ts';
  import { describeTrial } from './trial-labels.ts';
  import { useVerify } from './verify-store.svelte.ts';

  const TABS = ['records', 'sequence', 'output'] as const;

  const { grid }: { readonly grid: readonly GridTrial[] } = $props();
  const labWindow = useLabWindow();
  const verify = useVerify();
  const replay = useReplay();
  const text = useText();
  const { t } = text;
  let tab = $state<(typeof TABS)[number]>('records');
  const { trial } = $derived(verify);
  const shown = $derived(replay.shown.value);
  const scene = $derived(tab === 'sequence' ? shown?.scene : markViolation(verify.details.value?.partitions));
  /** The trials that share the selected one's cell. */
  const options = $derived.by(() => {
    const cell = grid.find(({ id }) => id === trial?.id);
    const ids = cell ? listCellTrials(grid, cell).map(({ id }) => id) : [trial?.id];
    return verify.trials
      .filter(({ id }) => ids.includes(id))
      .map((option) => ({ value: String(option.id), label: describeTrial(option, text) }));
  });

  /** Marks the records from the story's last step on. Before it, the first copy of a duplicate is still correct. */
  function markViolation(partitions: Scene | undefined): Scene | undefined {
    if (partitions?.diagram !== 'lanes' || replay.nextIndex < replay.steps.length) return partitions;
    const mark = (lane: LaneView): LaneView => ({
      ...lane,
      violatingOffsets: (trial?.violatingRecords ?? [])
        .filter((record) => isSamePartition(record, lane))
        .map(({ offset }) => offset),
    });
    return {
      ...partitions,
      panels: partitions.panels.map((panel) => ({ ...panel, view: panel.view.map(mark) })),
    };
  }

  $effect(() => {
    if (verify.snapshot !== null) untrack(() => verify.openTrial());
  });
</script>

<Panel title={t('verify.selected')} isFilled>
  {#snippet tools()}
    {#if verify.snapshot !== null}
      <Tabs
        label={t('verify.selected')}
        tabs={TABS.map((id) => ({ id, label: t(`verify.tab.${id}`) }))}
        selected={tab}
        onSelect={(id) => (tab = id)}
      />
    {/if}
  {/snippet}
  {#if trial === undefined}
    <EmptyState title={t('verify.select')} text={t('verify.select.body')} />
  {:else}
    <div class="trial">
      <Select
        label={t('verify.trial')}
        {options}
        value={String(trial.id)}
        isInline
        onChange={(id) => verify.selectTrial(Number(id))}
      />
      {#if trial.note}
        <p>{text.format(trial.note)}</p>
      {/if}
    </div>
    {#if verify.snapshot === null}
      <EmptyState title={t('verify.noRecording')} />
    {:else if verify.isOpeningTrial}
      <div class="loading"><Spinner /></div>
    {:else if !verify.isTrialOpen}
      <EmptyState
        title={verify.snapshot}
        action={{ label: t('verify.open'), onSelect: () => verify.openTrial() }}
      />
    {:else}
      {#if tab === 'records'}
        <div class="steps">
          <StepList
            steps={toOutline(replay.steps, text)}
            index={replay.index}
            onShow={(step) => void replay.show(step)}
          />
        </div>
      {/if}
      <div class={['figure', tab]}>
        <KnownContent known={tab === 'sequence' ? replay.shown.known : verify.details.known}>
          {#if tab === 'output'}
            <ApplicationOutput lines={verify.details.value?.output ?? []} />
          {:else if scene}
            <SceneFigure
              {scene}
              onSelect={(target) => labWindow.selection.select(target)}
              onSelectRequest={(frame) => labWindow.selectFrame(frame)}
            />
          {/if}
        </KnownContent>
      </div>
      {#if shown && tab !== 'records'}
        {const step = $derived(shown.index + 1)}
        <nav aria-label={t('replay.steps')}>
          <p aria-live="polite">
            <b>{t('stepper.step', { step, count: replay.steps.length })}</b>
            {shown.isPartway
              ? t('replay.partway', { step })
              : formatNarration(shown.step.narration, text).headline}
          </p>
          <Button
            size="small"
            isRepeatable
            disabled={replay.index === 0}
            onclick={() => replay.show(replay.index - 1)}
          >
            {t('replay.back')}
          </Button>
          <Button
            size="small"
            isRepeatable
            disabled={replay.nextIndex === replay.steps.length}
            onclick={() => replay.show(replay.nextIndex)}
          >
            {t('replay.next')}
          </Button>
        </nav>
      {/if}
    {/if}
  {/if}
</Panel>

<style>
  .trial,
  nav {
    flex: none;
    padding: 6px var(--pad-panel);
  }
  .trial {
    border-bottom: 1px solid var(--line);
  }
  .loading {
    margin: auto;
  }
  .steps {
    --step-padding: 3px;
    flex: none;
    /* Eleven whole steps, so that a list that is scrolled to its end does not begin with half a line. */
    max-height: min(50%, 11 * 24px + 1px);
    line-height: 18px;
    overflow-y: auto;
    border-bottom: 1px solid var(--line);
  }
  .records {
    padding-left: var(--pad-panel);
  }
  .figure {
    display: flex;
    flex: 1;
    min-height: 0;
  }
  nav {
    display: flex;
    align-items: center;
    gap: 6px;
    border-top: 1px solid var(--line);
  }
  nav p {
    flex: 1;
  }
  b {
    margin-right: 6px;
  }
</style>
