<script lang="ts">
  /** Connects to a remote cluster, and saves, loads and deletes connections. Closing it discards the typed secrets. */
  import { onMount } from 'svelte';
  import type { SavedConnection } from '#core/lab-api/saved-connection.ts';
  import { BackgroundJob } from '../../../app/connection/background-job.svelte.ts';
  import { desktop } from '../../../app/connection/desktop.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailure } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import SegmentedControl from '../../../ui/controls/SegmentedControl.svelte';
  import Select from '../../../ui/controls/Select.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import Dialog from '../../../ui/overlays/Dialog.svelte';
  import ConnectionFields from './ConnectionFields.svelte';
  import { createForm, fromSaved, isComplete, toConnectInput, toSaved } from './connection-form.ts';

  const MODES = ['form', 'file', 'text'] as const;

  const labWindow = useLabWindow();
  const { session, source, panels } = labWindow;
  const text = useText();
  const { t } = text;
  const id = $props.id();
  const job = new BackgroundJob();
  let form = $state(createForm());
  let saved: readonly SavedConnection[] = $state.raw([]);
  let storage = $state(desktop ? 'keychain' : 'browser');
  const shouldSave = $derived(form.name.trim() !== '');
  const loadedName = $derived(saved.find(({ name }) => name === form.name)?.name ?? '');
  const close = () => (panels.isConnectOpen = false);

  onMount(() => {
    void labWindow.attempt(reloadSaved);
    return () => job.cancel();
  });

  // Using the keychain can show a system prompt, so it is probed only once the user wants to save.
  $effect(() => {
    if (shouldSave)
      void desktop?.encrypt('probe').then((result) => (storage = result === null ? 'none' : 'keychain'));
  });

  async function reloadSaved(): Promise<void> {
    saved = await session.call('connections.list', null);
  }

  async function load(name: string): Promise<void> {
    const found = saved.find((connection) => connection.name === name);
    form = found ? await fromSaved(found, desktop) : createForm();
    job.clearResult();
  }

  /** Deletes the saved connection. The form keeps its values, so connecting saves the connection again. */
  async function remove(): Promise<void> {
    await session.call('connections.remove', { name: loadedName });
    await reloadSaved();
  }

  function connect(event: SubmitEvent): void {
    event.preventDefault();
    const submitted = $state.snapshot(form);
    void job.run((control) =>
      session.switchCluster(async () => {
        await session.call('remote.connect', toConnectInput(submitted), control);
        source.select(undefined);
        labWindow.opener.navigateToSource();
        if (submitted.name.trim() !== '')
          await session.call('connections.save', await toSaved(submitted, desktop));
      }),
    );
  }
</script>

<Dialog
  isOpen
  title={t('connect.title')}
  description={t('connect.body')}
  width={660}
  initialFocus="input"
  onClose={close}
>
  <form {id} onsubmit={connect}>
    {#if saved.length > 0}
      <div class="saved">
        <Select
          label={t('connect.saved')}
          options={[
            { value: '', label: t('connect.new') },
            ...saved.map(({ name }) => ({ value: name, label: name })),
          ]}
          value={loadedName}
          onChange={(name) => void load(name)}
        />
        <Button disabled={loadedName === ''} onclick={() => void labWindow.attempt(remove)}
          >{t('connect.remove')}</Button
        >
      </div>
    {/if}
    <div>
      <SegmentedControl
        label={t('connect.mode')}
        options={MODES.map((value) => ({ value, label: t(`connect.mode.${value}`) }))}
        value={form.mode}
        onChange={(mode) => (form.mode = mode)}
      />
    </div>
    <ConnectionFields bind:form />
    <TextField
      label={t('connect.name')}
      hint={t('connect.storage', { storage: form.mode === 'file' ? 'file' : storage })}
      bind:value={form.name}
    />
    {#if session.lab?.remote}
      <p class="faint">{t('connect.replaces', { name: session.lab.remote.bootstrap })}</p>
    {/if}
    {#if job.failure}
      <div {@attach (element) => void element.scrollIntoView({ block: 'nearest' })}>
        <ErrorBlock isBar {...formatFailure(job.failure, text)} />
      </div>
    {:else if job.wasCancelled}
      <p role="status">{t('connect.cancelled')}</p>
    {/if}
  </form>
  {#snippet actions()}
    <Button onclick={() => (job.isRunning ? job.cancel() : close())}>{t('action.cancel')}</Button>
    <Button kind="primary" type="submit" form={id} isBusy={job.isRunning} disabled={!isComplete(form)}>
      {t(job.isRunning ? 'connect.running' : 'connect.go')}
    </Button>
  {/snippet}
</Dialog>

<style>
  form,
  .saved {
    display: grid;
    gap: 12px;
  }
  .saved {
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: end;
  }
</style>
