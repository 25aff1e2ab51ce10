<script lang="ts">
  /** The offsets and latest records of a consumer or a processor. */
  import { formatRecordPart } from '#core/format/record-content.ts';
  import type { ConsumptionView } from '#core/lab-api/views/client-views.ts';
  import Label from '../../../drawings/labels/Label.svelte';
  import { Labels } from '../../../drawings/labels/labels.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Omitted from '../../../ui/Omitted.svelte';
  import TermText from '../../../ui/terms/TermText.svelte';

  const { consumption }: { readonly consumption: ConsumptionView } = $props();
  const text = useText();
  const compare = (part: 'key' | 'value') =>
    new Labels(
      consumption.records.map((record) => formatRecordPart(record, part)),
      'content',
    );
  const [keys, values] = $derived([compare('key'), compare('value')]);
</script>

{#snippet head(
  columns: readonly ('partition' | 'position' | 'committed' | 'lag' | 'offset' | 'key' | 'value')[],
)}
  <thead>
    <tr>
      {#each columns as column (column)}
        <th scope="col"><TermText text={text.t(`member.${column}`)} /></th>
      {/each}
    </tr>
  </thead>
{/snippet}

{#if consumption.partitions.length > 0}
  <table aria-label={text.t('member.offsets')}>
    {@render head(['partition', 'position', 'committed', 'lag'])}
    <tbody class="mono">
      {#each consumption.partitions as { partition, isAssigned, position, committedOffset, lag } (partition)}
        <tr>
          <td>{partition}</td>
          <td>{isAssigned ? (position ?? '–') : text.t('member.notAssigned')}</td>
          <td>{committedOffset ?? text.t('word.none')}</td>
          <td>{lag ?? '–'}</td>
        </tr>
      {/each}
    </tbody>
  </table>
{/if}
{#if consumption.records.length > 0}
  <table>
    <caption>
      {text.t('member.received', { count: consumption.receivedCount })}
    </caption>
    {@render head(['partition', 'offset', 'key', 'value'])}
    <tbody class="mono">
      {#each consumption.records.toReversed() as { partition, offset, key, value, isRedelivered }}
        <tr>
          <td>{partition}</td>
          <td>
            {offset}
            {#if isRedelivered}
              <b>{text.t('member.redelivered')}</b>
            {/if}
          </td>
          <td><Label text={formatRecordPart({ key, value }, 'key')} shorten={keys.fit} /></td>
          <td><Label text={formatRecordPart({ key, value }, 'value')} shorten={values.fit} /></td>
        </tr>
      {/each}
    </tbody>
  </table>
  <Omitted count={consumption.receivedCount - consumption.records.length} side="earlier" />
{/if}

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--fs-dense);
  }
  caption {
    font-weight: 600;
    text-align: left;
  }
  th {
    border-bottom: 1px solid var(--line);
    color: var(--text-2);
    font-weight: 400;
    text-align: left;
  }
  td {
    max-width: 96px;
    padding-right: 6px;
  }
  b {
    color: var(--status-open);
  }
</style>
