<script lang="ts">
  /** The commit controls, offsets and latest records of a consumer or a processor. */
  import type { Snippet } from 'svelte';
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFencing } from '../../../drawings/fencing-label.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import SegmentedControl from '../../../ui/controls/SegmentedControl.svelte';
  import TermText from '../../../ui/terms/TermText.svelte';
  import { classifyMember } from './member-status.ts';

  interface Props {
    readonly process: ProcessView;
    /** The fault controls. They come before the received records, which would otherwise push them out of view. */
    readonly faults: Snippet;
  }

  const { process, faults }: Props = $props();
  const labWindow = useLabWindow();
  const { session, cursor } = labWindow;
  const text = useText();
  const { consumption, settings, fencing } = $derived(process);
  const endActions = $derived(
    settings.transactionalId === null ? (['commit'] as const) : (['commit', 'abort'] as const),
  );
  const status = $derived(classifyMember(process, session.lab?.broker.state === 'running'));

  function setCommitMode(commitMode: 'auto' | 'manual'): void {
    void labWindow.attempt(() =>
      session.call('consumers.setCommitMode', { process: process.id, commitMode }),
    );
  }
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

{#if consumption && settings.consumer}
  {@const { topic, isolation, commitMode } = settings.consumer}
  <div class="member">
    <p class="mono faint">
      {process.role === 'processor' ? `${topic} → ${settings.topic}` : topic}, {isolation}
    </p>
    <div class="commit">
      {#each endActions as action (action)}
        <Button
          name={action}
          disabled={cursor.isPast || !process.availableCommands.includes(action)}
          onclick={() => labWindow.runProcessAction(process.id, action)}
        >
          {text.t(`member.${action}`)}
        </Button>
      {/each}
      <SegmentedControl
        label={text.t('member.commitMode')}
        options={[
          { value: 'manual', label: text.t('member.commitMode.manual') },
          { value: 'auto', label: text.t('member.commitMode.auto') },
        ]}
        value={commitMode}
        disabled={cursor.isPast}
        onChange={setCommitMode}
      />
    </div>
    <p>
      {#if fencing}
        <b>{formatFencing(text.t, fencing)}.</b>
      {/if}
      {text.t(`member.status.${status}`)}
    </p>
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
    {@render faults()}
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
              <td class="truncate" title={key}>{key ?? 'null'}</td>
              <td class="truncate" title={value}>{value ?? 'null'}</td>
            </tr>
          {/each}
        </tbody>
      </table>
    {/if}
  </div>
{/if}

<style>
  .member {
    display: grid;
    gap: 8px;
    font-size: var(--fs-dense);
  }
  p {
    overflow-wrap: anywhere;
  }
  .commit {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
  }
  table {
    width: 100%;
    border-collapse: collapse;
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
  }
  b {
    color: var(--status-open);
  }
</style>
