<script lang="ts">
  /** The controls that choose, edit and add a topic. */
  import Plus from '@lucide/svelte/icons/plus';
  import Sliders from '@lucide/svelte/icons/sliders-horizontal';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Select from '../../../ui/controls/Select.svelte';
  import { useSandbox } from '../sandbox-store.svelte.ts';
  import TopicDialog from './TopicDialog.svelte';

  const { labStore, cursor } = useLabWindow();
  const sandbox = useSandbox();
  const text = useText();
  let dialog = $state<'add' | 'edit' | null>(null);
</script>

{#if sandbox.topic}
  <Select
    label={text.t('topic.label')}
    isInline
    isMono
    options={labStore.sandboxTopics.value.map(({ name }) => ({ value: name, label: name }))}
    value={sandbox.topic.name}
    onChange={(name) => (sandbox.selectedTopicName = name)}
  />
  <Button
    kind="quiet"
    size="small"
    icon={Sliders}
    disabled={sandbox.topic.isForeign || cursor.isPast}
    title={sandbox.topic.isForeign && text.t('remoteLab.foreignTopic')}
    onclick={() => (dialog = 'edit')}
    >{text.t('topic.edit')}</Button
  >
{/if}
<Button kind="quiet" size="small" icon={Plus} disabled={cursor.isPast} onclick={() => (dialog = 'add')}
  >{text.t('lab.addTopic')}</Button
>
{#if dialog !== null}
  <TopicDialog topic={dialog === 'edit' ? sandbox.topic : undefined} onClose={() => (dialog = null)} />
{/if}
