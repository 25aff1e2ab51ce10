<script lang="ts">
  /**
   * The system view: producers, the broker and consumers in three columns, joined by connectors. It draws plain data and needs only
   * the translator; the sandbox adds its controls. It fills a flex parent.
   */

  import type { Snippet } from 'svelte';
  import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import type { WaitingMessage } from '#core/lab-api/views/protocol-views.ts';
  import type { FigureScript } from '#core/lab-api/views/story-views.ts';
  import type {
    SystemClient,
    SystemMessage,
    SystemTransaction,
    SystemView,
  } from '#core/lab-api/views/system-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Chip from '../../ui/Chip.svelte';
  import { keyBy } from '../../ui/key-by.ts';
  import Omitted from '../../ui/Omitted.svelte';
  import { setOmittedLayers, useLayers } from '../figure-layers.ts';
  import { Labels } from '../labels/labels.ts';
  import { Neighbours, provideNeighbours } from '../labels/neighbours.ts';
  import { imageCapture } from '../marks/image-capture.svelte.ts';
  import { formatSkip } from '../skip-label.ts';
  import ClientStack from './ClientStack.svelte';
  import Connectors from './Connectors.svelte';
  import Coordinators from './Coordinators.svelte';
  import DatabaseCard from './DatabaseCard.svelte';
  import IsolationCard from './IsolationCard.svelte';
  import MessageCards from './MessageCards.svelte';
  import MessageColumn from './MessageColumn.svelte';
  import { CARDS_MAX, CARDS_WIDTH, listMessageCards } from './message-cards.ts';
  import { describeLink } from './message-labels.ts';
  import { trackNodes } from './node-boxes.svelte.ts';
  import { hasLoneProcessor, hasTransactions, layoutSlide } from './slide-layout.ts';
  import {
    type ActionSite,
    type CardSize,
    findFocus,
    findStepFocus,
    hasDeparted,
    omitUnrelatedLinks,
    type SystemColumn,
  } from './system-focus.ts';
  import TopicSection from './TopicSection.svelte';

  interface Props {
    readonly view: SystemView;
    readonly lanes: readonly LaneView[];
    /** The process ID of the client whose card, coordinators and topics are open. */
    readonly processId: string | undefined;
    /** Topics that are open in addition to that client's. */
    readonly openTopics: readonly string[];
    /** The time of the view (epoch ms). It is read only while a countdown or a rate is shown. */
    readonly nowMs: number;
    /** True while the user has rewound the lab. */
    readonly isPast?: boolean;
    /** Another transactional ID to show, because its open transaction blocks consumers. */
    readonly blockingId?: string | undefined;
    /** The partition that the headline names, which is drawn even if its topic has many. */
    readonly namedPartition?: string | undefined;
    /** The process ID of the client that the headline names, whose arrows are drawn although another card is selected. */
    readonly namedClientId?: string | null | undefined;
    readonly script?: FigureScript | undefined;
    /** Lays out a view without a script for an audience. */
    readonly isSlide?: boolean;
    /** The messages of the player's keyframe. */
    readonly travelling?: readonly SystemMessage[] | undefined;
    readonly lane: Snippet<[LaneView]>;
    readonly actions?: Snippet<[ActionSite]> | undefined;
    /** Without these, the diagram is a picture and leaves out an empty column. */
    readonly controls?: {
      readonly column: Snippet<[SystemColumn]>;
      readonly placeholder: Snippet<[SystemColumn]>;
      readonly client: Snippet<[SystemClient, CardSize]>;
      readonly fenced: Snippet<[SystemClient]>;
      readonly stoppedBroker: Snippet<[nodeId: number]>;
      readonly transaction: Snippet<[SystemTransaction]>;
      readonly topic: Snippet<[string]>;
      readonly partition: Snippet<[LaneView]>;
      readonly message: Snippet<[WaitingMessage]>;
      readonly onSelectBatch: (partition: TopicPartition, offset: number) => void;
      readonly onSelectClient: (client: SystemClient) => void;
      readonly onOpenTopic: (name: string) => void;
      /** Keeps the records of a topic in `lanes` until the result is called. */
      readonly holdRecords: (topic: string) => () => void;
    };
  }

  /** Below these widths the columns are stacked, without connectors. Cards with buttons need more room. */
  const WIDTH_MIN = { twoColumns: 580, slide: 790, picture: 860, withControls: 1000 };
  /** The number of unused topics from which one line replaces their rows. */
  const FOLDED_TOPICS_MIN = 3;
  /** The height of the consumers' column with two empty isolation cards, and of one row of records in both. */
  const PREVIEW_HEIGHTS = { empty: 232, row: 54 };

  const {
    view,
    lanes,
    processId,
    openTopics,
    nowMs,
    isPast = false,
    blockingId,
    namedPartition,
    namedClientId,
    script,
    isSlide = false,
    travelling = [],
    lane,
    actions,
    controls,
  }: Props = $props();
  const draws = useLayers();
  setOmittedLayers(() => (view.protocol ? [] : ['markerEpochs']));
  setOmittedLayers(() => (isSlide && hasLoneProcessor(view) ? ['groupCoordinator'] : []));
  const neighbours = $derived(new Neighbours(lanes));
  provideNeighbours(() => neighbours);
  const topicLabels = $derived(
    new Labels(
      view.topics.map(({ name }) => name),
      'name',
    ),
  );
  const { t } = useText();
  let root: HTMLElement;
  let width = $state(WIDTH_MIN.withControls);
  let height = $state(0);
  const allCards = $derived(listMessageCards(view.protocol));
  /** The oldest, and the newest, which after several timeouts is the only one that its sender awaits. */
  const cards = $derived(allCards.filter((card, index) => index < CARDS_MAX - 1 || card === allCards.at(-1)));
  const hasStops = $derived(view.protocol?.hasStops === true);
  const columnsWidth = $derived(width - (hasStops ? CARDS_WIDTH : 0));
  const hasTwoColumns = $derived(
    script !== undefined && new Set(view.clients.map(({ role }) => role === 'consumer')).size < 2,
  );
  const isStacked = $derived(
    isSlide
      ? width < WIDTH_MIN.slide
      : columnsWidth < WIDTH_MIN[controls ? 'withControls' : hasTwoColumns ? 'twoColumns' : 'picture'],
  );
  const slide = $derived(isSlide ? layoutSlide(view, lanes, controls !== undefined) : undefined);
  /** The markers, which wait below their coordinator. A slide has no room there for buttons, or for a card per broker. */
  const brokerCards = $derived(
    isStacked || script || (isSlide && (controls || view.brokers.length > 1))
      ? []
      : cards.filter(({ sender }) => !sender.startsWith('client:')),
  );
  const isPlain = $derived((isSlide && !controls) || script !== undefined);
  const comparesIsolation = $derived(slide ? !slide.isPreviewBelow && hasTransactions(view, lanes) : !script);
  const selected = $derived(view.clients.find(({ id }) => id === processId));
  /** The client whose coordinators are shown. They stay in a picture during the step of a producer that has none. */
  const coordinated = $derived(
    !controls && !script && selected?.transactionalId === null && selected.groupId === null
      ? view.clients.findLast(({ transactionalId }) => transactionalId !== null)
      : selected,
  );
  const selectedId = $derived(selected?.id);
  /** The topics that the user opened or closed and the partitions that they chose, until another client is selected. */
  let choices = $derived.by(() => {
    void selectedId;
    return new Map<string, { readonly isOpen: boolean; readonly partition?: number }>();
  });
  /** While stepping, a processor's output comes first, because its messages go there. */
  const ownTopics = $derived(
    (view.protocol && selected?.role !== 'producer' ? selected?.topics.toReversed() : selected?.topics) ?? [],
  );
  const topics = $derived([
    ...ownTopics.flatMap((name) => view.topics.find((topic) => topic.name === name) ?? []),
    ...view.topics.filter(({ name }) => !ownTopics.includes(name)),
  ]);
  const awaitingTopics = $derived.by(() => {
    const nodes = new Set(view.protocol?.waiting.flatMap(({ to }) => to));
    return lanes.flatMap((each) => (nodes.has(`partition:${partitionName(each)}`) ? each.topic : []));
  });
  const isOpen = (name: string) =>
    choices.get(name)?.isOpen ??
    [ownTopics, openTopics, awaitingTopics].some((names) => names.includes(name));
  const openLaneCount = $derived(lanes.filter(({ topic }) => isOpen(topic)).length);
  const listLanes = (name: string | undefined) => lanes.filter(({ topic }) => topic === name);
  /** Whether the user has listed the unused topics, until another client is selected. */
  let listsUnused = $derived.by(() => {
    void selectedId;
    return false;
  });
  /** The closed topics without a client or an open transaction, such as those of earlier recipes. An empty topic may be new, and stays. */
  const foldedTopics = $derived.by(() => {
    const used = new Set([
      ...view.clients.flatMap((client) => client.topics),
      ...lanes.flatMap((each) => (each.lastStableOffset < each.highWatermark ? each.topic : [])),
      ...choices.keys(),
    ]);
    const unused = topics.filter(
      ({ name }) => !used.has(name) && !isOpen(name) && listLanes(name).some((each) => each.logEndOffset > 0),
    );
    return new Set(controls && !listsUnused && unused.length >= FOLDED_TOPICS_MIN ? unused : []);
  });
  const listedTopics = $derived(topics.filter((topic) => !foldedTopics.has(topic)));
  const producers = $derived(view.clients.filter(({ role }) => role === 'producer' || role === 'processor'));
  const others = $derived(view.clients.filter(({ role }) => role === null));
  const consumers = $derived(view.clients.filter(({ role }) => role === 'consumer'));
  /** The last open topic or, while stepping, the first. If that is a producer's, two of its topics are compared. */
  const previewed = $derived.by(() => {
    const open = topics.filter(({ name }) => isOpen(name));
    const topic = open.at(view.protocol ? 0 : -1);
    const own = open.filter(({ name }) => selected?.role === 'producer' && ownTopics.includes(name));
    if (topic === undefined) return [];
    return own.includes(topic) ? own.slice(0, 2) : [topic];
  });
  $effect(() => {
    const releases = previewed.map(({ name }) => controls?.holdRecords(name));
    return () => releases.forEach((release) => void release?.());
  });
  /** The previewed topics that no consumer reads, and whose lanes are all loaded. */
  const unread = $derived.by(() => {
    // Beside a consumer that waits, the records that another would receive only distract.
    if (!draws('consumers') || (!script && consumers.some(({ wait }) => wait))) return [];
    // A lesson or a slide has no room for both a consumer's card and the preview.
    const readers = consumers.filter((client) => isPlain || !hasDeparted(client));
    return previewed
      .filter(
        ({ name, partitionCount }) =>
          partitionCount === listLanes(name).filter(({ isUnread }) => !isUnread).length,
      )
      .flatMap(({ name }) => (readers.some((client) => client.topics.includes(name)) ? [] : name));
  });
  /** A slide with controls or a long log has little room, so it names the preview's topic only if another could be meant. */
  const namesPreview = $derived(
    slide?.isPreviewBelow
      ? topics.filter(({ name }) => isOpen(name)).length > 1
      : !slide || !controls || topics.length > 1,
  );
  const previewRows = $derived.by(() => {
    if (script || (slide?.isPreviewBelow && (controls || producers.length > 1))) return 2;
    if (slide) return unread.length > 1 ? 2 : comparesIsolation ? 3 : 4;
    // In these layouts the diagram's height depends on its content, so the number of rows cannot depend on the height.
    if (!controls || isStacked || imageCapture.isActive) return 5;
    const rows = Math.floor((height - PREVIEW_HEIGHTS.empty) / PREVIEW_HEIGHTS.row);
    return Math.max(2, rows - Math.sign(consumers.length) - Number(unread.length > 1));
  });
  const isUnderLoad = $derived(view.links.some(({ rate }) => rate && nowMs < rate.untilMs));
  const focus = $derived(
    script ? findStepFocus(view, script.afterSeq) : findFocus(view, selected, !controls, namedClientId),
  );
  const linkedView = $derived(script ? view : omitUnrelatedLinks(view, selected));
  const drawn = trackNodes(
    () => root,
    () => [
      view,
      selectedId,
      lanes,
      choices,
      listsUnused,
      openTopics,
      blockingId,
      isStacked,
      namedPartition,
      isUnderLoad,
    ],
  );

  function choose(name: string, choice: { readonly isOpen: boolean; readonly partition?: number }): void {
    choices = new Map(choices).set(name, choice);
    if (choice.isOpen) controls?.onOpenTopic(name);
  }
