<script lang="ts">
  /** The dialog that creates a topic. */
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import TextField from '../../ui/controls/TextField.svelte';
  import Dialog from '../../ui/overlays/Dialog.svelte';

  const labWindow = useLabWindow();
  const { panels, session } = labWindow;
  const text = useText();
  const formId = $props.id();
  const PARTITIONS_MAX = 50;
  let name = $state('');
  let partitions = $state('2');
  const count = $derived(Number(partitions));
  const isCountValid = $derived(Number.isInteger(count) && count >= 1 && count <= PARTITIONS_MAX);
  const isNameValid = $derived(/^[a-zA-Z0-9._-]{1,249}$/.test(name));

  async function create(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const isDone = await labWindow.attempt(() =>
      session.call('topics.create', { topic: name, partitions: count }),
    );
    if (isDone) panels.isAddTopicOpen = false;
  }
</script>

<Dialog bind:isOpen={panels.isAddTopicOpen} title={text.t('topic.title')} width={420}>
  <form id={formId} class="fields" onsubmit={create}>
    <TextField
      label={text.t('topic.name')}
      isMono
      bind:value={name}
      error={name === '' || isNameValid ? undefined : text.t('producer.problem.topic')}
    />
    <TextField
      label={text.t('topic.partitions')}
      isMono
      type="number"
      bind:value={partitions}
      error={isCountValid ? undefined : text.t('topic.problem.partitions')}
    />
  </form>
  {#snippet actions()}
    <Button onclick={() => (panels.isAddTopicOpen = false)}>{text.t('action.cancel')}</Button>
    <Button kind="primary" disabled={!isNameValid || !isCountValid} type="submit" form={formId}>
      {text.t('topic.create')}
    </Button>
  {/snippet}
</Dialog>

<style>
  .fields {
    display: grid;
    gap: 12px;
  }
</style>
