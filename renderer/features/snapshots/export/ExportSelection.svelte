<script lang="ts">
  /** Narrows an export to the topics of a transactional ID, a time range and parts of the archive. */
  import { REDACTABLE_PARTS, type SnapshotArchivePart } from '#core/lab-api/views/snapshot-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Select from '../../../ui/controls/Select.svelte';
  import Switch from '../../../ui/controls/Switch.svelte';
  import TimeRangePicker from './TimeRangePicker.svelte';

  const labWindow = useLabWindow();
  const { snapshots, transactions, source } = labWindow;
  const { t } = useText();
  const id = $props.id();
  const ids = $derived(transactions.list.value.map(({ transactionalId }) => transactionalId));
  const parts = $derived.by((): readonly SnapshotArchivePart[] => {
    const { hasHistory, isRedacted } = snapshots;
    const hasScenario = Boolean(source.view?.archive?.scenario);
    const isAvailable = { logs: true, timeline: hasHistory, frames: hasHistory, scenario: hasScenario };
    return (['logs', 'timeline', 'frames', 'scenario'] as const).filter(
      (part) => isAvailable[part] && (!isRedacted || REDACTABLE_PARTS.includes(part)),
    );
  });
</script>

<div class="choices">
  {#if ids.length > 0}
    <Select
      label={t('export.topicsOfId')}
      options={['', ...ids].map((value) => ({ value, label: value || t('export.chooseId') }))}
      bind:value={() => '', (value) => value && void labWindow.attempt(() => snapshots.tickTopicsOf(value))}
    />
  {/if}
  {#if snapshots.hasHistory}
    <TimeRangePicker />
  {/if}
  {#if snapshots.format === 'fence' && parts.length > 1}
    {#each parts as part (part)}
      <label for="{id}-{part}">
        <Switch
          id="{id}-{part}"
          isOn={snapshots.parts.includes(part)}
          onToggle={() => snapshots.togglePart(part)}
        />
        {t(`snapshots.part.${part}`)}
      </label>
    {/each}
  {/if}
</div>

<style>
  .choices {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
    gap: 10px 12px;
  }
  label {
    display: flex;
    gap: 8px;
    align-items: center;
    cursor: pointer;
  }
</style>
