<script lang="ts">
  /** The button that saves the run and empties the lab, and the confirmation of anything that would be lost. */
  import type { ResetLoss } from '#core/lab-api/views/cleanup-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/overlays/Dialog.svelte';
  import DiskUsage from '../settings/DiskUsage.svelte';
  import DiscardedEdit from './records/DiscardedEdit.svelte';
  import { useSandbox } from './sandbox-store.svelte.ts';

  const labWindow = useLabWindow();
  const { session, source, cursor } = labWindow;
  const sandbox = useSandbox();
  const text = useText();
  const { t } = text;
  let losses: readonly ResetLoss[] = $state.raw([]);
  let isOpen = $state(false);
  let isBusy = $state(false);

  /** The lab reports its own losses, but does not know of an edit that only this window has. */
  async function begin(): Promise<void> {
    await sandbox.recordsEditor?.commit();
    losses = [];
    isOpen = sandbox.hasRejectedEdit('lab');
    if (!isOpen) await start([]);
  }

  async function start(confirmed: readonly ResetLoss[]): Promise<void> {
    isBusy = true;
    const hasResponded = await labWindow.attempt(async () => {
      losses = await session.call('lab.startAfresh', { confirmed });
      isOpen = losses.length > 0;
    });
    // After a reset every window reloads, which discards its selection and recipe.
    isBusy = hasResponded && !isOpen;
  }
</script>

<Button
  size="small"
  title={t('afresh.hint', { savesRuns: String(session.lab?.savesRuns) })}
  disabled={cursor.isPast}
  {isBusy}
  onclick={() => void begin()}
  >{t('afresh.action')}</Button
>
{#if isOpen}
  <Dialog
    bind:isOpen
    title={t('afresh.title')}
    description={t('afresh.warning', { isBuiltIn: String(source.capabilities.isBuiltIn) })}
  >
    <ul>
      {#each Map.groupBy(losses, ({ kind }) => kind) as [kind, items] (kind)}
        <li>
          {t(`afresh.loss.${kind}`, { count: items.length })}
          <p class="mono">
            {items.map(({ name, reason }) => (reason ? text.format(reason) : name)).join(', ')}
          </p>
        </li>
      {/each}
    </ul>
    <DiscardedEdit />
    {#if session.lab?.savesRuns && losses.every(({ kind }) => kind !== 'run' && kind !== 'temporaryRun')}
      <p>{t('afresh.saved')}</p>
    {/if}
    <DiskUsage />
    {#snippet actions()}
      <Button disabled={isBusy} onclick={() => (isOpen = false)}>{t('action.cancel')}</Button>
      <Button kind="danger" {isBusy} onclick={() => void start(losses)}>{t('afresh.confirm')}</Button>
    {/snippet}
  </Dialog>
{/if}

<style>
  ul {
    display: grid;
    gap: 10px;
    margin-bottom: 10px;
    padding-left: 18px;
    list-style: disc;
    overflow-wrap: anywhere;
  }
  p {
    color: var(--text-2);
  }
</style>
