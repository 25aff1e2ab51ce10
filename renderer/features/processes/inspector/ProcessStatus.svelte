<script lang="ts">
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import FencingNote from '../../../drawings/FencingNote.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import TermText from '../../../ui/terms/TermText.svelte';
  import { classifyProcess } from './process-details.ts';

  /** Explains the current state of a process and what can happen next. */

  const { process }: { readonly process: ProcessView } = $props();
  const { source } = useLabWindow();
  const text = useText();
  const status = $derived(classifyProcess(process));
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