</script>

{#snippet clientAction({ id }: SystemClient)}
  {@render actions?.(`client:${toProcessLabel(id)}`)}
{/snippet}
{#snippet messageAction()}
  {@render actions?.('message')}
{/snippet}
{#snippet coordinatorAction()}
  {@render actions?.('coordinator')}
{/snippet}

{#snippet stack(clients: readonly SystemClient[])}
  <ClientStack
    {view}
    {lanes}
    {clients}
    {selected}
    {nowMs}
    {isPast}
    hasConnectors={!isStacked}
    fillsParent={controls !== undefined && !isStacked && clients !== others}
    isBrief={isPlain}
    programs={script?.programs}
    onSelect={controls?.onSelectClient}
    controls={actions ? clientAction : controls?.client}
    showsEarlier={!script && (controls !== undefined || clients.length === 1)}
    fenced={controls?.fenced}
  />
{/snippet}

{#snippet clientColumn(
  column: 'producers' | 'consumers',
  clients: readonly SystemClient[],
  previews: readonly string[] = [],
)}
  {const databases = $derived(script?.databases.filter((each) => each.column === column) ?? [])}
  {#if controls || clients.length > 0 || databases.length > 0 || previews.length > 0}
    <section class={column} aria-label={t(`system.${column}`)}>
      {#if !isPlain}
        <header><b class="space">{t(`system.${column}`)}</b>{@render controls?.column(column)}</header>
      {/if}
      <div data-scroller>
        {@render stack(clients)}
        {#each databases as database}
          <DatabaseCard {database} isWritten={clients.length === 1} />
        {/each}
        {#each previews as preview}
          <div class="list preview">
            <p class={namesPreview ? 'faint' : 'sr-only'}>
              {t('system.preview', { topic: preview })}
            </p>
            <IsolationCard isolation="read_committed" lanes={listLanes(preview)} rowsMax={previewRows} />
            {#if comparesIsolation && previews.length === 1}
              <IsolationCard isolation="read_uncommitted" lanes={listLanes(preview)} rowsMax={previewRows} />
            {/if}
          </div>
        {/each}
        {#if previews.length + clients.length === 0}
          {@render controls?.placeholder(column)}
        {/if}
      </div>
    </section>
  {/if}
{/snippet}

<div
  class={[
    'system',
    {
      stacked: isStacked,
      narrow: width < 560,
      picture: !controls,
      stepped: hasStops,
      lesson: script,
      slide,
      roomy: slide?.isRoomy,
      'preview-below': slide?.isPreviewBelow,
      'several-producers': producers.length > 1,
      'one-log': openLaneCount === 1 && view.brokers.length === 1,
      spacious: slide && controls && !hasStops && openLaneCount <= 2,
      tight: script && width < 760,
      'whole-log': script && view.clients.length === 0,
    },
  ]}
  style:--slide-producers={slide && `${slide.producers}px`}
  style:--slide-link={slide && `${slide.link}px`}
  style:--slide-consumers={slide && `${slide.consumers}px`}
  data-keeps-width
  data-width-min={slide?.widthMin}
  bind:this={root}
  bind:offsetWidth={width}
  bind:offsetHeight={height}
>
  {@render clientColumn('producers', producers)}
  {#if hasStops}
    <MessageColumn
      boxes={drawn.boxes}
      cards={cards.filter((card) => !brokerCards.includes(card))}
      omittedCount={allCards.length - cards.length}
      {isStacked}
      controls={controls?.message ?? messageAction}
    />
  {/if}
  <section class="broker" aria-label={t('system.broker', { count: view.brokers.length })}>
    <header data-node="broker:">
      <b>{t('system.broker', { count: view.brokers.length })}</b>
      <span class="space down">
        {#each view.brokers.filter(({ state }) => state !== 'running') as broker}
          <span>{t('system.brokerAbsent', broker)}</span>
          {#if broker.state === 'crashed' || broker.state === 'stopped'}
            {@render controls?.stoppedBroker(broker.nodeId)}
          {/if}
        {/each}
      </span>
      {#if view.skippedMs > 0}
        <Chip glyph="waiting" label={formatSkip(view.skippedMs, t)} />
      {/if}
      {@render controls?.column('broker')}
    </header>
    <div data-scroller>
      <div class="list">
        <Coordinators
          {view}
          selected={coordinated}
          {blockingId}
          {isSlide}
          {nowMs}
          controls={controls?.transaction ?? coordinatorAction}
          onSelectBatch={controls?.onSelectBatch}
        />
        <MessageCards cards={brokerCards} controls={controls?.message} />
        {#each keyBy(listedTopics, ({ name }) => name) as [key, topic] (key)}
          <TopicSection
            {view}
            {topic}
            {topicLabels}
            lanes={listLanes(topic.name)}
            isOpen={isOpen(topic.name)}
            isShared={!script && !view.protocol && ownTopics.length > 1}
            client={focus.selected}
            chosen={choices.get(topic.name)?.partition}
            named={isUnderLoad ? undefined : namedPartition}
            onChoose={(partition) => choose(topic.name, { isOpen: true, partition })}
            hasSideLabels={slide?.hasSideLabels === true &&
              !listLanes(topic.name).some((each) => each.rejectedWrites[0])}
            onToggle={isPlain || (isSlide && ownTopics.includes(topic.name))
              ? undefined
              : () => choose(topic.name, { isOpen: !isOpen(topic.name) })}
            {lane}
            {controls}
          />
        {/each}
        {#if topics.length === 0}
          {@render controls?.placeholder('broker')}
        {/if}
        <Omitted count={foldedTopics.size} unit="topics" onOpen={() => (listsUnused = true)} />
        <Omitted count={view.omittedClients ?? 0} side="earlier" unit="clients" />
        {#if others.length > 0}
          <section aria-label={t('system.otherClients')}>
            <p class="faint">{t('system.otherClients')}</p>
            {@render stack(others)}
          </section>
        {/if}
      </div>
    </div>
    <!-- macOS hides a scrollbar until it is used. -->
    {#if drawn.hiddenLanes.length > 0}
      <p class="scrolled-out">
        <Omitted
          count={drawn.hiddenLanes.length}
          unit="scrolled"
          onOpen={() => drawn.hiddenLanes.at(-1)?.scrollIntoView({ block: 'center' })}
        />
      </p>
    {/if}
  </section>
  <!-- A narrow picture needs the room for its logs. -->
  {@render clientColumn(
    'consumers',
    consumers,
    controls || isPlain || isStacked || columnsWidth >= WIDTH_MIN.withControls ? unread : [],
  )}
  {#if !isStacked}
    <Connectors boxes={drawn.boxes} view={linkedView} {cards} {focus} {isSlide} {nowMs} {travelling} />
  {/if}
  <ul class="sr-only" aria-label={t('system.links')}>
    {#each view.links.filter(({ from, to }) => focus.nodes.has(from) || focus.nodes.has(to)) as link}
      <li>{describeLink(link, view, t)}</li>
    {/each}
  </ul>
</div>

<style>
  .system {
    --link-width: 92px;
    position: relative;
    display: flex;
    flex: 1 1 auto;
    min-height: 0;
    padding: 6px;
  }
  section {
    display: flex;
    flex-direction: column;
    min-width: 0;
  }
  .producers {
    grid-area: producers;
    flex: 0 0 17.5rem;
    margin-right: var(--link-width);
  }
  .consumers {
    grid-area: consumers;
    flex: 0 0 13.5rem;
    margin-left: calc(var(--link-width) - var(--link-saving, 20px));
  }
  .picture .producers {
    flex-basis: 16rem;
  }
  /* Room for the connector of a marker. */
  .picture:not(.stacked, .slide, :has(.consumers)) {
    padding-right: calc(var(--link-width) - 20px);
  }
  .broker {
    position: relative;
    grid-area: broker;
    flex: 1;
    border: 1px solid var(--line-strong);
    border-radius: 11px;
    background: var(--bg-1);
  }
  .scrolled-out {
    position: absolute;
    align-self: center;
    bottom: -4px;
    padding: 0 8px;
    border: 1px solid var(--line-strong);
    border-radius: 11px;
    background: var(--bg-1);
  }
  header {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px;
    min-height: 34px;
    padding: 4px 8px;
  }
  header b {
    margin-right: auto;
    font-size: var(--fs-read);
  }
  .down {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 6px;
    padding-left: 6px;
    color: var(--status-aborted);
  }
  .down:has(:global(button)) {
    flex-basis: 100%;
    order: 1;
    padding-left: 0;
  }
  [data-scroller] {
    position: relative;
    flex: 1 1 auto;
    min-height: 0;
    overflow: hidden auto;
  }
  .list {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
    padding: 0 8px 8px;
  }
  .preview {
    padding-top: 6px;
    overflow-wrap: anywhere;
  }
  .stepped .producers {
    margin-right: 0;
  }
  .stepped .consumers {
    flex-basis: 11.75rem;
  }
  /* Without a consumer, no label needs room beside the broker. */
  .stepped .consumers:not(:has(:global([data-node]))) {
    --link-saving: 60px;
  }
  /* A slide, which a lesson must also fit, has larger text and less space around it. */
  .lesson,
  .slide {
    --fs-micro: var(--fs-base);
    --fs-dense: var(--fs-base);
    --label-size: var(--fs-base);
    --epoch-size: 1.25rem;
    --card-gap: 3px;
    --card-row: 0px;
    line-height: 1.3;
  }
  .lesson:not(.stacked) {
    --link-width: 160px;
    --link-saving: 0px;
    --label-overhang: 30px;
    flex: none;
    align-items: start;
    /* Keeps a short figure in its place while it grows. */
    min-height: min(100%, 330px);
    margin-block: auto;
  }
  .system.picture.lesson {
    padding: 0 var(--arc-width, 0) 0 0;
  }
  /* The connector of a marker swings out to the right. */
  .lesson:not(.stacked, .stepped, .tight):has(:global([data-node^="transaction:"])) {
    --link-width: 100px;
    --arc-width: 68px;
  }
  .lesson:not(.stacked):is(.tight, :has(.producers ~ .consumers :global([data-node]))) {
    --link-width: 92px;
  }
  .lesson :is(.producers, .consumers) {
    flex-basis: 14.5rem;
  }
  /* Below the broker, whose log needs the width. */
  .lesson:not(.stacked):has(.preview) {
    display: grid;
    grid-template: "producers broker" auto "producers consumers" 1fr / calc(14.5rem + var(--link-width)) minmax(
        0,
        1fr
      );
  }
  .lesson .preview {
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    padding-bottom: 0;
  }
  :is(.lesson, .slide) header {
    min-height: 24px;
    padding-block: 2px;
  }
  /* In a narrow figure, the client columns shrink so that the logs fit. */
  .tight :is(.producers, .consumers) {
    flex-basis: auto;
    max-width: 14.5rem;
  }
  .lesson.whole-log {
    display: grid;
    grid-template: "broker" auto "consumers" 1fr / minmax(0, 1fr);
    gap: 6px;
  }
  .whole-log .consumers,
  .lesson .consumers:has(.preview) {
    margin: 0;
  }
  .system.slide:not(.stacked) {
    --link-width: var(--slide-link);
    --cards-margin: 12px;
    display: grid;
    grid-template: "producers messages broker consumers" minmax(0, 1fr) / var(--slide-producers) var(
        --slide-link
      ) minmax(0, 1fr) var(--slide-consumers);
    padding: 0 0 1px;
  }
  /* With controls, the text is smaller, and two logs leave height to spare. */
  .system.spacious:not(.stacked) {
    padding-top: 14px;
  }
  .spacious .broker {
    --card-gap: 6px;
    --control-margin: 3px;
  }
  .roomy:not(.stacked) {
    --card-gap: 7px;
  }
  .roomy .producers {
    --epoch-size: 1.5rem;
  }
  .roomy:not(.stacked) header {
    padding-block: 6px;
  }
  /* An empty log has the room for its first record. */
  .roomy:not(.stacked) :global([data-node^="partition:"]) {
    align-content: start;
    min-height: 104px;
  }
  .slide:not(.stacked) .broker {
    align-self: start;
    max-height: 100%;
  }
  .slide:not(.stacked) .consumers {
    margin-left: 14px;
  }
  .slide:not(.stacked) .consumers:has(:global([data-node])) {
    margin-left: 72px;
  }
  .slide .preview {
    padding: 3px 0 0;
  }
  /* The logs or the messages need the width. */
  .system.slide.preview-below:not(.stacked) {
    grid-template-areas: "producers messages broker ." "consumers messages broker .";
    grid-template-rows: minmax(0, 1fr) min-content;
  }
  /* Two cards with buttons need their whole column. */
  .system.slide.preview-below.several-producers:not(.stacked, .picture) {
    grid-template-areas: "producers messages broker ." "producers consumers broker .";
  }
  /* A single log leaves room below the broker, and three waiting messages need their whole column. */
  .system.slide.preview-below.several-producers.one-log:not(.stacked, .picture) {
    --isolation-columns: auto minmax(0, 1fr) auto;
    grid-template-areas: "producers messages broker ." "producers messages consumers .";
  }
  /* The logs or the messages need this height. */
  .preview-below.several-producers:not(.stacked) .consumers > header {
    display: none;
  }
  .slide.preview-below:not(.stacked) .consumers {
    margin: 0 6px 3px;
  }
  /* In half of a screen, the logs need the width of the margins. */
  .stacked {
    --log-margin: 3px;
    display: grid;
    flex: none;
    grid-template: "producers broker" auto "consumers broker" 1fr / 17.5rem minmax(0, 1fr);
    gap: 8px 4px;
    padding-inline: 2px;
  }
  .stacked .broker .list {
    padding-inline: var(--log-margin);
  }
  .narrow {
    grid-template: "producers" "broker" "consumers" / minmax(0, 1fr);
  }
  .stacked.stepped {
    grid-template: "producers messages" min-content "producers broker" auto "consumers broker" 1fr / 17.5rem minmax(
        0,
        1fr
      );
  }
  .narrow.stepped {
    grid-template: "producers" "messages" "broker" "consumers" / minmax(0, 1fr);
  }
  .stacked :is(.producers, .consumers),
  .slide .producers {
    margin: 0;
  }
</style>
