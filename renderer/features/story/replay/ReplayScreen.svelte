<script lang="ts">
  /** A log snapshot's story: its title and description, the narration and notes of the step at the cursor, and its figure. */
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { setLogOpener } from '../../../drawings/log-opener.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import Panel from '../../../ui/Panel.svelte';
  import TermText from '../../../ui/terms/TermText.svelte';
  import ImageMenu from '../../images/ImageMenu.svelte';
  import { formatSourceName } from '../../sources/source-choices.ts';
  import SceneFigure from '../figure/SceneFigure.svelte';
  import { formatCaption } from '../format-caption.ts';
  import { useReplay } from './replay-store.svelte.ts';
  import StepList from './StepList.svelte';
  import StepNotes from './StepNotes.svelte';

  const labWindow = useLabWindow();
  const { source, selection } = labWindow;
  setLogOpener(() => (log, offset) => labWindow.openOffset(log, offset));
  const replay = useReplay();
  const text = useText();
  const { t } = text;
  const { steps, index } = $derived(replay);
  const story = $derived(replay.story.value);
  const shown = $derived(replay.shown.value);
  const shownIndex = $derived(shown?.index ?? index);
  const step = $derived(shown?.step ?? steps[index]);
  const isLast = $derived(replay.nextIndex === steps.length);
  const omittedLogs = $derived(
    source.view?.archive?.checks.filter(({ check }) => check === 'logOmitted') ?? [],
  );
  let figure: HTMLElement | undefined = $state();
</script>

<header>
  <h1>{story?.title || formatSourceName(labWindow, t)}</h1>
  {#if story?.description}
    <p class="description">{story.description}</p>
  {/if}
</header>
<KnownContent known={replay.story.known}>
  {#if step}
    {@const { headline, body } = formatCaption(step.narration, text)}
    <section class="narration" aria-label={t('replay.narration')}>
      <div aria-live="polite">
        <h2>
          <TermText text={shown?.isPartway ? t('replay.partway', { step: shownIndex + 1 }) : headline} />
        </h2>
        <p><TermText text={shown?.isPartway ? t('replay.partway.body', { headline }) : body} /></p>
      </div>
      <nav aria-label={t('replay.steps')}>
        <Button
          icon={ChevronLeft}
          isRepeatable
          disabled={index === 0}
          onclick={() => void replay.show(index - 1)}
        >
          {t('replay.back')}
        </Button>
        <Button
          kind="primary"
          icon={isLast ? RotateCcw : ChevronRight}
          data-primary
          isRepeatable={!isLast}
          disabled={isLast && index === 0}
          onclick={() => void replay.show(isLast ? 0 : replay.nextIndex)}
        >
          {t(isLast ? 'replay.restart' : 'replay.next')}
        </Button>
      </nav>
    </section>
  {/if}
  <StepNotes />
  {#if step}
    <div class="columns">
      <div class="steps">
        <Panel title={t('replay.steps')} count={steps.length} isFilled><StepList /></Panel>
      </div>
      <Panel
        title={t('stepper.step', { step: shownIndex + 1, count: steps.length })}
        subtitle={[
          story?.isPartial && t('replay.partial'),
          source.view?.partitionCount === 0 && t('replay.noLogs'),
          omittedLogs[0] &&
            t('snapshots.logsOmitted', { ...omittedLogs[0].params, count: omittedLogs.length }),
        ]
          .filter(Boolean)
          .join(' ')}
        known={replay.shown.known}
        isFilled
      >
        {#snippet tools()}
          <ImageMenu name="replay" getTarget={() => figure?.querySelector('figure') ?? undefined} />
        {/snippet}
        {#if shown}
          <div class="figure" bind:this={figure}>
            <SceneFigure
              scene={shown.scene}
              highlightAfterSeq={shown.previousSeq}
              selected={selection.record}
              onSelect={(target) => selection.select(target)}
              onSelectRequest={(frame) => labWindow.selectFrame(frame)}
            />
          </div>
        {/if}
      </Panel>
    </div>
  {:else}
    <EmptyState
      title={t('replay.empty')}
      text={t(labWindow.lacksTimeline ? 'replay.empty.noHistory' : 'replay.empty.noSteps')}
      action={{ label: t('replay.openLogs'), onSelect: () => labWindow.goTo('logs') }}
    />
  {/if}
</KnownContent>

<style>
  header,
  .narration {
    flex: none;
    padding: 0 4px;
    overflow-wrap: anywhere;
  }
  h1 {
    font-size: var(--fs-read);
    font-weight: var(--fw-strong);
  }
  .description {
    max-height: 4.4em;
    overflow-y: auto;
    color: var(--text-2);
    white-space: pre-wrap;
    user-select: text;
  }
  .narration {
    display: flex;
    align-items: flex-start;
    justify-content: space-between;
    gap: 16px;
  }
  .narration > div {
    max-height: 30vh;
    overflow-y: auto;
  }
  h2 {
    font-size: var(--fs-headline);
    font-weight: var(--fw-strong);
    line-height: 1.3;
  }
  .narration p {
    max-width: 110ch;
    min-height: 2.9em;
    color: var(--text-2);
    font-size: var(--fs-read);
    line-height: 1.45;
  }
  nav {
    display: flex;
    flex: none;
    align-items: center;
    gap: 6px;
  }
  .columns {
    display: flex;
    flex: 1;
    gap: var(--gutter);
    min-height: 0;
    container-type: inline-size;
  }
  .columns > :global(*) {
    min-width: 0;
  }
  .steps {
    display: flex;
    flex: 0 0 240px;
    flex-direction: column;
  }
  .figure {
    display: flex;
    flex: 1;
    min-height: 0;
  }
  @container (width < 1040px) {
    .steps {
      display: none;
    }
  }
</style>
