<script lang="ts">
  /** A client of an experiment, with the control that changes its settings and the changes made so far. */
  import type { SettingChange } from '#core/lab-api/experiment/experiment.ts';
  import {
    applyChanges,
    type ExperimentClient,
    toProperties,
  } from '#core/lab-api/experiment/experiment-clients.ts';
  import { classifyGuarantee } from '#core/lab-api/guarantee.ts';
  import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import SegmentedControl from '../../../ui/controls/SegmentedControl.svelte';
  import ProducerDialog from '../producer/ProducerDialog.svelte';
  import { toForm, toSettings } from '../producer/producer-form.ts';

  const ISOLATION_LEVELS = ['read_committed', 'read_uncommitted'] as const;

  let { all = $bindable(), client }: { all: readonly SettingChange[]; readonly client: ExperimentClient } =
    $props();
  const { t } = useText();
  const changes = $derived(all.filter(({ process }) => process === client.process));
  const settings = $derived(applyChanges(client.settings, client.process, changes));
  const { consumer, transactionalId } = $derived(settings);
  const name = $derived(t('story.subject', { role: consumer?.role ?? 'producer', client: client.process }));
  let section: HTMLElement;
  let isConfiguring = $state(false);

  function undo(change: SettingChange): void {
    // The pressed button disappears.
    section.querySelector('button')?.focus();
    all = all.filter((each) => each !== change);
  }

  /** The producer form spells out the default of `acks`, and a producer keeps its timeout without transactions. Neither is a change. */
  const toComparable = (each: ProducerSettings): ReturnType<typeof toProperties> => ({
    ...toProperties(toSettings(toForm(each, ''), each)),
    'transaction.timeout.ms': String(each.transactionTimeoutMs),
  });

  function configure(edited: ProducerSettings): void {
    const [before, after] = [toComparable(client.settings), toComparable(edited)];
    const keys = Object.keys({ ...before, ...after }).filter((key) => before[key] !== after[key]);
    const own = keys.map((key) => ({ process: client.process, key, value: after[key] ?? null }));
    all = [...all.filter((change) => !changes.includes(change)), ...own];
  }
</script>

<section aria-label={name} bind:this={section}>
  <div class="head">
    <b>{name}</b>
    {#if !consumer}
      <Button size="small" onclick={() => (isConfiguring = true)}>{t('producer.configure')}</Button>
    {/if}
  </div>
  {#if consumer}
    <SegmentedControl
      label="isolation.level"
      isMono
      options={ISOLATION_LEVELS.map((value) => ({ value, label: value }))}
      value={consumer.isolation}
      onChange={(isolation) => configure({ ...settings, consumer: { ...consumer, isolation } })}
    />
  {:else if transactionalId === null}
    <p>{t(`guarantee.${classifyGuarantee(settings)}`)}</p>
  {:else if !changes.some(({ key }) => key === 'transactional.id')}
    <p class="mono">transactional.id={transactionalId}</p>
  {/if}
  {#each changes as change (change.key)}
    {const { key, value } = $derived(change)}
    <p class="mono changed">{value === null ? t('whatIf.unset', { key }) : `${key}=${value}`}</p>
    <p>
      {t('whatIf.was', { value: toProperties(client.settings)[key] ?? t('producer.unset') })}
      ·
      <button
        type="button"
        class="link"
        aria-label={t('whatIf.undo.label', { key })}
        onclick={() => undo(change)}
      >
        {t('whatIf.undo')}
      </button>
    </p>
  {/each}
</section>
{#if isConfiguring}
  <ProducerDialog
    {settings}
    processId={client.process}
    onApply={configure}
    onClose={() => (isConfiguring = false)}
  />
{/if}

<style>
  section {
    display: grid;
    justify-items: start;
    gap: 2px;
  }
  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    width: 100%;
  }
  p {
    color: var(--text-2);
    font-size: var(--fs-dense);
    overflow-wrap: anywhere;
  }
  .changed {
    color: var(--accent);
  }
  .link {
    text-decoration: underline;
  }
</style>
