<script lang="ts">
  /** The Requests area: one row for each request and its response. The inspector decodes the selected one. */

  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import { onMount } from 'svelte';
  import type { RequestView } from '#core/lab-api/views/request-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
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
  const { requests, matchCount, lastFrame } = $derived(store.list.value);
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

  function select(frame: RequestView): void {
    // Pause the list, because new requests would push the selected row out of view.
    store.pause();
    selection.select({ kind: 'frame', frame });
  }

  onMount(() => store.follow());
</script>

{#snippet truncated(text: string)}
  <div class="truncate" title={text}>{text}</div>
{/snippet}
{#snippet clientCell(request: RequestView)}
  {@render truncated(request.clientId ?? '–')}
{/snippet}
{#snippet topicCell(request: RequestView)}
  {@render truncated(request.topics.join(', '))}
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
  .truncate {
    min-width: 8ch;
    contain: inline-size;
  }
  .outcome {
    display: flex;
    gap: 8px;
    align-items: center;
  }
</style>
