<script lang="ts">
  /** The card of one of the demo's producers, with its latest transaction and its output. */
  import type { DemoRole } from '#core/lab-api/views/demo-views.ts';
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import ClientCard from '../../drawings/system/ClientCard.svelte';
  import { formatSeconds } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { formatExit } from '../processes/inspector/process-details.ts';
  import ProcessOutput from '../processes/process/ProcessOutput.svelte';
  import TransactionOutcome from '../processes/process/TransactionOutcome.svelte';
  import TimeoutCountdown from '../transactions/TimeoutCountdown.svelte';

  interface Props {
    readonly label: DemoRole;
    /** Undefined until it is started. */
    readonly process: ProcessView | undefined;
    /** Output lines shown. */
    readonly lineCount: number;
    readonly isCompact: boolean;
  }

  const { label, process, lineCount, isCompact }: Props = $props();
  const labWindow = useLabWindow();
  const { selection, ticker } = labWindow;
  const text = useText();
  const { t } = text;
</script>

{#if process}
  {@const { id, osPid, state, openTransaction } = process}
  <ClientCard
    client={process}
    detail={process.exit
      ? formatExit(process, text)
      : osPid === null
        ? ''
        : t('process.osProcess', { osPid })}
    wrapsHeader
    isSelected={selection.current?.kind === 'process' && selection.current.process === id}
    onSelect={() => selection.select({ kind: 'process', process: id })}
  >
    <ProcessOutput
      label={t('process.output', { id: label })}
      lines={process.output}
      startedAtMs={labWindow.runStartMs}
      {lineCount}
      isPaused={state === 'paused'}
      statusLine={state === 'paused'
        ? t('process.pausedOutput', {
            seconds: formatSeconds(Math.max(0, ticker.nowMs - process.sinceMs), 0),
          })
        : null}
      {isCompact}
      onOpenFrame={(frame) => labWindow.selectFrame(frame)}
    />
    <div>
      <TransactionOutcome {process} />
      {#if openTransaction !== null}
        <TimeoutCountdown transaction={openTransaction} nowMs={ticker.nowMs} />
      {/if}
    </div>
  </ClientCard>
{:else}
  <ClientCard
    client={{ id: label, role: 'producer', status: 'notStarted', heldEpoch: null }}
    isTransactional={false}
  >
    <p>{t(`demo.placeholder${label}`)}</p>
  </ClientCard>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    min-height: 20px;
    margin-block: -3px -5px;
  }
  p {
    margin: auto 0;
    color: var(--text-2);
  }
</style>
