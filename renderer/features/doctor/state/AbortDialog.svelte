<script lang="ts">
  /** Previews the effect of aborting an open transaction and requires confirmation. */
  import { onDestroy, onMount } from 'svelte';
  import { partitionName } from '#core/base/topic-partition.ts';
  import type { AbortPlanView, OpenTransactionRef } from '#core/lab-api/views/diagnosis-views.ts';
  import { BackgroundJob } from '../../../app/connection/background-job.svelte.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailure } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import Dialog from '../../../ui/overlays/Dialog.svelte';
  import Progress from '../../../ui/Progress.svelte';

  interface Props {
    readonly target: OpenTransactionRef;
    readonly onClose: () => void;
    readonly onAborted: () => void;
  }

  const { target, onClose, onAborted }: Props = $props();
  const { session, toasts } = useLabWindow();
  const text = useText();
  const job = new BackgroundJob();
  let plan: AbortPlanView | null = $state.raw(null);
  let isClosed = false;

  onDestroy(() => (isClosed = true));
  onMount(async () => {
    plan = await job.run(() => session.call('doctor.planAbort', target));
  });

  async function abort({ method }: AbortPlanView): Promise<void> {
    await job.run(() => session.call('doctor.abort', { ...target, method }));
    // Closing the dialog does not cancel the abort request, so show a later failure as a toast.
    if (isClosed && job.failure) toasts.addFailure(job.failure);
    if (job.failure) return;
    toasts.add({ glyph: 'holds', title: '', titleKey: 'findings.abort.done' });
    if (isClosed) return;
    onAborted();
    onClose();
  }
</script>

<Dialog isOpen title={text.t('findings.abort.title', { partition: partitionName(target) })} {onClose}>
  <div>
    {#if plan}
      <ul>
        {#each plan.effects as effect (effect.key)}
          <li>{text.format(effect)}</li>
        {/each}
      </ul>
    {:else if job.isRunning}
      <Progress label={text.t('findings.abort.loading')} value={null} />
    {/if}
    {#if job.failure}
      <ErrorBlock isBar {...formatFailure(job.failure, text)} />
    {:else if session.isReadOnly}
      <b>{text.t('findings.abort.readOnly')}</b>
    {/if}
  </div>
  {#snippet actions()}
    <Button disabled={plan !== null && job.isRunning} onclick={onClose}>{text.t('action.cancel')}</Button>
    <Button
      kind="danger"
      disabled={plan === null || session.isReadOnly}
      isBusy={job.isRunning}
      onclick={() => plan && void abort(plan)}
    >
      {text.t('findings.abort.confirm')}
    </Button>
  {/snippet}
</Dialog>

<style>
  div,
  ul {
    display: grid;
    gap: 10px;
    overflow-wrap: anywhere;
  }
  ul {
    padding-left: 18px;
    list-style: disc;
  }
</style>
