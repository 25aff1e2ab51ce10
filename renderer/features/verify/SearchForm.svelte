<script lang="ts">
  /** The bundled examples, and the settings of the user's own application. */
  import Play from '@lucide/svelte/icons/play';
  import { EXAMPLES } from '#core/lab-api/verify-contract.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Panel from '../../ui/Panel.svelte';
  import ApplicationForm from './ApplicationForm.svelte';
  import VerifyHeader from './VerifyHeader.svelte';
  import { useVerify } from './verify-store.svelte.ts';

  /** The calls in which the two applications in core/host/example-process.ts differ. */
  const COMMITS = {
    faulty: 'producer.commitTransaction();\nconsumer.commitSync();',
    correct: 'producer.sendOffsetsToTransaction(…);\nproducer.commitTransaction();',
  };

  const verify = useVerify();
  const { t } = useText();
</script>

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
    <ApplicationForm />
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
  @media (max-width: 939px) {
    .columns {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
