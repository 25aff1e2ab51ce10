<script lang="ts">
  /** The dialog that starts an experiment again, or gives the reason why the source has none. */
  import { untrack } from 'svelte';
  import { describeMissing, describeOmission } from '#core/lab-api/texts/experiment/describe-steps.ts';
  import { BackgroundJob } from '../../../../app/connection/background-job.svelte.ts';
  import { InputQuery } from '../../../../app/connection/input-query.svelte.ts';
  import { useLabWindow } from '../../../../app/lab-window.svelte.ts';
  import { formatFailureDetails } from '../../../../i18n/format-errors.ts';
  import { useText } from '../../../../i18n/use-text.svelte.ts';
  import Button from '../../../../ui/controls/Button.svelte';
  import SegmentedControl from '../../../../ui/controls/SegmentedControl.svelte';
  import Select from '../../../../ui/controls/Select.svelte';
  import ErrorBlock from '../../../../ui/ErrorBlock.svelte';
  import Dialog from '../../../../ui/overlays/Dialog.svelte';
  import { formatSourceName } from '../../../sources/source-choices.ts';
  import DiscardedEdit from '../../records/DiscardedEdit.svelte';
  import { useRerun } from '../bar/rerun-store.svelte.ts';
  import ClientChanges from './ClientChanges.svelte';
  import { RerunForm } from './rerun-form.svelte.ts';
  import StepList from './StepList.svelte';

  const labWindow = useLabWindow();
  const { panels, session, snapshots, cursor } = labWindow;
  const rerun = useRerun();
  const text = useText();
  const { t } = text;
  const source = $derived(panels.rerun?.source);
  const query = new InputQuery(() => session.call('experiments.read', { source }));
  const job = new BackgroundJob();
  const form = $derived(
    query.result && 'experiment' in query.result ? new RerunForm(query.result.experiment) : undefined,
  );
  const title = $derived(snapshots.draft.text.title.trim() || (source ? formatSourceName(labWindow, t) : ''));
  const omissions = $derived([
    // The current run has only the steps that have been played.
    ...(source === undefined && rerun.view?.next
      ? [t('rerunDialog.unplayed', { number: rerun.view.next.number })]
      : []),
    ...(form?.experiment.omissions ?? []).map((omission) => describeOmission(omission, text.language)),
  ]);
  const close = () => (panels.rerun = null);
  /** The experiment can arrive after the dialog has placed the focus. */
  const focus = (button: HTMLElement) => button.focus();

  $effect(() => {
    if (panels.rerun === null) return;
    untrack(() => void query.run());
    return () => {
      job.cancel();
      job.clearResult();
      query.result = query.failure = null;
    };
  });

  /** On success the lab notifies every window, and each reloads. */
  const start = ({ options }: RerunForm) =>
    job.run(async (control) => {
      if (session.isRewound()) await cursor.moveTo(null);
      await snapshots.restartLab((restart) =>
        session.call('experiments.start', { source, ...options, ...restart }, control),
      );
    });
</script>

{#snippet protocol(form: RerunForm)}
  {const { transactionVersion: original, steps } = $derived(form.experiment)}
  {const switchNumber = $derived(
    form.ticked.find((number) => steps[number - 1]?.call === 'lab.setTransactionVersion'),
  )}
  <div class="protocol">
    <b>{t('rerunDialog.protocol')}</b>
    <SegmentedControl
      label={t('rerunDialog.protocol')}
      options={[
        ...(original === 0 ? [{ value: '0', label: 'TV0' }] : []),
        { value: '1', label: 'TV1', title: t('bar.oldProtocol') },
        { value: '2', label: 'TV2', title: t('bar.newProtocol') },
      ]}
      value={String(form.transactionVersion)}
      onChange={(version) => (form.transactionVersion = Number(version) as typeof original)}
    />
    {#if form.transactionVersion !== original}
      <p class="note">
        {t('rerunDialog.was', { value: `TV${original}` })}
        {switchNumber ? `· ${t('rerunDialog.switches', { number: switchNumber })}` : ''}
      </p>
    {/if}
  </div>
{/snippet}

{#if panels.rerun}
  <Dialog
    isOpen
    onClose={close}
    title={title ? t('rerunDialog.title', { title }) : t('rerunDialog.action')}
    description={form &&
      t('rerunDialog.description', {
        count: form.experiment.brokerCount,
        savesRuns: String(session.lab?.savesRuns),
        isTemporary: String(Boolean(session.lab?.snapshotCopy)),
      })}
    width={form ? 1000 : 520}
    initialFocus='[name="startRerun"]'
  >
    {#if form}
      <div class="content">
        <div class="columns">
          <StepList {form} />
          <div class="changes">
            <p class="note">{t('rerunDialog.change')}</p>
            <div class="clients">
              {#each form.clients as client (client.process)}
                <ClientChanges {form} {client} />
              {/each}
            </div>
            {@render protocol(form)}
          </div>
        </div>
        {#if omissions.length > 0}
          <section aria-label={t('rerunDialog.omissions')}>
            <b>{t('rerunDialog.omissions')}</b>
            <ul>
              {#each omissions as omission}
                <li>{omission}</li>
              {/each}
            </ul>
          </section>
        {/if}
        {#if session.lab?.snapshotCopy}
          <DiscardedEdit />
        {/if}
        {#if job.failure}
          <ErrorBlock isBar title={t('rerunDialog.failed')} {...formatFailureDetails(job.failure, text)} />
        {/if}
      </div>
    {:else if query.failure}
      <ErrorBlock title={t('rerunDialog.failed')} {...formatFailureDetails(query.failure, text)} />
    {:else}
      <p role="status">
        {query.result && 'missing' in query.result
          ? describeMissing(query.result.missing, text.language)
          : t('ui.loading')}
      </p>
    {/if}
    {#snippet actions()}
      {#if form}
        <Select
          label={t('rerunDialog.firstStop')}
          isInline
          options={[
            ...form.ticked.map((number) => ({ value: String(number), label: String(number) })),
            { value: String(form.experiment.steps.length + 1), label: t('rerunDialog.noStop') },
          ]}
          bind:value={() => String(form.firstStop), (number) => (form.firstStop = Number(number))}
        />
        <span class="space"></span>
      {/if}
      <Button onclick={close}>{t(form ? 'action.cancel' : 'ui.close')}</Button>
      {#if form}
        <Button
          kind="primary"
          name="startRerun"
          {@attach focus}
          disabled={form.ticked.length === 0}
          isBusy={job.isRunning}
          onclick={() => void start(form)}
        >
          {t('rerunDialog.start')}
        </Button>
      {/if}
    {/snippet}
  </Dialog>
{/if}

<style>
  /* The two lists scroll, so that the omissions and an error stay in view. */
  .content {
    display: grid;
    grid-template-rows: minmax(10rem, 1fr);
    gap: 10px;
    max-height: calc(100vh - 15rem);
  }
  .columns {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) min(17.5rem, 40%);
    gap: 20px;
  }
  .changes,
  .clients {
    display: flex;
    flex-direction: column;
    gap: 10px;
  }
  .changes {
    padding-top: 4px;
  }
  .clients {
    margin: -3px;
    padding: 3px;
    overflow-y: auto;
  }
  .protocol {
    display: grid;
    grid-template-columns: 1fr auto;
    align-items: center;
    padding-top: 10px;
    border-top: 1px solid var(--line);
  }
  .note {
    grid-column: 1 / -1;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  ul {
    padding-left: 18px;
    color: var(--text-2);
    list-style: disc;
  }
</style>
