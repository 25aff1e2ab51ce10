<script lang="ts">
  /** A log snapshot's story: its title and description, the narration and notes of the step at the cursor, and its figure. */
  import { nameExportedRun } from '#core/lab-api/run-name.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { setLogOpener } from '../../../drawings/log-opener.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import ImageMenu from '../../images/ImageMenu.svelte';
  import { formatRunName } from '../../snapshots/format-run.ts';
  import PositionNoteButton from '../../snapshots/notes/PositionNoteButton.svelte';
  import { findRunTitle, formatSourceName } from '../../sources/source-choices.ts';
  import { formatCaption } from '../format-caption.ts';
  import { toOutline } from './outline.ts';
  import ReplayFigure from './ReplayFigure.svelte';
  import ReplayLayout from './ReplayLayout.svelte';
  import { useReplay } from './replay-store.svelte.ts';
  import StepNotes from './StepNotes.svelte';

  const labWindow = useLabWindow();
  const { source, selection } = labWindow;
  setLogOpener(() => (log, offset) => labWindow.openOffset(log, offset));
  const replay = useReplay();
  const text = useText();
  const { t } = text;
  const { steps, index } = $derived(replay);
  const story = $derived(replay.story.value);
  const title = $derived(
    // A saved run can have been renamed since its file was written.
    findRunTitle(labWindow, source.view?.filePath, t) ??
      (formatRunName(nameExportedRun(story), t) || story?.title || formatSourceName(labWindow, t)),
  );
  const shown = $derived(replay.shown.value);
  const caption = $derived.by(() => {
    const step = shown?.step ?? steps[index];
    const whole = step && formatCaption(step.narration, text);
    if (!whole || !shown?.isPartway) return whole;
    return {
      headline: t('replay.partway', { step: shown.index + 1 }),
      body: t('replay.partway.body', { headline: whole.headline }),
    };
  });
  const omittedLogs = $derived(
    source.view?.archive?.checks.filter(({ check }) => check === 'logOmitted') ?? [],
  );
  const omissions = $derived(
    [
      story?.isPartial && t('replay.partial'),
      source.view?.partitionCount === 0 && t('replay.noLogs'),
      omittedLogs[0] && t('snapshots.logsOmitted', { ...omittedLogs[0].params, count: omittedLogs.length }),
    ].filter(Boolean),
  );
  let root: HTMLElement;
</script>

<div class="replay" bind:this={root}>
  <ReplayLayout
    {title}
    description={story?.description ?? ''}
    {caption}
    steps={toOutline(steps, text, story?.recipes)}
    {index}
    nextIndex={replay.nextIndex}
    onShow={(step) => void replay.show(step)}
  >
    {#snippet tools()}
      {#if shown}
        <PositionNoteButton />
        <ImageMenu name="replay" getTarget={() => root.querySelector('figure') ?? undefined} />
      {/if}
    {/snippet}
    <KnownContent known={replay.story.known}>
      <StepNotes />
      {#if caption}
        <KnownContent known={replay.shown.known}>
          {#if shown}
            <ReplayFigure
              scene={shown.scene}
              highlightAfterSeq={shown.previousSeq}
              selected={selection.record}
              onSelect={(target) => selection.select(target)}
              onSelectRequest={(frame) => labWindow.selectFrame(frame)}
            />
          {/if}
        </KnownContent>
        {#if omissions.length > 0}
          <p class="faint">{omissions.join(' ')}</p>
        {/if}
      {:else}
        <EmptyState
          title={t('replay.empty')}
          text={t(labWindow.lacksTimeline ? 'replay.empty.noHistory' : 'replay.empty.noSteps')}
          action={{ label: t('replay.openLogs'), onSelect: () => labWindow.goTo('logs') }}
        />
      {/if}
    </KnownContent>
  </ReplayLayout>
</div>

<style>
  .replay {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: 6px;
    min-height: 0;
    /* Scrolls at the edge of the workspace, so that nothing shows below the step control. */
    margin: -6px calc(-1 * var(--gutter)) calc(-1 * var(--gutter));
    padding: 2px var(--gutter) 0;
    overflow-y: auto;
  }
</style>
