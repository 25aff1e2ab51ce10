<script lang="ts">
  /** Narrows an export to some topics, transactional IDs, a time range and parts of the archive. */
  import { REDACTABLE_PARTS, type SnapshotArchivePart } from '#core/lab-api/views/snapshot-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import MultiSelect from '../../../ui/controls/MultiSelect.svelte';
  import Switch from '../../../ui/controls/Switch.svelte';
  import TimeRangePicker from './TimeRangePicker.svelte';

  const { snapshots, logs, transactions, source } = useLabWindow();
  const { t } = useText();
  const id = $props.id();
  /** A selected topic stays listed after it is deleted, so that it can be deselected. */
  const topics = $derived([
    ...new Set([
      ...logs.partitions.value.filter(({ isInternal }) => !isInternal).map(({ topic }) => topic),
      ...snapshots.topics,
    ]),
  ]);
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
  <MultiSelect
    label={t('snapshots.topics')}
    emptyLabel={t(snapshots.transactionalIds.length === 0 ? 'snapshots.everyTopic' : 'snapshots.topicsOfIds')}
    names={topics}
    selectedNames={snapshots.topics}
    onChoose={(names) => snapshots.chooseTopics(names)}
  />
  <MultiSelect
    label={t('snapshots.ids')}
    emptyLabel={t('snapshots.anyId')}
    names={ids}
    selectedNames={snapshots.transactionalIds}
    onChoose={(names) => snapshots.chooseTransactionalIds(names)}
  />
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
    padding-top: 8px;
  }
  label {
    display: flex;
    gap: 8px;
    align-items: center;
    cursor: pointer;
  }
</style>
