<script lang="ts">
  /** The questions about an experiment, beside the answer to the selected one. */
  import Plus from '@lucide/svelte/icons/plus';
  import type { AnswerView } from '#core/lab-api/experiment/experiment-contract.ts';
  import type { ResultVerdict } from '#core/lab-api/experiment/result-figure.ts';
  import { toQuestionKey } from '#core/lab-api/experiment/what-if.ts';
  import { describeMissing } from '#core/lab-api/texts/experiment/describe-steps.ts';
  import { LiveView } from '../../../app/connection/live-view.svelte.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Select from '../../../ui/controls/Select.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import Progress from '../../../ui/Progress.svelte';
  import { attachRovingTabindex } from '../../../ui/roving-buttons.ts';
  import Verdict from '../../story/figure/Verdict.svelte';
  import { useRerun } from '../rerun/bar/rerun-store.svelte.ts';
  import { useSandbox } from '../sandbox-store.svelte.ts';
  import AnswerPane from './AnswerPane.svelte';
  import ChangeDialog from './ChangeDialog.svelte';
  import { PLAYED_KEY, useWhatIf } from './what-if-store.svelte.ts';

  const labWindow = useLabWindow();
  const { session, source, opener } = labWindow;
  const whatIf = useWhatIf();
  const sandbox = useSandbox();
  const rerun = useRerun();
  const text = useText();
  const { t } = text;
  const { view } = $derived(whatIf);
  const questions = $derived(view?.questions ?? []);
  const hasPlayed = $derived(source.isLive && Boolean(rerun.view?.end));
  const selected = $derived(
    hasPlayed && whatIf.selectedKey === PLAYED_KEY
      ? undefined
      : (questions.find(({ question }) => toQuestionKey(question) === whatIf.selectedKey) ?? questions[0]),
  );
  const doneCount = $derived(questions.filter(({ question }) => whatIf.findAnswer(question)).length);
  const missing = $derived(
    whatIf.list.value && 'missing' in whatIf.list.value ? whatIf.list.value.missing : 'empty',
  );
  const lastRun = $derived(source.isLive && !view ? opener.savedRuns.value?.lastVisit : undefined);
  const played = new LiveView<AnswerView | undefined>(undefined, async () => {
    const story = await session.call('story.read', { subject: 'sandbox' });
    const { narration, figure } = story?.steps.findLast((step) => step.figure.results) ?? {};
    if (narration?.kind !== 'text' || !figure) return undefined;
    const summary = {
      tone: 'plain',
      text: { en: narration.en.headline, ko: narration.ko.headline },
    } as const;
    return { summary, text: narration, scene: await session.call('story.scene', { figure }) };
  });
  let isChanging = $state(false);

  function summarize(answer: AnswerView | undefined): ResultVerdict {
    if (answer && 'summary' in answer) return answer.summary;
    const status = t(answer ? 'whatIf.noAnswer' : whatIf.isCancelled ? 'whatIf.cancelled' : 'whatIf.working');
    return { tone: 'plain', text: { en: status, ko: status } };
  }

  async function openLastRun(run: NonNullable<typeof lastRun>): Promise<void> {
    await opener.showSavedRun(run);
    whatIf.open();
  }
</script>

