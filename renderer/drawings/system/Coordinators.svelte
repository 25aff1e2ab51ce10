<script lang="ts">
  /** The coordinators' cards for some transactional IDs and a group. */

  import type { Snippet } from 'svelte';
  import { joinFirst } from '#core/base/join-first.ts';
  import type { TopicPartition } from '#core/base/topic-partition.ts';
  import { abbreviateNamePrefix } from '#core/lab-api/name-prefix.ts';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type {
    SystemClient,
    SystemGroup,
    SystemTransaction,
    SystemView,
  } from '#core/lab-api/views/system-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Omitted from '../../ui/Omitted.svelte';
  import { useLayers } from '../figure-layers.ts';
  import StateGlyph from '../glyphs/StateGlyph.svelte';
  import { Labels } from '../labels/labels.ts';
  import CauseNote from './CauseNote.svelte';
  import ComparisonNote from './ComparisonNote.svelte';
  import CoordinatorCard from './CoordinatorCard.svelte';
  import { findLateEnd } from './cause-labels.ts';
  import { formatRiseReason } from './client-labels.ts';
  import StateRecords from './StateRecords.svelte';

  interface Props {
    readonly view: SystemView;
    /** The client whose ID and group are shown. */
    readonly selected: SystemClient | undefined;
    /** Another ID to show, because its open transaction blocks consumers. */
    readonly blockingId: string | undefined;
    /** Draws only one line of an ID's latest state records. */
    readonly isSlide: boolean;
    readonly nowMs: number;
    /** The controls of a transaction coordinator. */
    readonly controls?: Snippet<[SystemTransaction]> | undefined;
    readonly onSelectBatch?: ((partition: TopicPartition, offset: number) => void) | undefined;
  }

  const NAMES_MAX = 6;
  const RISES_MAX = 2;
  const OTHERS_MAX = 2;
  /** The state records that fit one line of a slide. */
  const SLIDE_RECORDS_MAX = 3;

  const { view, selected, blockingId, isSlide, nowMs, controls, onSelectBatch }: Props = $props();
  const { t } = useText();
  const draws = useLayers();
  const ownId = $derived(draws('transactionCoordinator') ? (selected?.transactionalId ?? null) : null);
  const groupId = $derived(draws('groupCoordinator') ? (selected?.groupId ?? null) : null);
  const records = $derived(view.protocol?.records ?? []);
  const otherIds = $derived(
    [...new Set([blockingId, ...records.map(({ transactionalId }) => transactionalId)])].flatMap((id) =>
      id === undefined || id === ownId ? [] : id,
    ),
  );

  function listBroker({ nodeId }: SystemGroup | SystemTransaction): string[] {
    return view.brokers.length === 1 ? [] : [t('system.onBroker', { nodeId: nodeId ?? 'unknown' })];
  }

  function formatTimeLeft({ startedAtMs, timeoutMs }: SystemTransaction): string {
    const seconds = Math.ceil((timeoutMs - Math.max(0, nowMs - startedAtMs)) / 1000);
    const time = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
    return seconds > 0 ? t('system.timeLeft', { time }) : t('timeout.overdue');
  }

  function formatMembers(ids: readonly string[]): string {
    return joinFirst(
      ids.map((id) => toProcessLabel(id)),
      NAMES_MAX,
    );
  }

  /** The countdown of an open transaction takes their place. */
  function listRises({ rises, state }: SystemTransaction): string[] {
    return (state === 'Ongoing' ? [] : rises.slice(-RISES_MAX)).map((rise) =>
      t('system.rise', { epoch: rise.epoch, reason: formatRiseReason(rise, t) }),
    );
  }

  const labels = $derived(
    new Labels(
      [...view.transactions.map((each) => each.transactionalId), ...view.groups.map((each) => each.groupId)],
      'name',
    ),
  );

  function listChanges({ rebalance }: SystemGroup): string[] {
    if (rebalance === null) return [];
    const { joined, left, moves } = rebalance;
    return [
      joined.length > 0 && t('system.joined', { members: formatMembers(joined) }),
      left.length > 0 && t('system.left', { members: formatMembers(left) }),
      moves[0] !== undefined &&
        t('system.moved', {
          count: moves.length,
          partition: abbreviateNamePrefix(moves[0].partition),
          from: toProcessLabel(moves[0].from),
          to: toProcessLabel(moves[0].to),
        }),
    ].filter((change) => change !== false);
  }
</script>

{#snippet transactionCard(id: string)}
  {const transaction = $derived(view.transactions.find(({ transactionalId }) => transactionalId === id))}
  {const ownRecords = $derived(records.filter(({ transactionalId }) => transactionalId === id))}
  {const lateEnd = $derived(findLateEnd(view, `transaction:${id}`)?.outcome)}
  {const hasVerdict = $derived(lateEnd === 'applied' || lateEnd === 'rejected')}
  <CoordinatorCard
    title={t('system.transactionCoordinator')}
    node="transaction:{id}"
    {labels}
    identity={transaction
      ? [id, t('process.pid', { pid: transaction.producerId }), ...listBroker(transaction)]
      : [id]}
    counter={t('process.currentEpoch', { epoch: transaction?.producerEpoch ?? t('process.noValue') })}
    changes={transaction && id === ownId && ownRecords.length === 0 ? listRises(transaction) : []}
    isMinor={id !== ownId}
  >
    {#if transaction === undefined}
      <span class="faint">{t('system.noState')}</span>
    {:else}
      <span
        title={t('system.stateHint')}
        style:--status-committed={lateEnd === 'applied' ? 'var(--status-aborted)' : undefined}
        ><StateGlyph state={transaction.state} /></span
      >
      {#if transaction.state === 'Ongoing'}
        <span
          class="faint"
          role="timer"
          title="transaction.timeout.ms={transaction.timeoutMs}. {t('timeout.hint')}"
          >{formatTimeLeft(transaction)}</span
        >
      {/if}
      {@render controls?.(transaction)}
    {/if}
    {#snippet footer()}
      {#if ownRecords.length > 0 && !hasVerdict}
        <StateRecords
          records={isSlide ? ownRecords.slice(-SLIDE_RECORDS_MAX) : ownRecords}
          isBrief={isSlide}
          onSelect={onSelectBatch}
        />
      {/if}
      {#if !hasVerdict}
        <ComparisonNote {view} node="transaction:{id}" />
      {/if}
      <CauseNote {view} node="transaction:{id}" />
    {/snippet}
  </CoordinatorCard>
{/snippet}

{#if ownId !== null}
  {@render transactionCard(ownId)}
{/if}
{#if groupId !== null}
  {const group = $derived(view.groups.find((each) => each.groupId === groupId))}
  <CoordinatorCard
    title={t('system.groupCoordinator')}
    node="group:{groupId}"
    {labels}
    identity={group ? [groupId, group.state, ...listBroker(group)] : [groupId]}
    counter={typeof group?.generation === 'number'
      ? t('system.generation', { generation: group.generation })
      : ''}
    changes={group ? listChanges(group) : []}
    isMinor={ownId !== null || typeof group?.generation !== 'number'}
  >
    <span>
      {group
        ? t('system.members', {
            count: group.members.length,
            members: formatMembers(group.members.map(({ processId }) => processId).sort()),
          })
        : t('system.noState')}
    </span>
  </CoordinatorCard>
{/if}
{#each otherIds.slice(0, OTHERS_MAX) as id (id)}
  {@render transactionCard(id)}
{/each}
<Omitted count={otherIds.length - OTHERS_MAX} />
