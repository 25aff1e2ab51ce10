<script lang="ts">
  /** The exported replay. It stores nothing, because a sandboxed frame has no storage. */
  import { formatMessage } from '#core/base/format-message.ts';
  import { joinFirst } from '#core/base/join-first.ts';
  import type { Replay, ReplayStep } from '#core/lab-api/views/replay-views.ts';
  import type { Bilingual } from '#core/lab-api/views/scenario-text.ts';
  import { runShortcut } from '../app/keyboard-shortcuts.ts';
  import { captureStepKeys, createStepKeys } from '../app/step-keys.ts';
  import { formatRunName } from '../features/snapshots/format-run.ts';
  import { formatCaption } from '../features/story/format-caption.ts';
  import ReplayLayout from '../features/story/replay/ReplayLayout.svelte';
  import { listLanes } from '../features/story/step-notes.ts';
  import { setText, type Translate } from '../i18n/use-text.svelte.ts';
  import Button from '../ui/controls/Button.svelte';
  import Flyout from '../ui/overlays/Flyout.svelte';
  import type { TermId } from '../ui/terms/terms.ts';
  import ReportSections from './ReportSections.svelte';
  import StepView from './StepView.svelte';
  import { listTerms } from './step-contents.ts';
  import TermList from './TermList.svelte';
  import { setTermOpener } from './term-opener.ts';

  interface Props {
    readonly replay: Replay;
    readonly messages: Bilingual<{ readonly [key: string]: string }>;
  }

  const TITLE_TOPICS_MAX = 3;

  const { replay, messages }: Props = $props();
  let language = $derived(replay.report?.language ?? (/^ko\b/.test(navigator.language) ? 'ko' : 'en'));
  let isDark = $state(matchMedia('(prefers-color-scheme: dark)').matches);
  let index = $state(0);
  let areTermsOpen = $state(false);
  let term = $state<TermId | null>(null);
  const otherLanguage = $derived(language === 'en' ? 'ko' : 'en');

  const t: Translate = (key, params) => formatMessage(messages[language][key] ?? key, params);
  setText({
    get language() {
      return language;
    },
    t,
    format: ({ text }) => text,
  });
  setTermOpener((id) => {
    term = id;
    areTermsOpen = true;
  });

  const { steps } = $derived(replay);
  const step = $derived(steps[index]);
  const report = $derived(replay.report?.[language]);
  const title = $derived(report?.title || formatTitle());
  const description = $derived(
    replay.description || (step?.narration?.kind === 'demo' ? t('page.description.demo') : ''),
  );

  function formatTitle(): string {
    const { name } = replay;
    if (name?.ending && name.title === '')
      return t(
        name.ending === 'rejected' || name.ending === 'compared'
          ? 'page.title.fencing'
          : 'page.title.recovery',
      );
    const named = (name && formatRunName(name, t)) || replay.title;
    if (named || steps[0]?.narration) return named || t('page.title.story');
    const topics = [...new Set(listLanes(step?.scene).map(({ topic }) => topic))];
    return [t('page.title.logs'), joinFirst(topics, TITLE_TOPICS_MAX)].filter(Boolean).join(': ');
  }

  function formatStep({ narration }: ReplayStep) {
    if (narration) return formatCaption(narration, { t, language });
    if (steps.length > 1) return { headline: t('page.otherLogs.headline'), body: t('page.otherLogs') };
    return {
      headline: t('page.logs.headline'),
      body: t(replay.isPartial ? 'page.logs.noSteps' : 'page.logs.noHistory'),
    };
  }

  function move(by: number): void {
    index = Math.min(Math.max(index + by, 0), steps.length - 1);
  }

  const shortcut = createStepKeys({
    description: 'replay.steps',
    isActive: () => steps.length > 1,
    next: () => move(1),
    back: () => move(-1),
  });

  function onKeyDown(event: KeyboardEvent): void {
    if (runShortcut([shortcut], event)) event.preventDefault();
  }

  $effect(() => captureStepKeys([shortcut], onKeyDown));
  $effect(() => {
    if (!areTermsOpen) term = null;
  });
  $effect.pre(() => {
    document.title = title;
    document.documentElement.lang = language;
    document.documentElement.dataset['theme'] = isDark ? 'dark' : 'light';
  });
</script>

<svelte:window onkeydown={onKeyDown} />

<div class={['page prose', { report }]}>
  <ReplayLayout
    isPage
    {title}
    description={report ? '' : description}
    caption={step && formatStep(step)}
    steps={steps.map((each) => ({ ...each, ...formatStep(each) }))}
    {index}
    onShow={(shown) => (index = shown)}
  >
    {#snippet tools()}
      <Flyout label={t('page.terms')} name={t('page.terms')} side="below" bind:isOpen={areTermsOpen}>
        <TermList
          terms={listTerms(steps, (each) => Object.values(formatStep(each)).join(' '))}
          current={term}
        />
      </Flyout>
      <Button lang={otherLanguage} onclick={() => (language = otherLanguage)}>
        {t('page.otherLanguage')}
      </Button>
      <Button isPressed={isDark} onclick={() => (isDark = !isDark)}>{t('page.darkTheme')}</Button>
    {/snippet}
    {#snippet introduction()}
      {#if report}
        <details open={index === 0}>
          <summary>{t('page.report')}</summary>
          <ReportSections sections={report.sections} />
        </details>
      {/if}
      {#if replay.program}
        <details open={index === 0}>
          <summary>{t('page.program')}</summary>
          <pre class="mono">{replay.program}</pre>
        </details>
      {/if}
    {/snippet}
    {#if step}
      <StepView {replay} {step} />
    {/if}
  </ReplayLayout>
</div>

<style>
  .page {
    display: flex;
    flex-direction: column;
    gap: 8px;
    max-width: 120rem;
    min-height: 100dvh;
    margin: 0 auto;
    padding: 12px clamp(8px, 2vw, 28px) 0;
    overflow-wrap: anywhere;
  }
  /* The result of a search outranks the caption of a step. */
  .report {
    --caption-size: var(--fs-lead);
  }
  summary {
    padding-block: 2px;
  }
  pre {
    margin: 4px 0 0;
    white-space: pre-wrap;
  }
</style>
