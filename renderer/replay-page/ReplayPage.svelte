<script lang="ts">
  /** The exported replay. It stores nothing, because a sandboxed frame has no storage. */
  import { formatMessage } from '#core/base/format-message.ts';
  import { partitionName } from '#core/base/topic-partition.ts';
  import type { Replay } from '#core/lab-api/views/replay-views.ts';
  import type { Bilingual } from '#core/lab-api/views/story-views.ts';
  import { runShortcut } from '../app/keyboard-shortcuts.ts';
  import { captureStepKeys, createStepKeys } from '../app/step-keys.ts';
  import { listLanes } from '../features/story/step-notes.ts';
  import { formatOffsets } from '../i18n/format-units.ts';
  import { setText, type Translate } from '../i18n/use-text.svelte.ts';
  import Button from '../ui/controls/Button.svelte';
  import ReportSections from './ReportSections.svelte';
  import StepView from './StepView.svelte';
  import { getLaneEnd } from './step-contents.ts';

  interface Props {
    readonly replay: Replay;
    readonly messages: Bilingual<{ readonly [key: string]: string }>;
  }

  const { replay, messages }: Props = $props();
  let language = $derived(replay.report?.language ?? (/^ko\b/.test(navigator.language) ? 'ko' : 'en'));
  let isDark = $state(matchMedia('(prefers-color-scheme: dark)').matches);
  let index = $state(0);
  const otherLanguage = $derived(language === 'en' ? 'ko' : 'en');

  const t: Translate = (key, params) => formatMessage(messages[language][key] ?? key, params);
  setText({
    get language() {
      return language;
    },
    t,
    format: ({ text }) => text,
  });

  const { steps } = $derived(replay);
  const step = $derived(steps[index]);
  const subject = $derived.by(() => {
    if (step?.narration?.kind !== 'demo') return steps[0]?.narration === null ? 'logs' : 'story';
    const hasZombie = steps.some(
      ({ narration }) => narration?.kind === 'demo' && narration.situation === 'rejected',
    );
    return hasZombie ? 'fencing' : 'recovery';
  });
  const report = $derived(replay.report?.[language]);
  const title = $derived(report?.title || replay.title || t(`page.title.${subject}`));
  const description = $derived(
    replay.description || (step?.narration?.kind === 'demo' ? t('page.description.demo') : ''),
  );
  const omissions = $derived(
    [
      replay.isRedacted && t('page.redacted'),
      replay.isPartial && t('page.omitted.partial'),
      replay.omittedPartitions > 0 && t('page.omitted.partitions', { count: replay.omittedPartitions }),
      ...listLanes(step?.scene).map((lane) => {
        const { fromOffset, logStartOffset, logEndOffset } = lane;
        const end = getLaneEnd(lane);
        if (fromOffset <= logStartOffset && end >= logEndOffset) return false;
        return t('page.omitted.offsets', {
          partition: partitionName(lane),
          logOffsets: formatOffsets(logStartOffset, logEndOffset - 1),
          offsets: end > fromOffset ? formatOffsets(fromOffset, end - 1) : 'none',
        });
      }),
    ].filter((line) => line !== false),
  );

  function move(by: number): void {
    index = Math.min(Math.max(index + by, 0), steps.length - 1);
  }

  const shortcut = createStepKeys({
    description: 'page.steps',
    isActive: () => steps.length > 1,
    next: () => move(1),
    back: () => move(-1),
  });

  function onKeyDown(event: KeyboardEvent): void {
    if (runShortcut([shortcut], event)) event.preventDefault();
  }

  $effect(() => captureStepKeys([shortcut], onKeyDown));
  $effect.pre(() => {
    document.title = title;
    document.documentElement.lang = language;
    document.documentElement.dataset['theme'] = isDark ? 'dark' : 'light';
  });
</script>

<svelte:window onkeydown={onKeyDown} />

<div class={['page prose', { report }]}>
  <header>
    <h1>{title}</h1>
    <div class="button-row">
      <Button lang={otherLanguage} onclick={() => (language = otherLanguage)}
        >{t('page.otherLanguage')}</Button
      >
      <Button isPressed={isDark} onclick={() => (isDark = !isDark)}>{t('page.darkTheme')}</Button>
    </div>
    {#if report}
      <details open={index === 0}>
        <summary>{t('page.report')}</summary>
        <ReportSections sections={report.sections} />
      </details>
    {:else if description}
      <p>{description}</p>
    {/if}
    {#if replay.program}
      <details open={index === 0}>
        <summary>{t('page.program')}</summary>
        <pre class="mono">{replay.program}</pre>
      </details>
    {/if}
  </header>
  <main>
    {#if step}
      <StepView {replay} {step} />
    {/if}
  </main>
  <footer>
    {#each omissions as line}
      <p>{line}</p>
    {/each}
    <p>
      {t('page.origin', {
        writtenBy: replay.writtenBy,
        date: new Date(replay.createdAtMs).toLocaleDateString(language, { dateStyle: 'long' }),
      })}
    </p>
  </footer>
  {#if steps.length > 1}
    <nav aria-label={t('page.steps')}>
      <Button isRepeatable disabled={index === 0} onclick={() => move(-1)}>{t('page.back')}</Button>
      <input
        type="range"
        min="0"
        max={steps.length - 1}
        aria-labelledby="position"
        aria-valuetext={String(index + 1)}
        bind:value={index}
      >
      <span id="position">{t('stepper.step', { step: index + 1, count: steps.length })}</span>
      <Button kind="primary" isRepeatable disabled={index === steps.length - 1} onclick={() => move(1)}>
        {t('page.next')}
      </Button>
    </nav>
  {/if}
</div>

<style>
  .page {
    --h-control: var(--h-control-lg);
    display: flex;
    flex-direction: column;
    gap: 12px;
    max-width: 86rem;
    min-height: 100dvh;
    margin: 0 auto;
    padding: 12px clamp(8px, 2vw, 24px) 0;
    overflow-wrap: anywhere;
  }
  header {
    --h-control: 1.75rem;
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 2px 12px;
    align-items: center;
    padding-bottom: 10px;
    border-bottom: 1px solid var(--line);
  }
  h1 {
    font-size: var(--fs-lead);
    line-height: 1.3;
  }
  header p {
    grid-column: 1 / -1;
    color: var(--text-2);
    white-space: pre-line;
  }
  details {
    grid-column: 1 / -1;
  }
  pre {
    margin: 4px 0 0;
    white-space: pre-wrap;
  }
  main {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: 10px;
  }
  /* The result of a search outranks the caption of a step. */
  .report h1 {
    font-size: var(--fs-headline);
  }
  .report main {
    --fs-title: var(--fs-lead);
    --fs-headline: var(--fs-lead);
  }
  footer {
    padding-bottom: 8px;
    color: var(--text-3);
  }
  nav {
    position: sticky;
    bottom: 0;
    z-index: var(--z-sticky);
    display: flex;
    align-items: center;
    gap: 12px;
    padding: 8px 0;
    border-top: 1px solid var(--line);
    background: var(--bg-1);
  }
  input {
    flex: 1;
    min-width: 0;
    height: var(--hit-min);
    accent-color: var(--brand);
  }
</style>
