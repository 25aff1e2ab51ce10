<script lang="ts">
  /** The records of a list, with the next one marked. */
  import { formatContent, formatText } from '#core/format/record-content.ts';
  import { countDataBytes, type ListRecord, type RecordData } from '#core/lab-api/records/record-list.ts';
  import Label from '../../../drawings/labels/Label.svelte';
  import { Labels } from '../../../drawings/labels/labels.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Table from '../../../ui/table/Table.svelte';
  import { createMonoColumn } from '../../../ui/table/table-column.ts';

  /** `position` is the index of the next record. */
  const { records, position }: { readonly records: readonly ListRecord[]; readonly position: number } =
    $props();

  const CELL_LENGTH_MAX = 2000;
  /** The number of records from which a column chooses the words that tell them apart. */
  const COMPARED_COUNT = 20;
  const WIDTHS = { topic: '16%', partition: '4.5rem', key: '20%', value: '', headers: '18%' };

  const { t } = useText();
  const rows = $derived(records.map((record, index) => ({ ...record, index })));
  type Row = (typeof rows)[number];
  type Field = keyof typeof WIDTHS;
  const fields = $derived(
    (Object.keys(WIDTHS) as Field[]).filter(
      (field) =>
        field === 'key' || field === 'value' || records.some((record) => String(record[field] ?? '') !== ''),
    ),
  );
  const labels = $derived(
    new Map(
      fields.map((field) => [
        field,
        new Labels(
          rows.slice(0, COMPARED_COUNT).map((row) => formatField(row, field)),
          'content',
        ),
      ]),
    ),
  );

  function formatData(data: RecordData): string {
    if (data === null) return formatContent(data);
    if (typeof data !== 'string') return t('compose.binary', { count: countDataBytes(data) });
    return formatText(data.length > CELL_LENGTH_MAX ? `${data.slice(0, CELL_LENGTH_MAX)}…` : data);
  }

  function formatField(record: ListRecord, field: Field): string {
    if (field === 'key' || field === 'value') return formatData(record[field]);
    if (field !== 'headers') return String(record[field] ?? '');
    const headers = record.headers.slice(0, COMPARED_COUNT);
    return headers.map(({ key, value }) => `${formatData(key)}=${formatData(value)}`).join(', ');
  }
</script>

{#snippet label(row: Row, field: Field)}
  <Label text={formatField(row, field)} shorten={labels.get(field)?.fit} />
{/snippet}
{#snippet topic(row: Row)}
  {@render label(row, 'topic')}
{/snippet}
{#snippet partition(row: Row)}
  {@render label(row, 'partition')}
{/snippet}
{#snippet key(row: Row)}
  {@render label(row, 'key')}
{/snippet}
{#snippet value(row: Row)}
  {@render label(row, 'value')}
{/snippet}
{#snippet headers(row: Row)}
  {@render label(row, 'headers')}
{/snippet}

<div class="preview">
  <!-- With `onSelect`, the arrow keys move through the rows. -->
  <Table
    label={t('compose.preview')}
    {rows}
    columns={[
      createMonoColumn<Row>(
        '#',
        ({ index }) => (index === position ? t('compose.next') : String(index + 1)),
        {
          width: '3.75rem',
        },
      ),
      ...fields.map((field) =>
        createMonoColumn<Row>(t(`compose.column.${field}`), (row) => formatField(row, field), {
          width: WIDTHS[field],
          cell: { topic, partition, key, value, headers }[field],
        }),
      ),
    ]}
    keyOf={({ index }) => String(index)}
    isSelected={({ index }) => index === position}
    onSelect={() => undefined}
  />
</div>

<style>
  .preview {
    display: flex;
    height: calc(26px + 4 * var(--h-row));
  }
  .preview :global(table) {
    table-layout: fixed;
  }
  .preview :global(td) {
    cursor: default;
  }
</style>
