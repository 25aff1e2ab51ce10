<script lang="ts">
  /** Asks what the user's application does, and shows the fields for that and the equivalent command line. */
  import FolderOpen from '@lucide/svelte/icons/folder-open';
  import {
    type ApplicationSettings,
    DEFAULT_APPLICATION,
    SHAPE_FIELDS,
    SHAPES,
  } from '#core/lab-api/verify-contract.ts';
  import { GUARANTEES } from '#core/lab-api/views/verify-views.ts';
  import { desktop } from '../../app/connection/desktop.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import SegmentedControl from '../../ui/controls/SegmentedControl.svelte';
  import Select from '../../ui/controls/Select.svelte';
  import TextField from '../../ui/controls/TextField.svelte';
  import { unquotePath } from '../sources/unquote-path.ts';
  import CommandPreview from './CommandPreview.svelte';
  import { useVerify } from './verify-store.svelte.ts';

  type Field = Exclude<keyof ApplicationSettings, 'shape' | 'guarantee'>;

  const REQUIRED_FIELDS: readonly Field[] = ['command', 'directory', 'inputs', 'outputs', 'send', 'read'];
  const RARE_FIELDS: readonly Field[] = ['key', 'deadLetters', 'options'];
  const SAMPLES: Partial<Record<Field, string>> = {
    command: 'node billing.mjs',
    send: 'curl -sf -d {id} localhost:{port}/orders',
    read: 'psql -At -c "select order_id from invoices"',
    reset: 'psql -c "drop table if exists invoices"',
    database: 'localhost:5432',
    deadLetters: 'orders.dlt',
    options: '--settle 10 --brokers 3',
  };
  /** These are message parameters, because braces are part of the message syntax. */
  const PLACEHOLDERS = {
    id: '{id}',
    uuid: '{uuid}',
    n: '{n}',
    bootstrap: '{bootstrap}',
    database: '{database}',
    port: '{port}',
    tmp: '{tmp}',
  };

  const verify = useVerify();
  const { t } = useText();
  const { values } = $derived(verify.form);
  const shapeFields: readonly Field[] = $derived(SHAPE_FIELDS[values.shape]);
  const rareFields = $derived(RARE_FIELDS.filter((name) => name === 'options' || shapeFields.includes(name)));
  const missing = $derived(
    (['command', 'directory', ...shapeFields] as const).filter(
      (name) => REQUIRED_FIELDS.includes(name) && values[name].trim() === '',
    ),
  );
  let wasSubmitted = $state(false);
  let isExpanded = $state(false);

  // A value that affects the search is not hidden unless the user hides it.
  const hasRareValues = $derived(rareFields.some((name) => values[name] !== DEFAULT_APPLICATION[name]));
  $effect(() => {
    if (hasRareValues) isExpanded = true;
  });

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    wasSubmitted = true;
    if (missing.length === 0) void verify.start({ ...values, directory: unquotePath(values.directory) });
  }

  async function chooseDirectory(): Promise<void> {
    values.directory = (await desktop?.choosePath('workingFolder')) ?? values.directory;
  }
</script>

{#snippet field(name: Field)}
  <TextField
    label={t(`verify.field.${name}`)}
    hint={name === 'directory' ? undefined : t(`verify.hint.${name}`, PLACEHOLDERS)}
    error={wasSubmitted && missing.includes(name) ? t('verify.required') : undefined}
    placeholder={SAMPLES[name] ?? ''}
    isMono
    bind:value={verify.form.values[name]}
  />
{/snippet}

<form onsubmit={submit}>
  <div class="shape">
    <b aria-hidden="true">{t('verify.shape')}</b>
    <SegmentedControl
      label={t('verify.shape')}
      options={SHAPES.map((value) => ({ value, label: t(`verify.shape.${value}`) }))}
      value={values.shape}
      onChange={(shape) => {
        values.shape = shape;
        wasSubmitted = false;
      }}
    />
  </div>
  <div class="fields">
    {@render field('command')}
    <div class="row">
      {@render field('directory')}
      {#if desktop}
        <Button icon={FolderOpen} onclick={chooseDirectory}>{t('verify.browse')}</Button>
      {/if}
    </div>
    {#each shapeFields.filter((name) => !RARE_FIELDS.includes(name)) as name (name)}
      {@render field(name)}
    {/each}
    {@render field('database')}
    <Select
      label={t('member.guarantee')}
      options={GUARANTEES.map((value) => ({ value, label: t(`verify.guarantee.${value}`) }))}
      bind:value={verify.form.values.guarantee}
    />
  </div>
  <details bind:open={isExpanded}>
    <summary>{t('verify.more')}</summary>
    <div class="fields">
      {#each rareFields as name (name)}
        {@render field(name)}
      {/each}
    </div>
  </details>
  <div class="row">
    <p>{t('verify.warning')}</p>
    <Button kind="primary" type="submit">{t('verify.start')}</Button>
  </div>
  {#if missing.every((name) => name === 'directory')}
    <CommandPreview settings={values} />
  {/if}
</form>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
  }
  .shape {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 14px;
  }
  .shape :global(.segments) {
    flex: initial;
    height: auto;
    min-height: 26px;
  }
  .shape :global(.segments > button) {
    white-space: normal;
  }
  .fields {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    align-items: start;
    gap: 10px 14px;
  }
  .row {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    align-items: end;
    gap: 14px;
  }
  summary {
    min-height: 24px;
    cursor: pointer;
  }
  p {
    color: var(--text-2);
  }
</style>
