<script lang="ts">
  /** A column of client cards, with a frame around the instances of each transactional ID and the members of each group. */

  import { type Snippet, untrack } from 'svelte';
  import { EXTERNAL_CLIENTS_MAX, isExternalInstance } from '#core/base/external-process.ts';
  import { qualifyGuarantee } from '#core/lab-api/guarantee.ts';
  import { abbreviateNamePrefix } from '#core/lab-api/name-prefix.ts';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import type { FigureProgram } from '#core/lab-api/views/story-views.ts';
  import { isCondition, type SystemClient, type SystemView } from '#core/lab-api/views/system-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { keyBy } from '../../ui/key-by.ts';
  import { useLayers } from '../figure-layers.ts';
  import Label from '../labels/Label.svelte';
  import { fitText, Labels } from '../labels/labels.ts';
  import { useNeighbours } from '../labels/neighbours.ts';
  import { useLogOpener } from '../log-opener.ts';
  import { imageCapture } from '../marks/image-capture.svelte.ts';
  import { isWronglyCommitted } from '../record-facts.ts';
  import CauseNote from './CauseNote.svelte';
  import ClientCard from './ClientCard.svelte';
  import { foldToFit } from './card-folding.svelte.ts';
  import { findLateEnd } from './cause-labels.ts';
  import { countSeconds, formatClientName, isFencedAfterEnd } from './client-labels.ts';
  import { describeMessage, findLastSent, getMessageColour, isRoutine } from './message-labels.ts';
  import ReceivedRecords from './ReceivedRecords.svelte';
  import { type CardSize, listFolded, listFrames, sizeCards } from './system-focus.ts';
  import WaitReason from './WaitReason.svelte';

  interface Props {
    readonly view: SystemView;
    readonly lanes: readonly LaneView[];
    /** The view's clients that belong in this column. */
    readonly clients: readonly SystemClient[];
    readonly selected: SystemClient | undefined;
    /** The time of the view (epoch ms). */
    readonly nowMs: number;
    readonly isPast: boolean;
    /** Without connectors, a card describes its latest message if that failed. */
    readonly hasConnectors: boolean;
    /** Whether the parent has a fixed height, so that cards need to fold only when they exceed it. */
    readonly fillsParent?: boolean;
    /** Set on a slide, where no card is selected and a processor's has only its epoch and its input. */
    readonly isBrief?: boolean;
    /** Set in a lesson, where every card is open and has only what the step is about. */
    readonly programs?: readonly FigureProgram[] | undefined;
    readonly onSelect?: ((client: SystemClient) => void) | undefined;
    readonly controls?: Snippet<[SystemClient, CardSize]> | undefined;
    /** Whether there is room for the card of a restarted producer's earlier instance. */
    readonly showsEarlier: boolean;
    /** Ends the card of a killed producer whose epoch is fenced. */
    readonly fenced?: Snippet<[SystemClient]> | undefined;
  }

  /** A slide has room for this many open cards in a column. */
  const BRIEF_CARDS_MAX = 3;

  const {
    view,
    lanes,
    clients,
    selected,
    nowMs,
    isPast,
    hasConnectors,
    fillsParent,
    isBrief,
    programs,
    onSelect,
    controls,
    showsEarlier,
    fenced,
  }: Props = $props();
  const text = useText();
  const { t } = text;
  const draws = useLayers();
  const toOpener = useLogOpener();
  let stack: HTMLElement | undefined = $state();
  /** The sizes of a pressed card and those above it. They last until the pointer leaves, so that nothing moves under it. */
  let pinned: { readonly pressedId: string; readonly sizes: ReadonlyMap<string, CardSize> } | null =
    $state.raw(null);
  let isUnfolded = $state(false);
  const folded = $derived(
    programs ? [] : listFolded(view, selected).filter((each) => clients.includes(each)),
  );
  const isAtLimit = $derived(
    view.clients.length + view.clients.filter(({ consumer }) => consumer).length >= EXTERNAL_CLIENTS_MAX,
  );
  const frames = $derived(listFrames(clients.filter((client) => !folded.includes(client))));
  const names = $derived(
    new Labels(
      view.clients.flatMap((each) =>
        [each.transactionalId, each.groupId, each.consumer?.clientId].flatMap((id) =>
          id ? abbreviateNamePrefix(id) : [],
        ),
      ),
      'name',
    ),
  );
  const titles = $derived(
    new Labels(
      clients.flatMap((each) => [
        formatClientName(each, t),
        ...(each.settings?.hasOwnName ? [each.settings.name] : []),
      ]),
      'name',
    ),
  );
  const getNeighbours = useNeighbours();
  const sizes = $derived(sizeCards(view, selected));
  const selectedId = $derived(selected?.id);
  const getFittedSize = foldToFit(
    () => stack,
    () =>
      fillsParent
        ? clients.flatMap((each) => (each === selected || folded.includes(each) ? [] : each.id))
        : [],
  );
  const getSize = ({ id }: SystemClient): CardSize =>
    id === selectedId || (isBrief && clients.length <= BRIEF_CARDS_MAX)
      ? 'open'
      : (pinned?.sizes.get(id) ?? getFittedSize(id) ?? sizes.get(id) ?? 'line');
  const findCall = ({ id }: SystemClient) => view.protocol?.calls.find(({ processId }) => processId === id);

  $effect(() => {
    if (!onSelect || selectedId === untrack(() => pinned?.pressedId)) return;
    pinned = null;
    untrack(revealSelected);
  });

  function revealSelected(): void {
    const [card, parent] = [stack?.querySelector('.selected'), stack?.parentElement];
    if (card && parent && fillsParent && !hasConnectors) {
      // The stack may be below a diagram, which would leave the view if the page scrolled too.
      const [inner, outer] = [card.getBoundingClientRect(), parent.getBoundingClientRect()];
      parent.scrollTop += Math.min(
        inner.top - outer.top,
        Math.max(0, Math.ceil(inner.bottom - outer.bottom)),
      );
    } else card?.scrollIntoView({ block: 'nearest' });
  }

  function pinAbove(pressed: SystemClient): void {
    const all = frames.flatMap(({ members }) => members);
    const kept = [...all.slice(0, all.indexOf(pressed) + 1), pressed];
    pinned = { pressedId: pressed.id, sizes: new Map(kept.map((client) => [client.id, getSize(client)])) };
  }

  function formatDetail({ id, clientId, settings, consumption, transactionalId }: SystemClient): string {
    if (settings === null) return t('client.external') + (isExternalInstance(id) ? ` · ${clientId}` : '');
    if (consumption) return '';
    if (settings.transactionsPerSecond > 0) return t('client.auto');
    if (isBrief && transactionalId === null && clients.some((each) => each.transactionalId !== null))
      return t('client.noTransactions');
    return transactionalId === null ? t(`guarantee.${qualifyGuarantee(settings)}`) : '';
  }

  function formatAssignment({ id, groupId, member }: SystemClient): string {
    const group = view.groups.find((each) => each.groupId === groupId);
    const members = group?.members.filter(({ processId }) => processId === id) ?? [];
    if (member !== null && member !== id)
      return t('client.assignment.commitsFor', { client: toProcessLabel(member) });
    if (members.length === 0)
      return t(group && member ? 'client.assignment.notMember' : 'client.assignment.unknown');
    const partitions = members.flatMap((each) => each.partitions);
    return t('client.assignment', {
      count: partitions.length,
      partition: abbreviateNamePrefix(partitions[0] ?? ''),
    });
  }

  /** Returns the rows for received records. A processor shares its column with producers, and a lesson's card with a database. */
  function countRows({ role }: SystemClient): number {
    if (role !== 'consumer') return 2;
    return programs || clients.length - folded.length > 1 ? 3 : 6;
  }

  function listReceived({ consumption, topics: [topic] }: SystemClient) {
    return (consumption?.records ?? []).map((record) => {
      const { partition, offset, isRedelivered } = record;
      const lane = lanes.find((each) => each.topic === topic && each.partition === partition);
      const batch = lane?.batches.findLast(
        ({ baseOffset, lastOffset }) => baseOffset <= offset && offset <= lastOffset,
      );
      const status = lane && batch && isWronglyCommitted(lane, batch) ? ('fails' as const) : batch?.verdict;
      return { ...record, status: isRedelivered ? ('duplicate' as const) : status };
    });
  }

  /** Returns whether a client's group has committed past its latest record, or undefined if no lane has that offset. */
  function isInputCommitted({ consumption, groupId, topics }: SystemClient): boolean | undefined {
    const last = consumption?.records.at(-1);
    const member = lanes
      .find(({ topic, partition }) => topic === topics[0] && partition === last?.partition)
      ?.members?.find((each) => each.groupId === groupId);
    return last && member && (member.committedOffset ?? 0) > last.offset;
  }

  /** A lane names the error of a rejected write, but a coordinator's error has no other place. */
  function findFailure({ id }: SystemClient) {
    const latest = findLastSent(view, id);
    if (latest && findLateEnd(view, latest.to)?.seq === latest.seq) return undefined;
    const isShownElsewhere = hasConnectors && (latest?.name === 'Produce' || !latest?.errorCode);
    return latest && !isRoutine(latest) && !isShownElsewhere ? latest : undefined;
  }
