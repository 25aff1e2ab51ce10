<script lang="ts">
  /** The buttons that lead from a lesson's summary to its run in Inspect, and to its sandbox recipe and Java program, if any. */
  import FlaskConical from '@lucide/svelte/icons/flask-conical';
  import ScanSearch from '@lucide/svelte/icons/scan-search';
  import Terminal from '@lucide/svelte/icons/terminal';
  import { tick } from 'svelte';
  import { type LessonId, STARTER_FILES, STARTER_PROJECT } from '#core/lab-api/course-outline.ts';
  import type { DiskFigure } from '#core/lab-api/views/disk-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { useRecipes } from '../../sandbox/recipes/recipe-store.svelte.ts';
  import { RECIPES } from '../../sandbox/recipes/recipes.ts';
  import ProgramDialog from '../code/ProgramDialog.svelte';
  import { getLabLink } from './lab-links.ts';

  const { lesson, disk }: { readonly lesson: LessonId; readonly disk: DiskFigure | undefined } = $props();
  const labWindow = useLabWindow();
  const recipes = useRecipes();
  const { t } = useText();
  const link = $derived(getLabLink(lesson));
  const recipe = $derived(RECIPES.find(({ id }) => id === link.recipe));
  let isProgramOpen = $state(false);

  /** Runs the action of a button that removes this page, which would leave the focus on the body. */
  function leave({ currentTarget }: { readonly currentTarget: HTMLElement }, action: () => unknown): void {
    currentTarget.closest('main')?.focus();
    action();
  }

  /** Opens the end of the run, with the batch and the file that the last step showed, if any. */
  async function inspect(shown: DiskFigure | undefined): Promise<void> {
    labWindow.goTo(link.tab);
    // Files can be read only in the present, and the lesson's pages follow the cursor until they are unmounted.
    await tick();
    await labWindow.cursor.moveTo(null);
    if (shown === undefined) return;
    const { log, file } = shown;
    const offset = file?.batchOffset ?? log.spans[0]?.lastOffset;
    const [first] = log.batches;
    // Compaction may have removed the record at a batch's base offset.
    if (offset === undefined && first) await labWindow.openBatch(shown, first.baseOffset);
    else await labWindow.openOffset(shown, offset ?? 0);
    if (file?.batchOffset !== undefined) await labWindow.logs.openHexView();
    else if (file)
      await labWindow.logs.showBytes({
        kind: 'file',
        segment: Number.parseInt(file.name, 10),
        name: file.name,
      });
  }
</script>

<div>
  {#if recipe}
    <p>
      <Button icon={FlaskConical} onclick={(event) => leave(event, () => recipes.open(recipe))}
        >{t('lesson.sandbox')}</Button
      >
      {t('lesson.sandbox.about', { recipe: t(`recipe.${recipe.id}`), tab: recipe.tab ?? 'system' })}
    </p>
  {/if}
  <p>
    <Button icon={ScanSearch} onclick={(event) => leave(event, () => labWindow.attempt(() => inspect(disk)))}
      >{t('lesson.inspect')}</Button
    >
    {t('lesson.inspect.about', { tab: link.tab })}
  </p>
  {#if link.program}
    <p>
      <Button icon={Terminal} onclick={() => (isProgramOpen = true)}>{t('lesson.java')}</Button>
      {t('lesson.java.about')}
    </p>
    {#if isProgramOpen}
      <ProgramDialog
        source={{ project: STARTER_PROJECT, file: STARTER_FILES[link.program] }}
        onClose={() => (isProgramOpen = false)}
      />
    {/if}
  {/if}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 8px 32px;
  }
  p {
    display: flex;
    align-items: center;
    gap: 10px;
    color: var(--text-2);
    font-size: var(--fs-read);
  }
</style>
