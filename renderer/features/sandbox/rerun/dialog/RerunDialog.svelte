<script lang="ts">
  /** The dialog that starts an experiment again, or gives the reason why the source has none. */
  import { untrack } from 'svelte';
  import { describeMissing, describeOmission } from '#core/lab-api/texts/experiment/describe-steps.ts';
  import { listChanges } from '#core/lab-api/texts/experiment/list-changes.ts';
  import { BackgroundJob } from '../../../../app/connection/background-job.svelte.ts';
  import { InputQuery } from '../../../../app/connection/input-query.svelte.ts';
  import { useLabWindow } from '../../../../app/lab-window.svelte.ts';
  import { formatFailureDetails } from '../../../../i18n/format-errors.ts';
  import { useText } from '../../../../i18n/use-text.svelte.ts';
  import Button from '../../../../ui/controls/Button.svelte';
  import Select from '../../../../ui/controls/Select.svelte';
  import ErrorBlock from '../../../../ui/ErrorBlock.svelte';
  import Dialog from '../../../../ui/overlays/Dialog.svelte';
  import { formatSourceName } from '../../../sources/source-choices.ts';
  import DiscardedEdit from '../../records/DiscardedEdit.svelte';
  import { useRerun } from '../bar/rerun-store.svelte.ts';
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
  const asked = $derived(panels.rerun?.asked);
  const form = $derived.by(() => {
    if (asked) return new RerunForm(asked.experiment, asked.question);
    return query.result && 'experiment' in query.result ? new RerunForm(query.result.experiment) : undefined;
  });
  /** The steps of a kill are generated, and its first stop is the kill. */
  const hasSteps = $derived(form && !form.changes.kill);
  const changes = $derived(form ? listChanges(form.changes).join(', ') : '');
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
    if (!asked) untrack(() => void query.run());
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
        session.call('experiments.start', { source, ...options, choice: asked?.choice, ...restart }, control),
      );
    });
</script>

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
    width={hasSteps ? 820 : 520}
    initialFocus='[name="startRerun"]'
  >
    {#if form}
      <div class={['content', { steps: hasSteps }]}>
        {#if asked?.choice}
          <p>
            {t('rerunDialog.kill', {
              ...asked.question.kill,
              moment: asked.heading,
              resends: String(asked.choice.resends),
            })}
          </p>
        {:else}
          <StepList {form} />
        {/if}
        {#if changes}
          <p class="changes">{t('rerunDialog.changes', { changes })}</p>
        {/if}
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
      {#if form && hasSteps}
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
  .content {
    display: grid;
    gap: 10px;
    max-height: calc(100vh - 15rem);
  }
  /* The list scrolls, so that the omissions and an error stay in view. */
  .steps {
    grid-template-rows: minmax(10rem, 1fr);
  }
  .changes {
    color: var(--accent);
    overflow-wrap: anywhere;
  }
  ul {
    padding-left: 18px;
    color: var(--text-2);
    list-style: disc;
  }
</style>
