<script lang="ts">
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { ProcessView, TransactionView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import FencingNote from '../../../drawings/FencingNote.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import TermText from '../../../ui/terms/TermText.svelte';
  import { classifyProcess } from './process-details.ts';

  /** Explains the current state of a process and what can happen next. */

  interface Props {
    readonly process: ProcessView;
    /** The coordinator's state at the same moment as `process`. */
    readonly transactions: readonly TransactionView[];
  }

  const { process, transactions }: Props = $props();
  const { source } = useLabWindow();
  const text = useText();
  const transaction = $derived(transactions.find(({ processes }) => processes.includes(process.id)));
  const status = $derived(classifyProcess(process, transaction?.epochHistory.at(-1)));
</script>

<FencingNote fencing={process.fencing} />
<!-- The processes of a lesson's temporary cluster were killed only because the run ended. -->
{#if source.isLive}
  <p class={['prose', status]}>
    <TermText text={text.t(`processStatus.${status}`, { process: toProcessLabel(process.id) })} />
  </p>
{/if}

<style>
  .zombie,
  .fatal {
    color: var(--status-rejected);
  }
</style>
