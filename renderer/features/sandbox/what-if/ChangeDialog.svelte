<script lang="ts">
  /** The dialog in which the user puts a question together: other settings, another partition count, or a step to leave out. */
  import { untrack } from 'svelte';
  import { CHANGED_PARTITIONS_MAX, type Experiment } from '#core/lab-api/experiment/experiment.ts';
  import { listClients } from '#core/lab-api/experiment/experiment-clients.ts';
  import { countPartitions, listTopics, toStepRef } from '#core/lab-api/experiment/experiment-parts.ts';
  import type { WhatIf } from '#core/lab-api/experiment/what-if.ts';
  import { describeStep } from '#core/lab-api/texts/experiment/describe-steps.ts';
  import type { TransactionVersion } from '#core/lab-api/views/lab-views.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import SegmentedControl from '../../../ui/controls/SegmentedControl.svelte';
  import Select from '../../../ui/controls/Select.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import Dialog from '../../../ui/overlays/Dialog.svelte';
  import { parseInteger } from '../parse-fields.ts';
  import ClientChanges from './ClientChanges.svelte';
  import { useWhatIf } from './what-if-store.svelte.ts';

  const KINDS = ['setting', 'partitions', 'step'] as const;

  interface Props {
    readonly experiment: Experiment;
    readonly topic: string;
    readonly onClose: () => void;
  }

  const dialog: Props = $props();
  // The lab's experiment can grow while the dialog is open.
  const { experiment, topic, onClose } = untrack(() => ({ ...dialog }));
  const { steps, transactionVersion: original } = experiment;
  // A change applies to a letter, so a letter that comes again is listed once.
  const clients = listClients(steps).filter(
    ({ process }, index, all) => all.findIndex((each) => each.process === process) === index,
  );
  const ownSteps = steps.filter(({ origin }) => origin === undefined);
  const whatIf = useWhatIf();
  const text = useText();
  const { t } = text;
  let changes: WhatIf['settings'] = $state.raw([]);
  let kind: (typeof KINDS)[number] = $state('setting');
  let version: TransactionVersion = $state(original);
  let changedTopic = $state(topic);
  let typedCount = $state('');
  let stepIndex = $state(String(ownSteps.length - 1));
  const was = $derived(countPartitions(experiment, changedTopic));
  const count = $derived(parseInteger(typedCount, 1, CHANGED_PARTITIONS_MAX));
  const question = $derived.by((): WhatIf | undefined => {
    const step = ownSteps[Number(stepIndex)];
    if (kind === 'step')
      return step && { topic: step.topics[0]?.name ?? topic, settings: [], omitted: toStepRef(steps, step) };
    if (kind === 'partitions')
      return count === null || count === was
        ? undefined
        : { topic: changedTopic, settings: [], partitions: { topic: changedTopic, count } };
    const { settings } = clients.find(({ process }) => process === changes[0]?.process) ?? {};
    if (!settings && version === original) return undefined;
    const transactionVersion = version === original ? undefined : version;
    return { topic: (settings?.consumer ?? settings)?.topic ?? topic, settings: changes, transactionVersion };
  });
  let rejected: WhatIf | undefined = $state.raw();

  async function ask(): Promise<void> {
    if (question && (await whatIf.ask(question))) onClose();
    else rejected = question;
  }
</script>

<Dialog isOpen {onClose} title={t('whatIf.other.title')} width={520}>
  <div class="fields">
    <SegmentedControl
      label={t('whatIf.other.kind')}
      options={KINDS.map((value) => ({ value, label: t(`whatIf.other.${value}`) }))}
      value={kind}
      onChange={(value) => (kind = value)}
    />
    {#if kind === 'setting'}
      {#each clients as client (client.process)}
        <ClientChanges bind:all={changes} {client} />
      {/each}
      <div class="protocol">
        <b>{t('whatIf.protocol')}</b>
        <SegmentedControl
          label={t('whatIf.protocol')}
          options={[
            ...(original === 0 ? [{ value: '0', label: 'TV0' }] : []),
            { value: '1', label: 'TV1', title: t('bar.oldProtocol') },
            { value: '2', label: 'TV2', title: t('bar.newProtocol') },
          ]}
          value={String(version)}
          onChange={(value) => (version = Number(value) as TransactionVersion)}
        />
      </div>
    {:else if kind === 'partitions'}
      <Select
        label={t('topic.label')}
        isMono
        options={listTopics(steps).map((value) => ({ value, label: value }))}
        bind:value={changedTopic}
      />
      <TextField
        label={t('whatIf.count')}
        type="number"
        hint={t('whatIf.was', { value: was })}
        error={typedCount && count === null
          ? t('whatIf.count.invalid', { max: CHANGED_PARTITIONS_MAX })
          : undefined}
        bind:value={typedCount}
      />
    {:else}
      <Select
        label={t('whatIf.omitted')}
        options={ownSteps.map((step, index) => ({
          value: String(index),
          label: `${steps.indexOf(step) + 1}. ${describeStep(step, text.language)}`,
        }))}
        bind:value={stepIndex}
      />
    {/if}
    {#if rejected && rejected === question}
      <ErrorBlock isBar title={t('whatIf.rejected')} />
    {/if}
  </div>
  {#snippet actions()}
    <Button onclick={onClose}>{t('action.cancel')}</Button>
    <Button kind="primary" disabled={!question} onclick={() => void ask()}>{t('whatIf.ask')}</Button>
  {/snippet}
</Dialog>

<style>
  .fields {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
  }
  .fields > :global(:first-child) {
    justify-self: start;
  }
  .protocol {
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding-top: 10px;
    border-top: 1px solid var(--line);
  }
</style>
