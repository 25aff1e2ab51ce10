<script lang="ts">
  /** Lists the contents of a snapshot's copy and the effect on the lab, or the reason why there can be no copy. */
  import { BackgroundJob } from '../../../app/connection/background-job.svelte.ts';
  import { InputQuery } from '../../../app/connection/input-query.svelte.ts';
  import JobProgressBar from '../../../app/connection/JobProgressBar.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailureDetails } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import Dialog from '../../../ui/overlays/Dialog.svelte';
  import DiscardedEdit from '../records/DiscardedEdit.svelte';

  const labWindow = useLabWindow();
  const { panels, session, source, snapshots } = labWindow;
  const text = useText();
  const { t } = text;
  const getInput = () => ({ source: source.openedId ?? '' });
  const plan = new InputQuery(() => session.call('snapshots.planCopy', getInput()));
  const job = new BackgroundJob();
  const failure = $derived(plan.failure ?? job.failure);
  const current = $derived(session.lab?.snapshotCopy);

  $effect(() => {
    if (!panels.isContinueOpen) return;
    void plan.run();
    return () => {
      job.cancel();
      job.clearResult();
      plan.result = plan.failure = null;
    };
  });

  /** Instances of one application have the same name. */
  const formatClients = (names: readonly string[]): string =>
    [...Map.groupBy(names, (name) => name)]
      .map(([name, { length }]) => (length > 1 ? t('copy.instances', { name, count: length }) : name))
      .join(', ');

  function runAgain(): void {
    panels.isContinueOpen = false;
    labWindow.openRerun(source.openedId);
  }

  /** On success the lab notifies every window, and each reloads. */
  const start = () =>
    job.run((control) =>
      snapshots.restartLab((options) =>
        session.call('snapshots.startCopy', { ...getInput(), ...options }, control),
      ),
    );
</script>

<Dialog
  bind:isOpen={panels.isContinueOpen}
  title={t('copy.action')}
  description={failure ? undefined : t('copy.description', { name: source.view?.archive?.name ?? '' })}
>
  {#if failure}
    <ErrorBlock title={t('copy.impossible')} {...formatFailureDetails(failure, text)} />
  {:else if plan.result}
    {const { topics, clients, omittedClients } = $derived(plan.result)}
    <ul>
      <li>
        {t('copy.fromEnd')}
        {#if !source.view?.archive?.missingExperiment}
          {t('copy.fromStart')}
          <button type="button" class="link" onclick={runAgain}>{t('rerunDialog.action')}</button>
        {/if}
      </li>
      <li>
        {t('copy.topics')}
        <p class="mono">{topics.join(', ') || t('word.none')}</p>
      </li>
      <li>
        {t(clients.length > 0 ? 'copy.clients' : 'copy.noClients')}
        <p class="mono">{formatClients(clients)}</p>
        {#if omittedClients > 0}
          <p>{t('copy.omittedClients', { count: omittedClients })}</p>
        {/if}
      </li>
      <li>{t('copy.transactions')}</li>
      <li>
        <b>{current ? t(session.lab?.savesRuns ? 'copy.replaces' : 'copy.notSaved') : t('copy.lab')}</b>
      </li>
    </ul>
    {#if current}
      <DiscardedEdit />
    {/if}
    <JobProgressBar {job} label={t('copy.copying')} />
  {:else}
    <p role="status">{t('ui.loading')}</p>
  {/if}
  {#snippet actions()}
    <Button onclick={() => (panels.isContinueOpen = false)}>{t('action.cancel')}</Button>
    <Button kind="primary" disabled={!plan.result} isBusy={job.isRunning} onclick={() => void start()}>
      {t('copy.confirm')}
    </Button>
  {/snippet}
</Dialog>

<style>
  ul {
    display: grid;
    gap: 10px;
    margin-bottom: 10px;
    padding-left: 18px;
    list-style: disc;
    overflow-wrap: anywhere;
  }
  .link {
    text-decoration: underline;
  }
  p {
    color: var(--text-2);
  }
</style>
