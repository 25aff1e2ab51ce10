<script lang="ts">
  /** One excerpt of an example program, with a button that copies it. */

  import type { Excerpt } from '#core/lab-api/views/lesson-views.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { Copier } from '../../../ui/copier.svelte.ts';
  import Panel from '../../../ui/Panel.svelte';
  import { readExcerpt } from './excerpts.ts';

  const { excerpt }: { readonly excerpt: Excerpt } = $props();
  const text = useText();
  const { t } = text;
  const code = $derived(readExcerpt(excerpt)[text.language]);
  const copier = new Copier();
</script>

<Panel
  title={'snippet' in excerpt
    ? t('lesson.code')
    : t('lesson.excerpt', { project: excerpt.project, file: excerpt.file })}
  isPadded
>
  {#snippet tools()}
    <Button size="small" onclick={() => copier.copy(code, 'code')}
      >{t(copier.isCopied('code') ? 'ui.copied' : 'lesson.copy')}</Button
    >
  {/snippet}
  <pre class:long={!('snippet' in excerpt)}>{code}</pre>
</Panel>

<style>
  pre {
    margin: 0;
    font: var(--fs-lead) / 1.6 var(--font-mono);
    white-space: pre-wrap;
  }
  .long {
    font-size: var(--fs-read);
  }
</style>