{#snippet row(key: string, title: string, answer: AnswerView | undefined, isCurrent: boolean, isKept = false)}
  <button type="button" aria-current={isCurrent} onclick={() => whatIf.select(key)}>
    <b>{title}</b>
    {#if isKept}
      <span class="kept">{t('whatIf.slide')}</span>
    {/if}
    <span class="summary"><Verdict verdict={summarize(answer)} /></span>
  </button>
{/snippet}

<KnownContent known={whatIf.list.known}>
  {#if view && (questions.length > 1 || hasPlayed)}
    <div class="what-if">
      <section class="questions" aria-label={t('whatIf.questions')}>
        {#if view.topics.length > 1}
          <div class="part">
            <Select
              label={t('whatIf.part')}
              isInline
              isMono
              options={view.topics.map((value) => ({ value, label: value }))}
              value={view.topic}
              onChange={(topic) => whatIf.selectPart(topic)}
            />
          </div>
        {/if}
        <div class="rows" {@attach attachRovingTabindex}>
          {#if hasPlayed}
            {@render row(PLAYED_KEY, t('whatIf.played'), played.value, selected === undefined)}
          {/if}
          {#each questions as each, index (toQuestionKey(each.question))}
            {const { question, title } = $derived(each)}
            {#if index === 1}
              <p class="lead">{t('whatIf.lead')}</p>
            {/if}
            {@render row(
              toQuestionKey(question),
              title[text.language],
              whatIf.findAnswer(question),
              each === selected,
              whatIf.isKept(question),
            )}
          {/each}
        </div>
        <div class="more">
          <Button size="small" icon={Plus} onclick={() => (isChanging = true)}>{t('whatIf.other')}</Button>
        </div>
        {#if doneCount < questions.length}
          {const { doneBytes, totalBytes } = $derived(whatIf.progress ?? { doneBytes: 0, totalBytes: 1 })}
          <div class="more job">
            <Progress
              label={t('whatIf.progress')}
              value={(doneCount + doneBytes / totalBytes) / questions.length}
            />
            <Button size="small" onclick={() => (whatIf.isCancelled = !whatIf.isCancelled)}>
              {t(whatIf.isCancelled ? 'whatIf.continue' : 'action.cancel')}
            </Button>
          </div>
        {/if}
      </section>
      {#key selected && toQuestionKey(selected.question)}
        <AnswerPane
          asked={selected}
          answer={selected ? whatIf.findAnswer(selected.question) : played.value}
          experiment={view.experiment}
        />
      {/key}
    </div>
    {#if isChanging}
      <ChangeDialog experiment={view.experiment} topic={view.topic} onClose={() => (isChanging = false)} />
    {/if}
  {:else if missing !== 'empty' || !source.isLive}
    <EmptyState
      title={t('whatIf.none')}
      text={view ? t('whatIf.nothingSent') : describeMissing(missing, text.language)}
    />
  {:else}
    <EmptyState
      title={t('whatIf.empty')}
      text={t('whatIf.empty.body')}
      action={{ label: t('whatIf.empty.action'), onSelect: () => (sandbox.tab = 'system') }}
    >
      {#if lastRun?.hasExperiment}
        <Button onclick={() => void openLastRun(lastRun)}>{t('whatIf.lastRun')}</Button>
      {/if}
    </EmptyState>
  {/if}
</KnownContent>

<style>
  .what-if {
    display: flex;
    flex: 1;
    min-height: 0;
  }
  .questions {
    display: flex;
    flex: 0 0 min(21rem, 30%);
    flex-direction: column;
    min-width: 0;
    border-right: 1px solid var(--line);
  }
  .rows {
    overflow-y: auto;
  }
  .rows > button {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 1px 6px;
    width: 100%;
    padding: 7px 12px;
    border-bottom: 1px solid var(--line);
    outline-offset: -2px;
    text-align: left;
    overflow-wrap: anywhere;
  }
  .rows > [aria-current="true"] {
    background: var(--accent-tint);
    box-shadow: inset 3px 0 var(--accent);
  }
  .summary {
    grid-column: 1 / -1;
  }
  .summary,
  .lead,
  .kept {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .lead,
  .part,
  .more {
    padding: 8px 12px 0;
  }
  .more {
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding-bottom: 8px;
  }
  .job {
    margin-top: auto;
  }
  @media (max-width: 799px) {
    .what-if {
      flex: 1 0 auto;
      flex-direction: column;
    }
    .questions {
      flex: none;
      max-height: 16rem;
      border-right: 0;
    }
  }
</style>
