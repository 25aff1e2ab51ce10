<script lang="ts">
  /** The plan of a comparison, and the button that runs or cancels it. */
  import X from '@lucide/svelte/icons/x';
  import type { Snippet } from 'svelte';
  import { IMPLEMENTED_PRODUCER_KEYS } from '#core/config/client/implemented-keys.ts';
  import { COMPARE_PRESETS } from '#core/lab-api/compare/compare-contract.ts';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import { RESERVED_KEYS } from '#core/lab-api/reserved-keys.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Select from '../../../ui/controls/Select.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import Progress from '../../../ui/Progress.svelte';
  import { useSandbox } from '../sandbox-store.svelte.ts';
  import { useCompare } from './compare-store.svelte.ts';

  const SETTINGS = [...new Set([...COMPARE_PRESETS.keys(), ...IMPLEMENTED_PRODUCER_KEYS])]
    .filter((key) => !RESERVED_KEYS.includes(key))
    .map((key) => ({ value: key, label: key }));

  /** `noProducer` takes the place of the link to the records. */
  const { noProducer }: { readonly noProducer: Snippet | undefined } = $props();
  const { cursor } = useLabWindow();
  const sandbox = useSandbox();
  const compare = useCompare();
  const { job } = compare;
  const { t } = useText();
  const { form, plan, producer } = $derived(compare);
  let typed = $state('');
  let adder: HTMLElement;
  /** Leaving the field adds its value, so Run must not be disabled for the lack of that value. */
  const canRun = $derived(
    producer && !cursor.isPast && !compare.isOpening && (typed !== '' || !('invalid' in plan)),
  );

  function addValues(): void {
    compare.edit({ values: [...form.values, ...typed.split(/[\s,]+/).filter(Boolean)] });
    typed = '';
  }

  function removeValue(index: number): void {
    compare.edit({ values: form.values.toSpliced(index, 1) });
    adder.querySelector('input')?.focus();
  }
</script>

{#snippet number(field: 'partitions' | 'rate', placeholder: string)}
  <div class={field}>
    <TextField
      label={t(`compare.${field}`)}
      isInline
      {placeholder}
      bind:value={() => form[field], (value) => compare.edit({ [field]: value })}
    />
  </div>
{/snippet}

<div class="form">
  <div class="line">
    <Select
      label={t('compare.setting')}
      isInline
      isMono
      options={SETTINGS}
      value={form.setting}
      onChange={(setting) => compare.chooseSetting(setting)}
    />
    {#each form.values as value, index}
      <button
        type="button"
        class="chip mono"
        aria-label={t('compare.remove', { value })}
        title={t('compare.remove', { value })}
        onclick={({ detail }) => detail <= 1 && removeValue(index)}
      >
        <span class="truncate">{value}</span><X size={12} aria-hidden="true" />
      </button>
    {/each}
    <div class="adder" bind:this={adder}>
      <TextField
        label={t('compare.add')}
        placeholder={t('compare.add')}
        isLabelHidden
        maxLength={200}
        bind:value={typed}
        onCommit={addValues}
      />
    </div>
  </div>
  <Button
    kind={job.isRunning || !producer ? 'normal' : 'primary'}
    disabled={!job.isRunning && !canRun}
    onclick={() => (job.isRunning ? job.cancel() : compare.run())}
    >{t(job.isRunning ? 'action.cancel' : 'compare.run')}</Button
  >
  <div class="line wide">
    {#if producer}
      {const { list } = $derived(producer.settings)}
      <span class="caption">{t('compare.records', { label: toProcessLabel(producer.id) })}</span>
      <button
        type="button"
        class="link truncate"
        title={t('compose.edit')}
        disabled={cursor.isPast}
        onclick={() => sandbox.editRecords(producer.id)}
      >
        {list
          ? t(list.name ? 'compare.file' : 'compare.list', { count: list.count, name: list.name })
          : t('compare.pattern')}
      </button>
    {:else}
      {@render noProducer?.()}
    {/if}
    {@render number('partitions', '')}
    {@render number('rate', t('compare.unpaced'))}
    <span class="space"></span>
    <p class="caption" role="status">
      {#if job.isRunning}
        <span class="sr-only">{t('compare.running')}</span>
      {:else if 'invalid' in plan}
        <span class="invalid">{t(`compare.invalid.${plan.invalid}`, { max: plan.max })}</span>
      {:else if job.wasCancelled}
        {t('compare.cancelled')}
      {/if}
    </p>
    {#if job.progress}
      {const { doneBytes: done, totalBytes: total } = $derived(job.progress)}
      <Progress label={t('compare.running')} value={total ? done / total : 0} />
    {/if}
  </div>
</div>

<style>
  .form {
    /* Run and Cancel must have one height, or the result would move. */
    --h-control-lg: var(--h-control);
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: start;
    gap: 8px;
    padding: 12px 16px 4px;
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 8px;
  }
  .wide {
    grid-column: 1 / -1;
  }
  .chip {
    display: flex;
    align-items: center;
    gap: 6px;
    max-width: 14rem;
    height: var(--h-control);
    padding: 0 7px 0 9px;
    border: 1px solid var(--line-control);
    border-radius: var(--r-2);
    font-size: var(--fs-dense);
  }
  .chip :global(svg) {
    flex: none;
  }
  .chip:hover {
    background: var(--bg-3);
  }
  .link {
    max-width: 18rem;
    min-height: var(--hit-min);
    margin-right: 8px;
  }
  .link:disabled {
    color: var(--text-off);
  }
  .caption {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .invalid {
    color: var(--status-aborted);
  }
  .adder {
    width: 6.5rem;
  }
  .partitions {
    --field-width: 3rem;
  }
  .rate {
    --field-width: 8.5rem;
  }
</style>
