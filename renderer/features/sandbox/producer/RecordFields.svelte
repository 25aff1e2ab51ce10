<script lang="ts">
  /** The key and the value of the records that a producer sends. */
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import TextField from '../../../ui/controls/TextField.svelte';
  import { useSandbox } from '../sandbox-store.svelte.ts';

  const { process }: { readonly process: ProcessView } = $props();
  const { cursor } = useLabWindow();
  const sandbox = useSandbox();
  const { t } = useText();
  const draft = $derived(sandbox.getDraft(process));
</script>

<fieldset disabled={cursor.isPast} onchange={() => sandbox.updateAuto(process)}>
  <TextField
    label={t('compose.key')}
    isMono
    size="header"
    disabled={draft.isKeyNull}
    value={draft.isKeyNull ? 'null' : draft.key}
    onInput={(key) => (draft.key = key)}
  />
  <TextField label={t('compose.value')} isMono size="header" bind:value={draft.value} />
  <label><input type="checkbox" bind:checked={draft.isKeyNull}>{t('compose.nullKey')}</label>
  <p>{t('compose.placeholderHint', { placeholder: '{n}', letter: '{x}' })}</p>
</fieldset>

<style>
  fieldset {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 2px 6px;
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  p {
    grid-column: span 2;
  }
  label {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 24px;
  }
  input {
    width: 16px;
    height: 16px;
    margin: 0;
    accent-color: var(--accent);
  }
</style>
