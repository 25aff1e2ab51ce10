<script lang="ts">
  /**
   * The leader, leader epoch, replicas and ISR of the open partition. An embedded broker's replica can be
   * opened as files.
   */
  import type { PartitionView, ReplicationView } from '#core/inspect/views/log-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import TermText from '../../ui/terms/TermText.svelte';

  const {
    partition,
    replication,
  }: { readonly partition: PartitionView; readonly replication: ReplicationView } = $props();
  const labWindow = useLabWindow();
  const { session, opener, source } = labWindow;
  const { t } = useText();
  const { leader, replicas, isr } = $derived(replication);
  const facts = $derived([
    [t('replicaBar.leader'), t('replicaBar.broker', { nodeId: leader })],
    [t('replicaBar.leaderEpoch'), partition.leaderEpoch < 0 ? '–' : partition.leaderEpoch],
    [t('replicaBar.replicas'), replicas.join(', ')],
    ['ISR', isr.join(', ') || '–'],
  ]);
  const brokers = $derived(
    session.lab?.brokers.filter(({ nodeId }) => source.isLive && replicas.includes(nodeId)) ?? [],
  );

  async function openReplica(directory: string): Promise<void> {
    const ref = { topic: partition.topic, partition: partition.partition };
    await opener.open(directory);
    if (!source.isLive) await labWindow.openTable(ref);
  }
</script>

<section aria-label={t('replicaBar.replicas')}>
  <dl>
    {#each facts as [name, value] (name)}
      <div>
        <dt><TermText text={String(name)} /></dt>
        <dd>{value}</dd>
      </div>
    {/each}
  </dl>
  {#if brokers.length > 0}
    <span>{t('replicaBar.open')}</span>
  {/if}
  {#each brokers as { nodeId, directory } (nodeId)}
    <Button size="small" title={directory} onclick={() => void openReplica(directory)}>
      {t('replicaBar.broker', { nodeId })}
    </Button>
  {/each}
</section>

<style>
  section,
  dl,
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 6px;
    align-items: center;
  }
  section {
    flex: none;
    font-size: var(--fs-dense);
  }
  dl {
    flex: auto;
    column-gap: 16px;
  }
  dt,
  span {
    color: var(--text-2);
  }
  dd {
    font-weight: var(--fw-medium);
  }
</style>
