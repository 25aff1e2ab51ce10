<script lang="ts">
  /** The bundled examples, and the settings of the user's own application. */
  import FolderOpen from '@lucide/svelte/icons/folder-open';
  import Play from '@lucide/svelte/icons/play';
  import { EXAMPLES } from '#core/lab-api/verify-contract.ts';
  import { GUARANTEES } from '#core/lab-api/views/verify-views.ts';
  import { desktop } from '../../app/connection/desktop.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Select from '../../ui/controls/Select.svelte';
  import TextField from '../../ui/controls/TextField.svelte';
  import Panel from '../../ui/Panel.svelte';
  import { unquotePath } from '../sources/unquote-path.ts';
  import VerifyHeader from './VerifyHeader.svelte';
  import { useVerify } from './verify-store.svelte.ts';

  const REQUIRED_FIELDS = ['command', 'directory', 'input', 'outputs'] as const;
  /** The calls in which the two applications in core/host/example-process.ts differ. */
  const COMMITS = {
    faulty: 'producer.commitTransaction();\nconsumer.commitSync();',
    correct: 'producer.sendOffsetsToTransaction(…);\nproducer.commitTransaction();',
  };
  /** These are message parameters, because braces are part of the message syntax. */
  const PLACEHOLDERS = { id: '{id}', n: '{n}', bootstrap: '{bootstrap}' };

  const verify = useVerify();
  const { t } = useText();
  let wasSubmitted = $state(false);
  const missing: readonly string[] = $derived(
    REQUIRED_FIELDS.filter((name) => verify.form[name].trim() === ''),
  );

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    wasSubmitted = true;
    if (missing.length === 0)
      void verify.start({ ...verify.form, directory: unquotePath(verify.form.directory) });
  }

  async function chooseDirectory(): Promise<void> {
    verify.form.directory = (await desktop?.choosePath('workingFolder')) ?? verify.form.directory;
  }
</script>

{#snippet field(name: Exclude<keyof typeof verify.form, 'guarantee'>, placeholder: string)}
  <TextField
    label={t(`verify.field.${name}`)}
    hint={name === 'directory' ? undefined : t(`verify.hint.${name}`, PLACEHOLDERS)}
    error={wasSubmitted && missing.includes(name) ? t('verify.required') : undefined}
    {placeholder}
    isMono
    bind:value={verify.form[name]}
  />
{/snippet}

<VerifyHeader headline={t('verify.question')} detail={t('verify.about')}>
  {#if verify.search.value}
    <Button onclick={() => (verify.isEditing = false)}>{t('verify.backToResults')}</Button>
  {/if}
</VerifyHeader>
<div class="columns">
  <Panel title={t('verify.examples')} isPadded>
    <p>{t('verify.examples.about')}</p>
    {#each EXAMPLES as example (example)}
      <div class="example">
        <b>{t(`verify.example.${example}`)}</b>
        <p>{t(`verify.example.${example}.about`)}</p>
        <pre class="mono">{COMMITS[example]}</pre>
        <div>
          <Button icon={Play} onclick={() => verify.start(example)}
            >{t(`verify.example.${example}.run`)}</Button
          >
        </div>
      </div>
    {/each}
  </Panel>
  <Panel title={t('verify.own')} isPadded>
    <form onsubmit={submit}>
      <div class="wide">{@render field('command', 'node billing.mjs')}</div>
      <div class="wide">
        {@render field('directory', '')}
        {#if desktop}
          <Button icon={FolderOpen} onclick={chooseDirectory}>{t('verify.browse')}</Button>
        {/if}
      </div>
      {@render field('input', '')}
      {@render field('outputs', '')}
      {@render field('key', '')}
      {@render field('value', '')}
      <Select
        label={t('member.guarantee')}
        options={GUARANTEES.map((value) => ({ value, label: t(`verify.guarantee.${value}`) }))}
        bind:value={verify.form.guarantee}
      />
      {@render field('options', '--budget 600 --brokers 3')}
      <div class="wide">
        <p>{t('verify.warning')}</p>
        <Button kind="primary" type="submit">{t('verify.start')}</Button>
      </div>
    </form>
  </Panel>
</div>

<style>
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 2fr);
    grid-auto-rows: max-content;
    gap: var(--gutter);
    max-width: 1400px;
    overflow-y: auto;
  }
  p {
    color: var(--text-2);
  }
  .example {
    display: grid;
    gap: 6px;
    margin-top: 14px;
    padding-top: 14px;
    border-top: 1px solid var(--line);
  }
  pre {
    margin: 0;
    padding: 8px;
    border-radius: var(--r-2);
    background: var(--bg-well);
    font-size: var(--fs-dense);
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
  form {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    align-items: start;
    gap: 14px;
  }
  .wide {
    display: grid;
    grid-column: 1 / -1;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    align-items: end;
    gap: 14px;
  }
</style>