</script>

{#snippet received(client: SystemClient)}
  {const first = $derived(client.consumption?.records[0])}
  {#if first}
    <ReceivedRecords
      records={listReceived(client)}
      topic={client.topics[0]}
      count={client.consumption?.receivedCount ?? 0}
      rowsMax={countRows(client)}
      onOpen={toOpener({ topic: client.topics[0] ?? '', partition: first.partition }, first.offset)}
    />
  {/if}
{/snippet}

{#snippet assignment(client: SystemClient)}
  {const text = $derived(formatAssignment(client))}
  {const topic = $derived(client.topics.map(abbreviateNamePrefix).find((each) => text.includes(`${each}-`)))}
  <p><Label {text} shorten={topic ? getNeighbours().topics.within(topic) : fitText} /></p>
{/snippet}

{#snippet input(client: SystemClient)}
  {const last = $derived(client.consumption?.records.at(-1))}
  {const isCommitted = $derived(isInputCommitted(client))}
  {#if last}
    <p>{t(last.isRedelivered ? 'client.readAgain' : 'client.read', { topic: client.topics[0] ?? '' })}</p>
    {@render received(client)}
  {/if}
  {#if isCommitted !== undefined}
    <b style:color="var(--status-{isCommitted ? 'committed' : 'open'})"
      >{t(isCommitted ? 'client.inputCommitted' : 'client.inputUncommitted')}</b
    >
  {/if}
{/snippet}

{#snippet card(client: SystemClient)}
  {const size = $derived(getSize(client))}
  {const hasDetailLine = $derived(
    size !== 'line' &&
      (client.settings === null || (client.role === 'producer' && client.transactionalId === null)),
  )}
  <li onpointerdown={({ pointerType }) => onSelect && pointerType === 'mouse' && pinAbove(client)}>
    <ClientCard
      {client}
      node="client:{client.id}"
      detail={hasDetailLine || isExternalInstance(client.id) ? '' : formatDetail(client)}
      isTransactional={client.transactionalId !== null}
      call={findCall(client)}
      shortenName={titles.fit}
      isOneLine={size === 'line'}
      wrapsHeader={isBrief || (client.role === 'consumer' && view.protocol?.hasStops === true)}
      isSelected={client === selected && !isBrief}
      onSelect={onSelect && (() => onSelect(client))}
    >
      {const failure = $derived(findFailure(client))}
      {const showsGroup = $derived(!isBrief || client.role !== 'processor' || !client.consumption)}
      {#if hasDetailLine}
        <p class="detail">{formatDetail(client)}</p>
      {/if}
      {#if client.consumer && client.consumer.clientId !== client.clientId}
        {const { clientId } = $derived(client.consumer)}
        <p><Label text={t('client.external.consumer', { clientId })} shorten={names.within(clientId)} /></p>
      {/if}
      {#if client.role === 'consumer' && client.consumption && view.topics.length > 1}
        {const name = $derived(abbreviateNamePrefix(client.topics[0] ?? ''))}
        <p><Label text={t('system.topic', { name })} shorten={getNeighbours().topics.within(name)} /></p>
      {/if}
      {#if showsGroup && client.groupId !== null}
        {@render assignment(client)}
      {/if}
      {#if showsGroup && client.isolation}
        <p class="truncate faint">
          {client.isolation}
          {#if client.consumption}
            · {t('client.received', { count: client.consumption.receivedCount })}
          {/if}
        </p>
      {/if}
      {#if client.isShared}
        <p class="faint">{t('client.external.shared')}</p>
      {/if}
      {#if controls}
        <div hidden={imageCapture.isActive}>{@render controls(client, size)}</div>
      {/if}
      {#if isFencedAfterEnd(client)}
        {@render fenced?.(client)}
      {/if}
      <!-- Below the buttons, which a new row would otherwise move. -->
      {#if client.expiresAtMs}
        <p class="detail" role="timer">
          {t('client.silent', { seconds: countSeconds(client.expiresAtMs, nowMs) })}
        </p>
      {/if}
      {@render (showsGroup ? received : input)(client)}
      <!-- A slide has its own text for a consumer's usual work. -->
      {#if client.wait && (onSelect || isCondition(client.wait))}
        <WaitReason wait={client.wait} {nowMs} {isPast} />
      {/if}
      <CauseNote {view} node="client:{client.id}" />
      {#if failure}
        <p class="failure" style:color="var(--{getMessageColour(failure)})">{describeMessage(failure, t)}</p>
      {/if}
    </ClientCard>
  </li>
  {#if showsEarlier && client.earlier && size === 'open'}
    <li>
      <ClientCard client={client.earlier} title={t('client.earlier', { client: toProcessLabel(client.id) })}>
        {@render fenced?.(client)}
      </ClientCard>
    </li>
  {/if}
{/snippet}

{#snippet programCard(client: SystemClient)}
  {const program = $derived(programs?.find(({ clientId }) => clientId === client.clientId))}
  <li>
    <ClientCard
      {client}
      node="client:{client.id}"
      title={program?.title?.[text.language]}
      isTransactional={client.transactionalId !== null && draws('producerIds')}
      call={programs?.length ? undefined : findCall(client)}
      wrapsHeader
    >
      {#if client.groupId !== null && draws('groupCoordinator')}
        {@render assignment(client)}
      {/if}
      {@render received(client)}
      {#if program?.note}
        <p class={['failure', { fault: program.isFault }]}>{program.note[text.language]}</p>
      {/if}
      {@render controls?.(client, 'open')}
    </ClientCard>
  </li>
{/snippet}

<div class="stack" role="presentation" bind:this={stack} onpointerleave={() => (pinned = null)}>
  {#each frames as { key, members, isFramed } (key)}
    {const isDrawn = $derived(
      isFramed && (members[0]?.transactionalId !== null || draws('groupCoordinator')),
    )}
    <div class={['frame', { drawn: isDrawn }]}>
      {#if isDrawn}
        {const id = $derived(members[0]?.transactionalId ?? members[0]?.groupId ?? '')}
        <p class="name" title={key}>
          {key.slice(0, key.length - id.length)}<Label text={abbreviateNamePrefix(id)} shorten={names.fit} />
        </p>
      {/if}
      <ul>
        {#each keyBy(members, ({ id }) => id) as [id, client] (id)}
          {@render (programs ? programCard : card)(client)}
        {/each}
      </ul>
    </div>
  {/each}
  {#if folded.length > 0}
    <details class="frame" bind:open={isUnfolded}>
      <summary>{t(isAtLimit ? 'system.foldedMin' : 'system.folded', { count: folded.length })}</summary>
      <ul>
        {#each isUnfolded ? keyBy(folded.toReversed(), ({ id }) => id) : [] as [id, client] (id)}
          {@render card(client)}
        {/each}
      </ul>
    </details>
  {/if}
</div>

<style>
  .stack,
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
  }
  .frame {
    padding: 0 5px;
    border: 1px dashed transparent;
    border-radius: 11px;
  }
  .drawn {
    padding-bottom: 5px;
    border-color: var(--line-strong);
  }
  p {
    font-size: var(--fs-dense);
  }
  p + .faint {
    margin-top: -6px;
  }
  summary {
    padding: 4px 2px;
    color: var(--text-2);
    cursor: pointer;
  }
  .detail {
    color: var(--text-2);
    overflow-wrap: anywhere;
  }
  .name {
    padding: 3px 2px;
    display: flex;
    flex-wrap: wrap;
    column-gap: 0.24em;
    color: var(--text-3);
  }
  .failure {
    font-weight: var(--fw-strong);
    overflow-wrap: anywhere;
  }
  .fault {
    color: var(--status-aborted);
  }
</style>
