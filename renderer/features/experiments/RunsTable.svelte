<script lang="ts">
  /** The metrics of every run of every benchmark variant. */
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Panel from '../../ui/Panel.svelte';
  import Table from '../../ui/table/Table.svelte';
  import type { TableColumn } from '../../ui/table/table-column.ts';
  import { formatMetric, RUN_METRICS, type RunRow } from './result-sections.ts';

  interface Props {
    readonly rows: readonly RunRow[];
  }

  const { rows }: Props = $props();
  const text = useText();

  const columns: readonly TableColumn<RunRow>[] = $derived([
    {
      id: 'contender',
      title: text.t('experiments.variant'),
      text: ({ contender }) => contender,
      isMono: true,
    },
    {
      id: 'run',
      title: text.t('experiments.round'),
      text: ({ run }) => String(run),
      isNumeric: true,
      isMono: true,
    },
    ...RUN_METRICS.map((metric) => ({
      id: metric,
      title: text.t(`experiments.short.${metric}`),
      text: ({ figures }: RunRow) => formatMetric(figures[metric]),
      isNumeric: true,
      isMono: true,
    })),
  ]);
</script>

<Panel title={text.t('experiments.numbers')} count={rows.length} isFilled>
  <Table
    label={text.t('experiments.numbers')}
    {columns}
    {rows}
    keyOf={({ section, contender, run }) => `${section} ${contender} ${run}`}
  />
</Panel>
