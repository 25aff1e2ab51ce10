<script lang="ts">
  /** A broker's name, state and roles. */
  import type { Snippet } from 'svelte';
  import type { Leadership, ReplicaView } from '#core/lab-api/views/replica-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Chip from '../../ui/Chip.svelte';
  import { useLayers } from '../figure-layers.ts';
  import { findMembership, findRole } from './replica-labels.ts';

  interface Props {
    readonly broker: ReplicaView;
    readonly leadership: Leadership;
    readonly controls: Snippet<[nodeId: number]> | undefined;
  }

  const STATE_GLYPHS = {
    starting: 'starting',
    running: 'running',
    paused: 'paused',
    stopping: 'dead',
    stopped: 'dead',
    crashed: 'fails',
  } as const;

  const { broker, leadership, controls }: Props = $props();
  const { t } = useText();
  const { nodeId, state } = $derived(broker);
  const role = $derived(findRole(nodeId, leadership));
  const draws = useLayers();
  const membership = $derived(findMembership(nodeId, draws('elr') ? leadership : { ...leadership, elr: [] }));
</script>

<div>
  <b>{t('replica.broker', { nodeId })}</b>
  <span class={['role', { leader: role === 'leader' }]}>{t(`replica.role.${role}`)}</span>
  {#if state !== null}
    <span class="state"
      ><Chip glyph={STATE_GLYPHS[state]} label={t('replica.state', { state })} isFlat /></span
    >
  {/if}
</div>
<div>
  {#if role !== 'none'}
    <Chip glyph={membership === 'isr' ? 'holds' : 'waiting'} label={t(`replica.membership.${membership}`)} />
  {/if}
  {#each broker.coordinatorRoles as coordinator (coordinator)}
    <Chip label={t(`sequence.role.${coordinator}`)} />
  {/each}
</div>
{#if controls}
  <div>{@render controls(nodeId)}</div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 4px;
    width: 100%;
  }
  b {
    color: var(--text-1);
    font-size: var(--fs-lead);
  }
  .role {
    padding: 1px 7px;
    border-radius: 10px;
    background: var(--bg-3);
  }
  .leader {
    background: var(--text-1);
    color: var(--bg-1);
    font-weight: var(--fw-strong);
  }
  .state {
    display: flex;
    margin-left: auto;
  }
</style>
