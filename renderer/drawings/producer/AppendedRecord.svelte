<script lang="ts">
  /** The name of a record in a producer's batch, shortened among the other records of the diagram. */
  import type {
    AppendedRecordView,
    ProducerDiagramView,
  } from '#core/lab-api/views/producer-diagram-views.ts';
  import Label from '../labels/Label.svelte';
  import { measureText } from '../marks/text-width.ts';
  import { formatAppendedRecord } from './batch-labels.ts';

  const { record, view }: { readonly record: AppendedRecordView; readonly view: ProducerDiagramView } =
    $props();
</script>

<Label
  text={formatAppendedRecord(record, view)}
  shorten={(_, width, style) => formatAppendedRecord(record, view, width / measureText('0', style))}
/>
