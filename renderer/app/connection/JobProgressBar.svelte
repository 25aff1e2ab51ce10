<script lang="ts">
  /** The progress of a background job, with a cancel button. */
  import { formatBytes } from '../../i18n/format-units.ts';
  import { hasMessage } from '../../i18n/messages.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Progress from '../../ui/Progress.svelte';
  import type { BackgroundJob } from './background-job.svelte.ts';

  interface Props {
    readonly job: BackgroundJob;
    readonly label: string;
    /** Shows the label before the phase. */
    readonly isLabelled?: boolean;
  }

  const { job, label, isLabelled = false }: Props = $props();
  const text = useText();
  const progress = $derived(job.progress);
  const fraction = $derived(
    progress === null || progress.totalBytes === null || progress.totalBytes === 0
      ? null
      : Math.min(1, progress.doneBytes / progress.totalBytes),
  );
  const status = $derived.by(() => {
    const key = `snapshots.phase.${progress?.phase}`;
    if (!hasMessage(key)) return label;
    return isLabelled ? `${label}: ${text.t(key)}` : text.t(key);
  });
</script>

{#if progress}
  <div class="job">
    <p role="status">
      {status}
      {#if progress.totalBytes !== null && progress.phase !== 'compare'}
        <span class="mono">
          {text.t('snapshots.progress', {
            done: formatBytes(progress.doneBytes),
            total: formatBytes(progress.totalBytes),
          })}
        </span>
      {/if}
    </p>
    <Progress {label} value={fraction} />
    <Button size="small" onclick={() => job.cancel()}>
      {text.t('action.cancel')}
    </Button>
  </div>
{/if}

<style>
  .job {
    display: flex;
    flex-wrap: wrap;
    gap: 6px 12px;
    align-items: center;
  }
  p {
    flex: 1 0 100%;
    color: var(--text-2);
  }
  .mono {
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
</style>
