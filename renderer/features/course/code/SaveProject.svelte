<script lang="ts">
  /** The form that saves an example project in a folder of the learner's choice. */

  import FolderOpen from '@lucide/svelte/icons/folder-open';
  import type { SavedExample } from '#core/lab-api/course-outline.ts';
  import { desktop } from '../../../app/connection/desktop.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import { unquotePath } from '../../sources/unquote-path.ts';

  const { name }: { readonly name: SavedExample } = $props();
  const labWindow = useLabWindow();
  const { course } = labWindow;
  const text = useText();
  const { t } = text;
  const directory = $derived(course.savedExamples.get(name));

  void labWindow.attempt(() => course.describeComputer());

  function save(event: SubmitEvent): void {
    event.preventDefault();
    void labWindow.attempt(() => course.saveExample(name, unquotePath(course.saveFolder), text.language));
  }

  async function chooseFolder(): Promise<void> {
    course.saveFolder = (await desktop?.choosePath('workingFolder')) ?? course.saveFolder;
  }
</script>

<form onsubmit={save}>
  <div>
    <TextField label={t('program.folder')} isMono bind:value={course.saveFolder} />
    {#if desktop}
      <Button icon={FolderOpen} onclick={chooseFolder}>{t('verify.browse')}</Button>
    {/if}
    <Button type="submit">{t('program.save')}</Button>
  </div>
  <p role="status">{directory === undefined ? '' : t('program.saved', { directory })}</p>
</form>

<style>
  form,
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
    width: 100%;
  }
  div {
    grid-auto-flow: column;
    align-items: end;
  }
  p {
    font-size: var(--fs-read);
    line-height: var(--lh-read);
    overflow-wrap: anywhere;
  }
</style>
