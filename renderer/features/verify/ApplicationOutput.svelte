<script lang="ts">
  /** The lines that the instances of an application printed. It is a text area, so that the keyboard can scroll and select them. */
  import type { OutputOf } from '#core/lab-api/contract.ts';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';

  const { lines }: { readonly lines: OutputOf<'verify.output'> } = $props();
  const { t } = useText();
  const value = $derived(
    lines.map(({ processId, text }) => `${toProcessLabel(processId)}  ${text}`).join('\n'),
  );
</script>

<textarea readonly aria-label={t('verify.tab.output')} placeholder={t('verify.noOutput')} {value}></textarea>

<style>
  textarea {
    flex: 1;
    padding: var(--pad-panel);
    border: 0;
    outline-offset: -2px;
    background: none;
    color: inherit;
    font: var(--fs-dense) / var(--lh-read) var(--font-mono);
    resize: none;
  }
</style>
