<script lang="ts">
  /** The dialog that starts a consumer or a processor. */
  import { untrack } from 'svelte';
  import { TOPIC_NAME } from '#core/base/topic-partition.ts';
  import type { ConsumerSettings } from '#core/lab-api/views/client-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Select from '../../../ui/controls/Select.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import Dialog from '../../../ui/overlays/Dialog.svelte';
  import { useSandbox } from '../sandbox-store.svelte.ts';

  interface Props {
    readonly kind: ConsumerSettings['role'];
    readonly onClose: () => void;
  }

  const { kind, onClose }: Props = $props();
  const sandbox = useSandbox();
  const labWindow = useLabWindow();
  const { labStore, session } = labWindow;
  const text = useText();
  const formId = $props.id();
  const GROUP_CHARACTERS_MAX = 200;

  const isProcessor = untrack(() => kind === 'processor');
  const suggested = sandbox.suggestMember(untrack(() => kind));
  let input = $state(suggested.topic);
  /** The output topic follows the input until the user edits it. */
  let editedOutput = $state<string>();
  const output = $derived(editedOutput ?? labStore.suggestName(`${input}-out`));
  let groupId = $state(suggested.groupId);
  let isolation = $state(suggested.isolation);
  let commitMode = $state(suggested.commitMode);
  let guarantee = $state<'exactlyOnce' | 'atLeastOnce'>('exactlyOnce');
  let isBusy = $state(false);

  const inputError = $derived(findTopicError(input));
  const outputError = $derived(output === input ? text.t('member.sameTopic') : findTopicError(output));
  const isGroupValid = $derived(groupId !== '' && groupId.length <= GROUP_CHARACTERS_MAX);
  const isValid = $derived(isGroupValid && !inputError && !(isProcessor && outputError));

  function findTopicError(name: string): string | undefined {
    return TOPIC_NAME.test(name) ? undefined : text.t('producer.problem.topic');
  }

  function findTopicHint(name: string): string | undefined {
    return session.isRemote || labStore.sandboxTopics.value.some((known) => known.name === name)
      ? undefined
      : text.t('member.newTopic');
  }

  async function start(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (isBusy) return;
    isBusy = true;
    await labWindow.attempt(async () => {
      await sandbox.loadNames();
      const transactionalId = guarantee === 'exactlyOnce' ? labStore.suggestTransactionalId(groupId) : null;
      const process = await session.call('consumers.start', {
        topic: input,
        groupId,
        isolation,
        commitMode,
        output: isProcessor ? { topic: output, transactionalId } : null,
      });
      await labStore.reloadClients();
      sandbox.selectClient(process);
      onClose();
    });
    isBusy = false;
  }
</script>

<Dialog
  isOpen
  {onClose}
  title={text.t(`member.add.${kind}`)}
  description={text.t(`member.about.${kind}`)}
  width={520}
>
  <form id={formId} onsubmit={start}>
    <TextField
      label={text.t('member.input')}
      isMono
      bind:value={input}
      error={inputError}
      hint={findTopicHint(input)}
    />
    <TextField
      label="group.id"
      isMono
      bind:value={groupId}
      error={isGroupValid ? undefined : text.t('member.invalidGroup')}
    />
    {#if isProcessor}
      <TextField
        label={text.t('member.output')}
        isMono
        bind:value={() => output, (name) => (editedOutput = name)}
        error={outputError}
        hint={findTopicHint(output)}
      />
      <Select
        label={text.t('member.guarantee')}
        options={[
          { value: 'exactlyOnce', label: text.t('member.exactlyOnce') },
          { value: 'atLeastOnce', label: text.t('member.atLeastOnce') },
        ]}
        bind:value={guarantee}
      />
    {/if}
    <Select
      label="isolation.level"
      isMono
      options={[
        { value: 'read_committed', label: 'read_committed' },
        { value: 'read_uncommitted', label: 'read_uncommitted' },
      ]}
      bind:value={isolation}
    />
    <Select
      label={text.t('member.commitMode')}
      options={[
        { value: 'auto', label: text.t('member.commitMode.auto') },
        { value: 'manual', label: text.t('member.commitMode.manual') },
      ]}
      bind:value={commitMode}
    />
    <p class="faint">{text.t('member.commitHint')}</p>
  </form>
  {#snippet actions()}
    <Button onclick={onClose}>{text.t('action.cancel')}</Button>
    <Button kind="primary" disabled={!isValid} {isBusy} type="submit" form={formId}
      >{text.t('member.start')}</Button
    >
  {/snippet}
</Dialog>

<style>
  form {
    display: grid;
    grid-template-columns: 1fr 1fr;
    align-items: start;
    gap: 12px;
  }
  p {
    grid-column: 1 / -1;
  }
</style>
