<script lang="ts">
  /** The program that a code box belongs to: saves its project, gives its command, and shows its whole file. */

  import { STARTER_FILES, STARTER_PROGRAMS, STARTER_PROJECT } from '#core/lab-api/course-outline.ts';
  import type { ExampleFile } from '#core/lab-api/views/lesson-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import CommandBlock from '../../../ui/CommandBlock.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import SegmentedControl from '../../../ui/controls/SegmentedControl.svelte';
  import Dialog from '../../../ui/overlays/Dialog.svelte';
  import { useSandbox } from '../../sandbox/sandbox-store.svelte.ts';
  import CodeLines from './CodeLines.svelte';
  import { readLines } from './excerpts.ts';
  import SaveProject from './SaveProject.svelte';
  import { formatStarterCommand } from './starter-command.ts';

  interface Props {
    readonly source: ExampleFile;
    /** If set, the file is shown at once, and the lines that contain these texts are marked. */
    readonly marked?: readonly string[];
    readonly showsExercises?: boolean;
    readonly onClose: () => void;
  }

  const EXERCISES = { producer: ['lostAck'], transaction: ['twice', 'kill'], consumer: [] } as const;
  const HELPERS = { project: STARTER_PROJECT, file: 'Lab.java' } as const;
  const STEPS = [1, 2, 3] as const;

  const { source, marked, showsExercises, onClose }: Props = $props();
  const labWindow = useLabWindow();
  const { course, session } = labWindow;
  const sandbox = useSandbox();
  const text = useText();
  const { t } = text;
  const { project } = $derived(source);
  let file = $derived(source.file);
  const program = $derived(STARTER_PROGRAMS.find((each) => STARTER_FILES[each] === file));
  const directory = $derived(course.savedExamples.get(project));
  const lines = $derived(
    readLines({ project, file, marked: marked && file === source.file ? marked : [] }, text.language),
  );

  /** The exercises need the System tab, and their steps are shown again when the learner returns. */
  function goToSandbox(): void {
    if (course.lesson) course.lesson.programInUse = { project, file };
    sandbox.tab = 'system';
    labWindow.goTo('sandbox');
  }
</script>

{#snippet actions()}
  <Button onclick={goToSandbox}>{t('program.sandbox')}</Button>
{/snippet}

<Dialog
  isOpen
  title={t('program.title', { project })}
  description={t('program.needs')}
  width={1000}
  actions={program && directory ? actions : undefined}
  {onClose}
>
  <div class="stack">
    <SaveProject name={project} />
    {#if program}
      <div>
        <SegmentedControl
          label={t('program.choice')}
          options={STARTER_PROGRAMS.map((value) => ({ value, label: t(`program.${value}`) }))}
          value={program}
          onChange={(value) => (file = STARTER_FILES[value])}
        />
      </div>
      <p>{t(`program.${program}.about`)}</p>
      {#if directory && session.lab}
        <p>{t('program.run')}</p>
        <CommandBlock command={formatStarterCommand(directory, program, session.lab.bootstrap)} />
        {#each EXERCISES[program] as exercise (exercise)}
          <details open={showsExercises}>
            <summary>{t(`program.${exercise}`)}</summary>
            <ol>
              {#each STEPS as step (step)}
                <li>{t(`program.${exercise}.${step}`)}</li>
              {/each}
            </ol>
          </details>
        {/each}
      {:else}
        <p>{t('program.unsaved')}</p>
      {/if}
    {:else if directory}
      <p>{t('program.readme')}</p>
    {/if}
    <details open={marked !== undefined}>
      <summary>{t('program.source', { file })}</summary>
      <div class="listing"><CodeLines {lines} /></div>
      {#if program}
        <details>
          <summary>{t('program.source', HELPERS)}</summary>
          <div class="listing"><CodeLines lines={readLines(HELPERS, text.language)} /></div>
        </details>
      {/if}
    </details>
  </div>
</Dialog>

<style>
  .stack,
  .listing {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
  }
  p,
  li,
  summary {
    font-size: var(--fs-read);
    line-height: var(--lh-read);
  }
  summary {
    cursor: pointer;
  }
  ol {
    margin: 4px 0 0;
    padding-left: 36px;
    list-style: decimal;
  }
</style>
