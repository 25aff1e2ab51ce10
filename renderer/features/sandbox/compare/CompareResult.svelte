<script lang="ts">
  /** A comparison's conclusion, table and workload, and the buttons that export them. It shows nothing from the form. */
  import type { CompareView } from '#core/lab-api/compare/compare-contract.ts';
  import { rankRows } from '#core/lab-api/compare/rank-rows.ts';
  import { describeComparison } from '#core/lab-api/texts/compare/describe-comparison.ts';
  import {
    formatComparisonCsv,
    formatComparisonMarkdown,
  } from '#core/lab-api/texts/compare/format-comparison.ts';
  import { saveText } from '../../../app/connection/save-text.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import BarTable from '../../../drawings/BarTable.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { useImages } from '../../images/image-actions.ts';
  import { useCompare } from './compare-store.svelte.ts';

  const { view }: { readonly view: CompareView } = $props();
  const labWindow = useLabWindow();
  const compare = useCompare();
  const images = useImages();
  const text = useText();
  const { t } = text;
  const result = $derived(describeComparison(view, text.language));
  const rows = $derived(
    result.rows.map(({ label, cells }, row) => ({
      label,
      cells: cells.map(({ value, text, range }, column) => {
        if (value === null) return { stats: null, text: '–' };
        const id = result.columns[column]?.id ?? 'failed';
        const spread = range && id !== 'failed' ? view.rows[row]?.[id] : null;
        return { stats: spread ?? { median: value, min: value, max: value }, text, range };
      }),
    })),
  );
  /** The column that the headline is about. */
  const concluded = $derived.by(() => {
    const metric = rankRows(view).find(({ worst }) => worst)?.metric ?? 'bytesOnDisk';
    return result.columns.findIndex(({ id }) => id === metric);
  });
  let figure: HTMLElement;

  async function copyMarkdown(): Promise<void> {
    await navigator.clipboard.writeText(formatComparisonMarkdown(result));
    labWindow.toasts.add({ glyph: 'holds', title: '', titleKey: 'compare.copied' });
  }

  /** Without the byte order mark, Excel misreads Korean text. */
  const saveCsv = () =>
    saveText(`fencepost-${view.plan.setting}`, 'csv', `\ufeff${formatComparisonCsv(view, result)}`);
</script>

<figure bind:this={figure}>
  <h2>{result.headline}</h2>
  <p class="findings">{result.findings.join(' ')}</p>
  <div class="table">
    <BarTable
      label={t('compare.table')}
      headings={[result.setting, ...result.columns.map(({ title }) => title)]}
      {rows}
      bind:drawn={() => compare.drawn ?? concluded, (column) => (compare.drawn = column)}
    />
  </div>
  {#each result.notes as note}
    <p class="note faint">{note}</p>
  {/each}
</figure>
<div class="button-row">
  <Button onclick={() => labWindow.attempt(copyMarkdown)}>{t('compare.copyMarkdown')}</Button>
  <Button onclick={() => labWindow.attempt(saveCsv)}>{t('compare.saveCsv')}</Button>
  <Button onclick={() => images.copyPng(figure)}>{t('image.copyPng')}</Button>
  <span class="space"></span>
  <span class="note faint">{t('compare.selectColumn')}</span>
</div>

<style>
  /* The padding is also the margin of the copied image. */
  figure {
    padding: 14px 16px 10px;
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: var(--fs-lead);
    font-weight: var(--fw-strong);
  }
  .findings {
    color: var(--text-2);
  }
  .table {
    margin: 4px 0 8px;
    padding-top: 2px;
    overflow-x: auto;
    overflow-wrap: normal;
  }
  .note {
    font-size: var(--fs-dense);
  }
  /* A long table must not push the exports out of sight. */
  .button-row {
    position: sticky;
    bottom: 0;
    align-items: center;
    padding: 4px 16px 8px;
    background: var(--bg-2);
  }
</style>
