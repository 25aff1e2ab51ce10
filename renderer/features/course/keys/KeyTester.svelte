<script lang="ts">
  /**
   * Shows each key's partition under each client's partitioner, and which keys move when the partition count changes.
   */

  import { untrack } from 'svelte';
  import type {
    KeyHashName,
    KeyPartitionView,
    PartitionedKeyView,
  } from '#core/lab-api/views/config-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailure } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import TextField from '../../../ui/controls/TextField.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import Panel from '../../../ui/Panel.svelte';
  import { KeyTesterStore } from './key-tester-store.svelte.ts';

  const tester = new KeyTesterStore(useLabWindow().session);
  const text = useText();
  const { result: assignments, failure } = $derived(tester.query);

  /** Client names, with the partitioner setting for clients that have several. */
  const CLIENTS: { readonly [H in KeyHashName]: string } = {
    java: 'Java',
    'librdkafka-consistent-random': 'librdkafka, consistent_random',
    'librdkafka-consistent': 'librdkafka, consistent',
    'librdkafka-murmur2-random': 'librdkafka, murmur2_random',
    'librdkafka-murmur2': 'librdkafka, murmur2',
    'librdkafka-fnv1a-random': 'librdkafka, fnv1a_random',
    'librdkafka-fnv1a': 'librdkafka, fnv1a',
    kafkajs: 'kafkajs 2',
    'kafkajs-legacy': 'kafkajs 1, LegacyPartitioner',
    sarama: 'sarama',
    'franz-go': 'franz-go',
  };

  $effect(() => untrack(() => void tester.query.run()));

  function formatKey({ key, hex }: PartitionedKeyView): string {
    return key.kind === 'text' ? key.value : hex === null ? 'null' : `0x${hex}`;
  }
  function formatPartition({ partition, partitionAfter }: KeyPartitionView): string {
    const now = partition === null ? text.t('keyTester.random') : String(partition);
    if (partitionAfter === null || partitionAfter === partition) return now;
    return `${now} → ${partitionAfter}`;
  }
</script>

<div class="columns">
  <Panel title={text.t('keyTester.title')} isFilled>
    <div class="input">
      <TextField
        label={text.t('keyTester.partitions')}
        type="number"
        bind:value={tester.partitions}
        onInput={() => tester.query.schedule()}
      />
      <TextField
        label={text.t('keyTester.after')}
        type="number"
        bind:value={tester.partitionsAfter}
        onInput={() => tester.query.schedule()}
      />
    </div>
    <textarea
      class="mono"
      spellcheck="false"
      aria-label={text.t('keyTester.keys')}
      placeholder={text.t('keyTester.keys')}
      bind:value={tester.text}
      oninput={() => tester.query.schedule()}
    ></textarea>
  </Panel>
  <Panel
    title={text.t('keyTester.hash')}
    subtitle={assignments?.movedShare != null && assignments.partitionsAfter !== null
      ? text.t('keyTester.share', {
          percent: Math.round(assignments.movedShare * 1000) / 10,
          partitions: assignments.partitions,
          after: assignments.partitionsAfter,
        })
      : ''}
    isFilled
  >
    {#if failure}
      <ErrorBlock {...formatFailure(failure, text)} />
    {:else if assignments === null || assignments.keys.length === 0}
      <EmptyState title={text.t('keyTester.none')} />
    {:else}
      <table>
        <thead>
          <tr>
            <th scope="col">{text.t('keyTester.client')}</th>
            {#each assignments.keys as keyResult, i (i)}
              <th scope="col" class="mono" title={formatKey(keyResult)}>{formatKey(keyResult)}</th>
            {/each}
            <th scope="col">{text.t('keyTester.sameAsJava')}</th>
            {#if assignments.partitionsAfter !== null}
              <th scope="col">{text.t('keyTester.moved')}</th>
            {/if}
          </tr>
        </thead>
        <tbody>
          {#each assignments.hashes as {
            hash,
            sameAsJavaCount,
            moved,
            fixedPartitionCount,
          }, hashIndex (hash)}
            <tr>
              <th scope="row">{CLIENTS[hash]}</th>
              {#each assignments.keys as keyResult, i (i)}
                {const assignment = $derived(keyResult.partitionChoices[hashIndex])}
                {#if assignment}
                  <td
                    class={[
                      'mono',
                      {
                        moved:
                          assignment.partitionAfter !== null &&
                          assignment.partitionAfter !== assignment.partition,
                        other: assignment.partition !== keyResult.partitionChoices[0]?.partition,
                      },
                    ]}
                    title={assignment.value === null ? undefined : String(assignment.value)}
                  >
                    {formatPartition(assignment)}
                  </td>
                {/if}
              {/each}
              <td class="mono">{sameAsJavaCount} / {assignments.keys.length}</td>
              {#if assignments.partitionsAfter !== null}
                <td class="mono">{moved} / {fixedPartitionCount}</td>
              {/if}
            </tr>
          {/each}
        </tbody>
      </table>
    {/if}
  </Panel>
</div>

<style>
  .columns {
    display: grid;
    flex: 1;
    grid-template-columns: 220px minmax(0, 1fr);
    gap: var(--gutter);
    min-height: 0;
  }
  .columns > :global(*) {
    min-height: 0;
  }
  .input {
    display: grid;
    gap: 8px;
    padding: 10px 12px;
    border-bottom: 1px solid var(--line);
  }
  textarea {
    flex: 1;
    min-height: 120px;
    padding: 8px 12px;
    border: 0;
    background: transparent;
    line-height: 1.6;
    resize: none;
  }
  textarea:focus-visible {
    outline-offset: -2px;
  }
  table {
    border-collapse: collapse;
  }
  th,
  td {
    padding: 6px 8px;
    border-bottom: 1px solid var(--line);
    font-weight: var(--fw-normal);
    text-align: left;
    white-space: nowrap;
  }
  th:first-child {
    padding-left: 12px;
  }
  thead th {
    position: sticky;
    top: 0;
    background: var(--bg-2);
    color: var(--text-3);
    font-size: var(--fs-dense);
    white-space: normal;
  }
  thead th.mono {
    max-width: 24ch;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: pre;
  }
  .moved {
    color: var(--status-open);
  }
  .other {
    text-decoration: underline dotted;
    text-underline-offset: 3px;
  }
</style>
