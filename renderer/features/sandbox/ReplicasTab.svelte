<script lang="ts">
  /** The replica diagram of one partition of a topic, with the controls of each broker. */
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import Skull from '@lucide/svelte/icons/skull';
  import { partitionName } from '#core/base/topic-partition.ts';
  import type { SandboxTopicView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Select from '../../ui/controls/Select.svelte';
  import ReplicationHold from '../faults/ReplicationHold.svelte';
  import ReplicaDiagram from './diagrams/ReplicaDiagram.svelte';

  const { topic }: { readonly topic: SandboxTopicView } = $props();
  const labWindow = useLabWindow();
  const { session, labStore, cursor } = labWindow;
  const { t } = useText();
  let selected = $state<string>();
  const options = $derived(
    (topic.replication?.partitions ?? [])
      .map(({ leader, isr, replicas }, partition) => {
        const name = partitionName({ topic: topic.name, partition });
        const isDegraded = leader < 0 || isr.length < replicas.length;
        const label = isDegraded
          ? t(leader < 0 ? 'replicas.offline' : 'replicas.underReplicated', { name })
          : name;
        return { value: name, label, partition, isDegraded };
      })
      .sort((a, b) => Number(b.isDegraded) - Number(a.isDegraded)),
  );
  const hasRecords = (name: string): boolean =>
    labStore.lanes.value.some((lane) => partitionName(lane) === name && lane.logEndOffset > 0);
  const shown = $derived(
    options.find(({ value }) => value === selected) ??
      options.find(({ value }) => hasRecords(value)) ??
      options[0],
  );

  // Keep showing a partition once it has records, even if a failover reorders the partitions or empties it.
  $effect(() => {
    if (shown !== undefined && hasRecords(shown.value)) selected = shown.value;
  });

  const run = (call: 'broker.crash' | 'broker.start' | 'broker.pause' | 'broker.resume', nodeId: number) =>
    labWindow.attempt(() => session.call(call, { nodeId }));
</script>

{#snippet chooser()}
  <Select
    label={t('replicas.partition')}
    isInline
    isMono
    {options}
    value={shown?.value ?? ''}
    onChange={(name) => (selected = name)}
  />
{/snippet}

<!-- Kill and Start share one element, as do Pause and Resume, so that keyboard focus survives the state change. -->
{#snippet controls(nodeId: number)}
  {const state = $derived(session.lab?.brokers.find((broker) => broker.nodeId === nodeId)?.state)}
  {const isPaused = $derived(state === 'paused')}
  {const isUp = $derived(isPaused || state === 'running')}
  <Button
    size="small"
    name="{isUp ? 'crashBroker' : 'startBroker'}-{nodeId}"
    icon={isUp ? Skull : Play}
    disabled={cursor.isPast}
    isBusy={state === 'starting' || state === 'stopping'}
    onclick={() => run(isUp ? 'broker.crash' : 'broker.start', nodeId)}
  >
    {t(isUp ? 'process.kill' : 'replicas.start')}
  </Button>
  <Button
    size="small"
    name={isPaused ? `resumeBroker-${nodeId}` : undefined}
    icon={isPaused ? Play : Pause}
    disabled={!isUp || cursor.isPast}
    onclick={() => run(isPaused ? 'broker.resume' : 'broker.pause', nodeId)}
  >
    {t(isPaused ? 'process.resume' : 'process.pause')}
  </Button>
{/snippet}

{#snippet tools()}
  <ReplicationHold />
{/snippet}

{#if shown}
  <ReplicaDiagram
    {...{ scope: { clientIds: [], topics: [topic.name] } }}
    partition={shown.partition}
    minIsr={topic.replication?.minIsr}
    {chooser}
    {controls}
    {tools}
  />
{/if}
