<script lang="ts">
  /** One row a record or marker. */
  import type { Snippet } from 'svelte';
  import type { PartitionView } from '#core/lab-api/views.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { type RecordRow, recordOfRow } from '../../state/log-rows.ts';
  import { type PartitionRef, partitionName } from '../../state/log-source.ts';
  import { formatId } from '../../text/format.ts';
  import { sayPart } from '../../text/say-stored.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import Chip from '../../ui/Chip.svelte';
  import type { TableColumn } from '../../ui/table-column.ts';
  import LogRows from './LogRows.svelte';

  interface Props {
    readonly partition: PartitionView & PartitionRef;
    readonly empty: Snippet;
  }

  const { partition, empty }: Props = $props();
  const { logs } = useLabWindow();
  const text = useText();

  const KEY_CHARS = 18;
  const VALUE_CHARS = 28;
  const KEY_SENTENCE_CHARS = 32;
  const VALUE_SENTENCE_CHARS = 120;
  /** What a coordinator writes is worth more room than columns that say little there. */
  const LEFT_OUT: { readonly [topic: string]: readonly string[] } = {
    __transaction_state: ['pid', 'epoch', 'seq', 'txn', 'byte', 'size'],
    __consumer_offsets: ['seq', 'txn', 'byte', 'size'],
  };
  /** Of internal topics key and value are sentences. */
  const leftOut = $derived(LEFT_OUT[partition.topic]);
  const isStored = $derived(leftOut !== undefined);
  const shortened = (content: string, chars: number) => {
    // By characters: none is cut in half.
    const characters = content.length > chars ? [...content.slice(0, 2 * chars + 2)] : [];
    return characters.length > chars ? `${characters.slice(0, chars).join('')}…` : content;
  };
  const isFirst = (row: RecordRow) => row.offset === row.batch.baseOffset;

  function recordValue(row: RecordRow): string {
    const { marker } = row.batch;
    if (marker !== null) return text.t('logs.coordinatorEpoch', { epoch: marker.coordinatorEpoch });
    return recordPart(row, 'value', isStored ? VALUE_SENTENCE_CHARS : VALUE_CHARS);
  }

  function recordPart(row: RecordRow, part: 'key' | 'value', chars: number): string {
    const record = recordOfRow(row);
    if (record === undefined) return '';
    return shortened(sayPart(record, part, text) ?? '', chars);
  }

  function sequenceOf(row: RecordRow): string {
    return String(recordOfRow(row)?.sequence ?? row.batch.baseSequence);
  }

  const every: readonly TableColumn<RecordRow>[] = $derived([
    {
      id: 'offset',
      title: text.t('logs.col.offset'),
      text: (row) => formatId(row.offset),
      isNumeric: true,
      isMono: true,
      width: '64px',
    },
    {
      id: 'verdict',
      title: text.t('logs.col.verdict'),
      text: (row) => text.t(`glyph.${row.batch.verdict}`),
      cell: verdict,
      width: '138px',
    },
    {
      id: 'key',
      title: text.t('logs.col.key'),
      text: (row) => recordPart(row, 'key', isStored ? KEY_SENTENCE_CHARS : KEY_CHARS),
      isMono: true,
    },
    {
      id: 'value',
      title: text.t('logs.col.value'),
      text: recordValue,
      isMono: true,
      isDim: true,
      isWide: true,
    },
    {
      id: 'pid',
      title: text.t('logs.col.pid'),
      text: (row) => formatId(row.batch.producerId),
      isNumeric: true,
      isMono: true,
      width: '64px',
    },
    {
      id: 'epoch',
      title: text.t('logs.col.epoch'),
      text: (row) => String(row.batch.producerEpoch),
      isNumeric: true,
      isMono: true,
      width: '60px',
    },
    {
      id: 'seq',
      title: text.t('logs.col.seq'),
      text: sequenceOf,
      isNumeric: true,
      isMono: true,
      width: '52px',
    },
    {
      id: 'txn',
      title: text.t('logs.col.txn'),
      text: (row) => row.batch.transactionalId ?? '–',
      isMono: true,
    },
    {
      id: 'byte',
      title: text.t('logs.col.byte'),
      text: (row) => (isFirst(row) ? String(row.batch.position) : ''),
      isNumeric: true,
      isMono: true,
      isDim: true,
      width: '64px',
    },
    {
      id: 'size',
      title: text.t('logs.col.size'),
      text: (row) => (isFirst(row) ? String(row.batch.size) : ''),
      isNumeric: true,
      isMono: true,
      isDim: true,
      width: '56px',
    },
  ]);

  /** In a narrow table the place in the file gives way: the batches and the inspector have it. */
  const NARROW_PX = 810;
  let width = $state(0);
  const spare = $derived(width > 0 && width < NARROW_PX ? ['byte', 'size'] : []);
  const columns = $derived(every.filter(({ id }) => leftOut?.includes(id) !== true && !spare.includes(id)));
  const label = $derived(text.t('logs.recordsOf', { partition: partitionName(partition) }));
</script>

{#snippet verdict(row: RecordRow)}
  <Chip glyph={row.batch.verdict} isFlat />
{/snippet}

<div class="table" bind:clientWidth={width}>
  <LogRows
    {label}
    {partition}
    {columns}
    found={logs.foundRows}
    isRow={(row) => row.kind === 'record'}
    offsetOf={(row) => row.offset}
    {empty}
  />
</div>

<style>
  .table {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
</style>
