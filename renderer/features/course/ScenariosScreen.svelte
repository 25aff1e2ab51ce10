<script lang="ts">
  /** The Course area: all claims with their results, or the selected run. */
  import Play from '@lucide/svelte/icons/play';
  import Search from '@lucide/svelte/icons/search';
  import Square from '@lucide/svelte/icons/square';
  import { CHAPTERS, type Chapter, CLAIM_IDS, type ClaimId } from '#core/lab-api/views/scenario-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import SegmentedControl from '../../ui/controls/SegmentedControl.svelte';
  import TextField from '../../ui/controls/TextField.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import ScreenHeader from '../../ui/ScreenHeader.svelte';
  import ChapterPanel from './ChapterPanel.svelte';
  import LessonScreen from './lesson/LessonScreen.svelte';
  import type { ClaimFilter } from './scenarios-store.svelte.ts';
  import TallyBar from './TallyBar.svelte';

  const labWindow = useLabWindow();
  const { scenarios } = labWindow;
  const text = useText();
  /** The first claim of each chapter. A chapter ends where the next begins. */
  const FIRST_CLAIMS: { readonly [C in Chapter]: ClaimId } = {
    partitioner: 'C01',
    batching: 'C09',
    delivery: 'C17',
    transactions: 'C30',
    replication: 'C44',
  };
  const FILTERS: readonly ClaimFilter[] = ['all', 'fails', 'inconclusive', 'notRun'];

  const chapters = $derived(
    CHAPTERS.map((chapter, i) => {
      const next = CHAPTERS[i + 1];
      const until = next === undefined ? undefined : CLAIM_IDS.indexOf(FIRST_CLAIMS[next]);
      return { chapter, claims: CLAIM_IDS.slice(CLAIM_IDS.indexOf(FIRST_CLAIMS[chapter]), until) };
    }),
  );
  const isAnyShown = $derived(CLAIM_IDS.some((claim) => scenarios.isShown(claim)));
  const { shown } = $derived(scenarios);
  const scenario = $derived(shown && scenarios.find(shown.scenario));
  const messages = $derived(shown && scenarios.findScenarioText(text.language, shown.scenario));

  function showAll(): void {
    scenarios.filter = 'all';
    scenarios.query = '';
  }
</script>

{#if shown && scenario && messages && scenarios.lesson.page}
  {#key shown.runId}
    <LessonScreen run={shown} {scenario} {messages} page={scenarios.lesson.page} />
  {/key}
{:else}
  <ScreenHeader
    title={text.t('area.course')}
    subtitle={text.t('scenarios.subtitle', { count: CLAIM_IDS.length })}
  >
    <TextField
      label={text.t('scenarios.search')}
      placeholder={text.t('scenarios.search')}
      isLabelHidden
      type="search"
      icon={Search}
      bind:value={scenarios.query}
    />
    <SegmentedControl
      label={text.t('scenarios.filter')}
      options={FILTERS.map((value) => ({ value, label: text.t(`scenarios.filter.${value}`) }))}
      value={scenarios.filter}
      onChange={(filter) => (scenarios.filter = filter)}
    />
    {#if scenarios.isRunningAll}
      <Button icon={Square} onclick={() => void labWindow.attempt(() => scenarios.cancel())}>
        {text.t('action.cancel')}
      </Button>
    {:else if scenarios.current}
      {@const run = scenarios.current}
      <Button onclick={() => scenarios.show(run)}>{text.t('scenarios.resume')}</Button>
    {:else}
      <Button icon={Play} onclick={() => void labWindow.attempt(() => scenarios.runAll())}>
        {text.t('scenarios.runAll')}
      </Button>
      {@const claim = CLAIM_IDS.find((id) => scenarios.getClaimStatus(id) === 'notRun') ?? CLAIM_IDS[0]}
      <Button kind="primary" icon={Play} onclick={() => void labWindow.runClaim(claim)}>
        {text.t('scenarios.start', { claim })}
      </Button>
    {/if}
  </ScreenHeader>
  <TallyBar />
  {#if isAnyShown}
    <div class="chapters">
      {#each chapters as { chapter, claims } (chapter)}
        {#if claims.some((claim) => scenarios.isShown(claim))}
          <ChapterPanel {chapter} {claims} />
        {/if}
      {/each}
    </div>
  {:else}
    <EmptyState
      title={text.t('scenarios.none')}
      action={{ label: text.t('scenarios.filter.all'), onSelect: showAll }}
    />
  {/if}
{/if}

<style>
  /* One column, so that a row stays under the pointer when the inspector opens during a double click. */
  .chapters {
    display: grid;
    flex: 1;
    grid-auto-rows: max-content;
    gap: var(--gutter);
    min-height: 0;
    overflow-y: auto;
  }
</style>
