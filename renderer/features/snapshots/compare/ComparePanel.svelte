<script lang="ts">
  /** Compares two log snapshots. Equal rows are hidden by default. */
  import JobProgressBar from '../../../app/connection/JobProgressBar.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailureDetails } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Select from '../../../ui/controls/Select.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import Panel from '../../../ui/Panel.svelte';
  import { CLUSTER_SIDE } from '../snapshots-store.svelte.ts';
  import { buildCompareRows } from './compare-rows.ts';

  const { snapshots, source, session } = useLabWindow();
  const text = useText();
  let showsEqual = $state(false);
  const options = $derived([
    { value: '', label: text.t('snapshots.choose'), disabled: true },
    ...(session.isRemote ? [] : [{ value: CLUSTER_SIDE, label: text.t('snapshots.lab') }]),
    ...source.opened.value
      .filter(({ kind }) => kind === 'log-directory')
      .map(({ id, name }) => ({ value: id, label: source.names.get(id) ?? name })),
  ]);
  /** A side is unset once its source is closed. */
  const toValue = (side: string) => (options.some(({ value }) => value === side) ? side : '');
  const comparison = $derived(snapshots.comparison);
  const view = $derived(comparison?.view ?? null);
  const getLabel = (side: string, label: string): string =>
    options.find(({ value }) => value === side)?.label ?? label;
  /**
   * The dropdown label of each compared source. For a source that has been closed, the label in the comparison result
   * is used.
   */
  const labels = $derived(
    comparison === null
      ? { a: '', b: '' }
      : {
          a: getLabel(comparison.a, comparison.view.a.label),
          b: getLabel(comparison.b, comparison.view.b.label),
        },
  );
  /** Allows a path to wrap after each slash. */
  const addBreakPoints = (label: string): string => label.replaceAll('/', '/\u200b');
  const rows = $derived(view === null ? [] : buildCompareRows(view, text));
  const equalCount = $derived(rows.filter((row) => row.isSame).length);
  const visibleRows = $derived(showsEqual ? rows : rows.filter((row) => !row.isSame));
  const canCompare = $derived(
    snapshots.sideA !== snapshots.sideB &&
      [snapshots.sideA, snapshots.sideB].every((side) => toValue(side) !== ''),
  );
</script>

<Panel
  title={text.t('snapshots.compare')}
  subtitle={view === null ? undefined : text.t('snapshots.compareSub', labels)}
  isFilled
>
  <div class="sides">
    <Select
      label={text.t('snapshots.sideA')}
      {options}
      value={toValue(snapshots.sideA)}
      onChange={(key) => (snapshots.sideA = key)}
    />
    <Select
      label={text.t('snapshots.sideB')}
      {options}
      value={toValue(snapshots.sideB)}
      onChange={(key) => (snapshots.sideB = key)}
    />
    <Button
      disabled={!canCompare}
      isBusy={snapshots.comparing.isRunning}
      onclick={() => void snapshots.compare()}
    >
      {text.t('snapshots.compareAction')}
    </Button>
  </div>
  {#if snapshots.comparing.isRunning}
    <div class="padded"><JobProgressBar job={snapshots.comparing} label={text.t('snapshots.compare')} /></div>
  {:else if snapshots.comparing.failure}
    <ErrorBlock
      title={text.t('snapshots.compareFailed')}
      {...formatFailureDetails(snapshots.comparing.failure, text)}
      onClose={() => snapshots.comparing.clearResult()}
    />
  {:else if view === null}
    <EmptyState
      title={text.t('snapshots.compareNone')}
      text={text.t('snapshots.compareNone.body', { isRemote: String(session.isRemote) })}
    />
  {:else}
    <p class="padded">
      {#if view.cluster === 'different'}
        {text.t('snapshots.otherCluster')}
      {:else if equalCount === rows.length}
        {text.t('snapshots.allEqual')}
      {:else}
        {text.t('snapshots.totals', {
          added: view.totals.recordsAdded,
          statusChanges: view.totals.verdictsChanged,
          epochs: view.totals.epochsRaised,
          segments: view.totals.segmentsRemoved,
        })}
      {/if}
    </p>
    {#if view.cluster === 'unknown'}
      <p class="padded">{text.t('snapshots.unknownCluster')}</p>
    {/if}
    {#if view.excludedTopics.length > 0}
      <p class="padded">
        {text.t('snapshots.excludedTopics', {
          count: view.excludedTopics.length,
          topic: view.excludedTopics[0] ?? '',
        })}
      </p>
    {/if}
    {#if visibleRows.length > 0}
      <table aria-label={text.t('snapshots.compare')}>
        <thead>
          <tr>
            <th scope="col">{text.t('snapshots.col.item')}</th>
            <th scope="col" title={comparison?.view.a.label}>{addBreakPoints(labels.a)}</th>
            <th scope="col" title={comparison?.view.b.label}>{addBreakPoints(labels.b)}</th>
            <th scope="col"><span class="sr-only">{text.t('snapshots.differs')}</span></th>
          </tr>
        </thead>
        <tbody>
          {#each visibleRows as row (row.id)}
            <tr class={{ differs: !row.isSame }}>
              <th scope="row">{row.label}</th>
              <td class="mono a">{row.a}</td>
              <td class="mono b">{row.b}</td>
              <td>
                <span class="sign" aria-hidden="true">{row.isSame ? '=' : '≠'}</span>
                <span class="sr-only">{text.t(row.isSame ? 'snapshots.equal' : 'snapshots.differs')}</span>
              </td>
            </tr>
          {/each}
        </tbody>
      </table>
    {/if}
    {#if equalCount > 0}
      <div class="padded">
        <Button size="small" kind="quiet" isPressed={showsEqual} onclick={() => (showsEqual = !showsEqual)}>
          {showsEqual ? text.t('snapshots.hideEqual') : text.t('snapshots.showEqual', { count: equalCount })}
        </Button>
      </div>
    {/if}
  {/if}
</Panel>

<style>
  .sides {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) auto;
    gap: 12px;
    align-items: end;
    padding: 12px;
    border-bottom: 1px solid var(--line);
  }
  .padded {
    padding: 8px 12px;
    color: var(--text-2);
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th,
  td {
    padding: 5px 12px;
    border-top: 1px solid var(--line);
    font-weight: var(--fw-normal);
    text-align: left;
    vertical-align: top;
    overflow-wrap: anywhere;
  }
  thead th {
    position: sticky;
    top: 0;
    border-top: 0;
    background: var(--bg-2);
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
  tbody th {
    width: 46%;
  }
  td.mono {
    font-size: var(--fs-dense);
  }
  tbody tr:not(.differs) {
    color: var(--text-3);
  }
  .differs .a {
    color: var(--text-2);
  }
  .differs .b {
    color: var(--text-1);
    font-weight: var(--fw-medium);
  }
  .sign {
    display: inline-block;
    min-width: 24px;
    border-radius: 10px;
    text-align: center;
  }
  .differs .sign {
    background: var(--bg-4);
  }
</style>
