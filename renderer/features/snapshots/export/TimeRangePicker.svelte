<script lang="ts">
  /** Selects the time range of exported events and requests: the whole run, the last few minutes, or a custom range. */
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Select from '../../../ui/controls/Select.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import { addDate } from '../../logs/jump-target.ts';
  import { parseTimeBound, validateTimeRange } from './time-range.ts';

  const { snapshots, source } = useLabWindow();
  const text = useText();
  const KINDS = ['all', '1', '5', '30', 'between'] as const;
  type Kind = (typeof KINDS)[number];
  const rangeInputs = $derived(snapshots.timeRangeInputs);

  const kind: Kind = $derived.by(() => {
    const { timeRange } = snapshots;
    return timeRange.kind === 'last' ? (String(timeRange.minutes) as Kind) : timeRange.kind;
  });

  function getLabel(option: Kind): string {
    if (option === 'all' || option === 'between') return text.t(`snapshots.span.${option}`);
    return text.t('snapshots.span.minutes', { minutes: Number(option) });
  }

  function choose(option: Kind): void {
    if (option === 'all') snapshots.chooseTimeRange({ kind: 'all' });
    else if (option === 'between') applyCustomRange();
    else snapshots.chooseTimeRange({ kind: 'last', minutes: Number(option) });
  }

  function applyCustomRange(): void {
    const dayMs = source.nowMs ?? Date.now();
    snapshots.timeRangeInputs = {
      from: addDate(rangeInputs.from, dayMs),
      to: addDate(rangeInputs.to, dayMs),
    };
    const [fromMs, toMs] = [parseTimeBound(rangeInputs.from), parseTimeBound(rangeInputs.to)];
    // Do not reload the export plan while a bound is invalid.
    if (fromMs === undefined || toMs === undefined)
      snapshots.timeRange = { kind: 'between', fromMs: null, toMs: null };
    else snapshots.chooseTimeRange({ kind: 'between', fromMs, toMs });
  }

  const validateInput = (input: string) =>
    parseTimeBound(input) === undefined ? text.t('snapshots.span.bad', { text: input }) : undefined;
  const endError = $derived(
    validateTimeRange(rangeInputs) === 'reversed'
      ? text.t('snapshots.span.reversed')
      : validateInput(rangeInputs.to),
  );
</script>

<div class="kind">
  <Select
    label={text.t('snapshots.span')}
    options={KINDS.map((value) => ({ value, label: getLabel(value) }))}
    value={kind}
    onChange={choose}
  />
</div>
{#if kind === 'between'}
  <div class="times">
    <TextField
      label={text.t('snapshots.span.from')}
      placeholder={text.t('snapshots.span.hint')}
      value={rangeInputs.from}
      isMono
      error={validateInput(rangeInputs.from)}
      onInput={(from) => (snapshots.timeRangeInputs = { ...rangeInputs, from })}
      onCommit={applyCustomRange}
    />
    <TextField
      label={text.t('snapshots.span.to')}
      placeholder={text.t('snapshots.span.hint')}
      value={rangeInputs.to}
      isMono
      error={endError}
      onInput={(to) => (snapshots.timeRangeInputs = { ...rangeInputs, to })}
      onCommit={applyCustomRange}
    />
  </div>
{/if}

<style>
  .kind {
    grid-column: 1 / -1;
  }
  .times {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
    grid-column: 1 / -1;
    gap: 12px;
  }
</style>
