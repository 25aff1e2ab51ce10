<script lang="ts">
  /** The buttons that roll and clean a partition's log. */
  import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
  import type { ForeignRecords } from '#core/lab-api/views/cleanup-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import ForeignRecordsDialog from './ForeignRecordsDialog.svelte';

  const ACTIONS = ['rollSegment', 'cleanLog'] as const;
  type Action = (typeof ACTIONS)[number];

  const { topic, partition }: TopicPartition = $props();
  const labWindow = useLabWindow();
  const { session } = labWindow;
  const { t } = useText();
  const name = $derived(partitionName({ topic, partition }));
  let running: Action | undefined = $state();
  let unconfirmed: { readonly action: Action; readonly foreign: ForeignRecords } | null = $state.raw(null);

  async function run(action: Action, isConfirmed: boolean): Promise<void> {
    unconfirmed = null;
    running = action;
    await labWindow.attempt(async () => {
      const foreign = await session.call(`topics.${action}`, { topic, partition, isConfirmed });
      unconfirmed = foreign && { action, foreign };
    });
    running = undefined;
  }
</script>

<fieldset aria-label={t('cleanup.controls', { name })}>
  {#each ACTIONS as action (action)}
    <Button
      size="small"
      kind="quiet"
      name="{action}-{name}"
      title={t(`cleanup.${action}.hint`)}
      isBusy={running === action}
      onclick={() => void run(action, false)}
      >{t(`cleanup.${action}`)}</Button
    >
  {/each}
</fieldset>
{#if unconfirmed}
  {const { action, foreign } = $derived(unconfirmed)}
  <ForeignRecordsDialog
    {name}
    {foreign}
    {action}
    onConfirm={() => void run(action, true)}
    onClose={() => (unconfirmed = null)}
  />
{/if}

<style>
  /* The buttons reach into the card's padding, so that they add no height. */
  fieldset {
    display: flex;
    margin: -5px -7px -5px auto;
    padding: 0;
    border: 0;
  }
</style>
