<script lang="ts">
  /** The Requests area: one row for each request and its response. The inspector decodes the selected one. */

  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import { onMount } from 'svelte';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { RequestView } from '#core/lab-api/views/request-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import Label from '../../drawings/labels/Label.svelte';
  import { type FitLabel, Labels } from '../../drawings/labels/labels.ts';
  import { measureText } from '../../drawings/marks/text-width.ts';
  import { formatRelativeTime } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Panel from '../../ui/Panel.svelte';
  import ScreenHeader from '../../ui/ScreenHeader.svelte';
  import Table from '../../ui/table/Table.svelte';
  import { createMonoColumn, createNumberColumn, type TableColumn } from '../../ui/table/table-column.ts';
  import RequestFilters from './RequestFilters.svelte';
  import RequestGaps from './RequestGaps.svelte';
  import RequestOutcome from './RequestOutcome.svelte';
  import { formatResponseTime } from './request-labels.ts';
  import type { RequestsStore } from './requests-store.svelte.ts';

  const { store }: { readonly store: RequestsStore } = $props();
  const { t } = useText();
  const labWindow = useLabWindow();
  const { selection } = labWindow;
  const { requests, matchCount, lastFrame, choices } = $derived(store.list.value);
  const clientLabels = $derived(new Labels(choices.clientIds, 'name'));
  const topicLabels = $derived(new Labels(choices.topics, 'name'));
  const hasSeveralBrokers = $derived(
    labWindow.source.capabilities.isScripted ||
      (labWindow.source.isLive && labWindow.session.brokerCount > 1),
  );
  const columns: TableColumn<RequestView>[] = $derived([
    createMonoColumn(t('requests.time'), ({ atMs }) => formatRelativeTime(atMs, labWindow.runStartMs)),
    createMonoColumn(t('requests.clientIds'), () => '', { cell: clientCell, width: '22%' }),
    ...(hasSeveralBrokers
      ? [createMonoColumn<RequestView>(t('inspector.broker'), ({ nodeId }) => String(nodeId ?? '–'))]
      : []),
    createMonoColumn(t('requests.request'), ({ api, version }) => `${api} v${version}`),
    createMonoColumn(t('requests.topics'), () => '', { cell: topicCell, width: '22%' }),
    { title: t('requests.response'), text: () => '', cell: outcomeCell },
    createNumberColumn(t('requests.duration'), (request) => formatResponseTime(request, t)),
  ]);

  const fitTopics: FitLabel = (list, width, style) => {
    const [first = '', ...others] = list.split(', ');
    const more = others.length > 0 ? ` +${others.length}` : '';
    return topicLabels.fit(first, width - measureText(more, style), style) + more;
  };

  function select(frame: RequestView): void {
    // Pause the list, because new requests would push the selected row out of view.
    store.pause();
    selection.select({ kind: 'frame', frame });
  }

  onMount(() => store.follow());
</script>

{#snippet clientCell({ processId, clientId }: RequestView)}
  <div class="name">
    <!-- Until the lab has identified a client, its label is its client ID. -->
    {#if processId !== null && toProcessLabel(processId) !== (clientId ?? '')}
      <b>{toProcessLabel(processId)}</b>
    {/if}
    <Label text={clientId ?? '–'} shorten={clientLabels.fit} />
  </div>
{/snippet}
{#snippet topicCell({ topics }: RequestView)}
  <div class="name"><Label text={topics.join(', ')} shorten={fitTopics} /></div>
{/snippet}
{#snippet outcomeCell(request: RequestView)}
  <div class="outcome"><RequestOutcome {request} /></div>
{/snippet}

<ScreenHeader
  title={t('area.requests')}
  subtitle={store.isPaused && labWindow.source.isLive ? t('requests.paused') : undefined}
>
  {#if labWindow.source.isLive}
    <Button
      kind={store.isPaused ? 'primary' : 'normal'}
      icon={store.isPaused ? Play : Pause}
      onclick={() => (store.isPaused ? store.follow() : store.pause())}
    >
      {t(store.isPaused ? 'requests.follow' : 'requests.pause')}
    </Button>
  {/if}
</ScreenHeader>
<RequestFilters {store} />
<RequestGaps gaps={store.list.value.gaps} />
<Panel
  title={t('requests.list')}
  subtitle={matchCount > 0 ? t('requests.count', { shown: requests.length, count: matchCount }) : undefined}
  isFilled
  known={store.list.known}
>
  {#snippet tools()}
    {#if matchCount > requests.length}
      <Button kind="quiet" size="small" onclick={() => store.showOlder()}>{t('requests.older')}</Button>
    {/if}
  {/snippet}
  <Table
    label={t('requests.list')}
    {columns}
    rows={requests}
    keyOf={({ frame }) => String(frame)}
    isSelected={({ frame }) => selection.current?.kind === 'frame' && selection.current.frame.frame === frame}
    onSelect={select}
    tail="top"
  >
    {#snippet empty()}
      {#if lastFrame === 0}
        <EmptyState
          title={t('requests.empty')}
          text={t('requests.empty.body', { bootstrap: labWindow.bootstrap })}
          action={{ label: t('start.sandbox'), onSelect: () => labWindow.goTo('sandbox') }}
        />
      {:else}
        <EmptyState title={t('requests.noMatch')} text={t('requests.noMatch.body')} />
      {/if}
    {/snippet}
  </Table>
</Panel>

<style>
  .name {
    display: flex;
    gap: 1ch;
    min-width: 14ch;
    contain: inline-size;
  }
  .outcome {
    display: flex;
    gap: 8px;
    align-items: center;
  }
</style>
