<script lang="ts">
  /** The epoch and PID that a producer or its coordinator holds, followed by a status. */
  import type { Snippet } from 'svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import TermText from '../../../ui/terms/TermText.svelte';

  interface Props {
    /** Undefined until the producer is initialized. */
    readonly epoch: number | undefined;
    readonly producerId: number | undefined;
    readonly isStale?: boolean;
    readonly children: Snippet;
  }

  const { epoch, producerId, isStale = false, children }: Props = $props();
  const { t } = useText();
</script>

<div class={{ stale: isStale }}>
  <b><TermText text={t('process.epoch', { epoch: epoch ?? t('process.noValue') })} /></b>
  <TermText text={t('process.pid', { pid: producerId ?? t('process.noValue') })} />
  <span class="space"></span>
  {@render children()}
</div>

<style>
  div {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 8px;
    min-height: 32px;
    padding: 2px 10px;
    border-bottom: 1px solid var(--line);
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  b {
    color: var(--text-1);
    font-size: var(--fs-lead);
  }
  .stale {
    background: var(--status-rejected-tint);
  }
  .stale b {
    color: var(--status-rejected);
  }
</style>
