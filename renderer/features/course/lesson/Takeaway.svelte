<script lang="ts">
  /** The end of a lesson: the code that applies it, and further reading and measurements. */

  import type { LessonView } from '#core/lab-api/views/lesson-views.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { Copier } from '../../../ui/copier.svelte.ts';
  import Panel from '../../../ui/Panel.svelte';
  import ClaimItem from '../claims/ClaimItem.svelte';
  import KeyTester from '../keys/KeyTester.svelte';

  const { lesson }: { readonly lesson: LessonView } = $props();
  const text = useText();
  const { t } = text;
  const { code } = $derived(lesson.text[text.language]);
  const copier = new Copier();
</script>

<div class="takeaway">
  <Panel title={t('lesson.code')} isPadded>
    {#snippet tools()}
      <Button size="small" onclick={() => copier.copy(code, 'code')}
        >{t(copier.isCopied('code') ? 'ui.copied' : 'lesson.copy')}</Button
      >
    {/snippet}
    <pre>{code}</pre>
  </Panel>
  {#if lesson.id === 'record-keys' || lesson.id === 'adding-partitions'}
    <details>
      <summary>{t('lesson.keys')}</summary>
      <KeyTester />
    </details>
  {/if}
  <details>
    <summary>{t('lesson.deeper')}</summary>
    {#each lesson.claims as claim (claim)}
      <ClaimItem {claim} />
    {/each}
  </details>
</div>

<style>
  .takeaway {
    display: grid;
    gap: var(--gutter);
  }
  pre {
    margin: 0;
    font: var(--fs-lead) / 1.6 var(--font-mono);
    white-space: pre-wrap;
  }
  summary {
    padding: 6px 4px;
    font-size: var(--fs-read);
    cursor: pointer;
  }
</style>
