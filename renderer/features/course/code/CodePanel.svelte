<script lang="ts">
  /** A code box: its title names the code's place, and its buttons copy it and open that program. */

  import { formatLines, locateExcerpt } from '#core/course/excerpts.ts';
  import type { Excerpt } from '#core/lab-api/views/lesson-views.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { Copier } from '../../../ui/copier.svelte.ts';
  import Panel from '../../../ui/Panel.svelte';
  import CodeLines from './CodeLines.svelte';
  import { readLines } from './excerpts.ts';
  import ProgramDialog from './ProgramDialog.svelte';

  const { excerpt }: { readonly excerpt: Excerpt } = $props();
  const text = useText();
  const { t } = text;
  const lines = $derived(readLines(excerpt, text.language));
  const copier = new Copier();
  const source = $derived(locateExcerpt(excerpt));
  let isOpen = $state(false);
</script>

<Panel
  title={'paste' in excerpt
    ? t('lesson.paste', { file: source.file, place: excerpt.place })
    : t('lesson.excerpt', source)}
  isFilled
>
  {#snippet tools()}
    <Button size="small" onclick={() => (isOpen = true)}>{t('program.open')}</Button>
    <Button size="small" onclick={() => copier.copy(formatLines(lines), 'code')}
      >{t(copier.isCopied('code') ? 'ui.copied' : 'ui.copy')}</Button
    >
  {/snippet}
  <CodeLines {lines} />
</Panel>
{#if isOpen}
  <ProgramDialog
    {source}
    marked={'paste' in excerpt ? [`[${excerpt.place}]`] : []}
    onClose={() => (isOpen = false)}
  />
{/if}
