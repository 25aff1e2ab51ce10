<script lang="ts">
  /** The state of the selected source in the title bar, with the write switch of a remote cluster. */

  import { describeMissing } from '#core/lab-api/texts/experiment/describe-steps.ts';
  import type { LabView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { formatByteProgress, formatDateTime } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Chip from '../../ui/Chip.svelte';
  import Switch from '../../ui/controls/Switch.svelte';
  import Term from '../../ui/terms/Term.svelte';

  /** Smaller sources are checked too quickly for progress to be useful. */
  const PROGRESS_MIN_BYTES = 16 * 1024 ** 2;

  interface Props {
    readonly lab: LabView;
    /** Whether to show the number of brokers, which is also the button that changes it. */
    readonly hasClusterControls: boolean;
  }

  const { lab, hasClusterControls }: Props = $props();
  const labWindow = useLabWindow();
  const { session, source, panels } = labWindow;
  const text = useText();
  const id = $props.id();
  const isUp = $derived(session.connectionState === 'connected' && lab.broker.state === 'running');
  const running = $derived(lab.brokers.filter(({ state }) => state === 'running').length);

  const checkStatus = $derived.by(() => {
    const { check, view } = source;
    if (view?.exists === false) return text.t('opened.gone');
    if (check?.state === 'too-large') return text.t('opened.onlyEnds');
    if (check?.state === 'failed') return text.t('opened.notChecked');
    if (check?.state !== 'running' || check.totalBytes < PROGRESS_MIN_BYTES) return null;
    return text.t('opened.checking', formatByteProgress(check.doneBytes, check.totalBytes));
  });

  function toggleWriting(): void {
    if (session.isReadOnly) panels.isEnablingWrites = true;
    else void labWindow.attempt(() => source.disableWriting());
  }
</script>

<ul class="facts">
  {#if source.isCleaningUp}
    <li><span role="status">{text.t('source.cleaningUp')}</span></li>
  {:else if !source.isLive}
    <li><Chip label={text.t('source.readOnly')} /></li>
    {#if source.view?.archive}
      {const { archiveId, checks } = $derived(source.view.archive)}
      {const count = $derived(checks.filter(({ outcome }) => outcome === 'bad').length)}
      <li>
        <button type="button" onclick={() => labWindow.selection.select({ kind: 'archive', archiveId })}>
          {text.t('snapshots.details')}
        </button>
        {#if count > 0}
          <Chip glyph="fails" isFlat label={text.t('snapshots.problems', { count })} />
        {/if}
        {#if checks.some(({ check }) => check === 'redacted')}
          <Chip label={text.t('snapshots.redacted')} />
        {/if}
      </li>
    {/if}
    {#if source.view?.archive}
      <!-- Verify and the course have a button with the same label for their own runs. -->
      {#if labWindow.area !== 'verify' && labWindow.area !== 'course'}
        {const { missingExperiment } = $derived(source.view.archive)}
        <li>
          <button
            type="button"
            disabled={missingExperiment !== undefined}
            title={missingExperiment
              ? describeMissing(missingExperiment, text.language)
              : text.t('rerunDialog.hint')}
            onclick={() => labWindow.openRerun(source.openedId)}
          >
            {text.t('rerunDialog.action')}
          </button>
        </li>
      {/if}
      <li>
        <button type="button" onclick={() => (panels.isContinueOpen = true)}>{text.t('copy.action')}</button>
      </li>
    {/if}
    {#if checkStatus !== null}
      <li>{checkStatus}</li>
    {/if}
    {#if source.view?.isCleanlyStopped === false && !source.view.archive}
      <li>{text.t('opened.uncleanShutdown')}</li>
    {/if}
    {#if source.nowMs !== null}
      <li title={text.t('source.asOf.hint')}>
        {text.t('source.asOf', { time: formatDateTime(source.nowMs) })}
      </li>
    {/if}
  {:else if lab.remote?.isSelected}
    {const { isWritable, failure, securityProtocol } = $derived(lab.remote)}
    <li>
      <Chip
        glyph={isWritable ? 'depends' : null}
        isFlat={isWritable}
        label={text.t(isWritable ? 'source.writable' : 'source.readOnly')}
      />
      <Switch {id} isOn={isWritable} onToggle={toggleWriting} />
      <label for={id}>{text.t('source.allowWriting')}</label>
    </li>
    <li>
      <i class={{ up: isUp && !failure }}></i>
      <span class="mono">{securityProtocol}</span>
      {#if session.isDisconnected}
        <span>{text.t('bar.disconnected')}</span>
      {:else if failure}
        <span>{text.t('source.stale')}</span>
      {/if}
    </li>
  {:else}
    <li>
      <i class={{ up: isUp, degraded: isUp && running < lab.brokers.length }}></i>
      <span class="mono" title={lab.bootstrap}>{lab.bootstrap.split(',')[0]}</span>
      {#if session.isDisconnected}
        <span>{text.t('bar.disconnected')}</span>
      {:else if hasClusterControls}
        <button
          type="button"
          title={text.t('bar.brokers.hint')}
          onclick={() => (panels.isBrokerCountOpen = true)}
        >
          {lab.brokers.length === 1 && !isUp
            ? text.t('broker.state', { state: lab.broker.state })
            : text.t('bar.brokers', { running, count: lab.brokers.length })}
        </button>
      {/if}
    </li>
  {/if}
  {#if source.capabilities.isPolled}
    <li>
      <Term id="transactionVersion"
        >{text.t('bar.transactionVersion', { version: lab.transactionVersion })}</Term
      >
    </li>
  {/if}
</ul>

<style>
  .facts {
    display: flex;
    min-width: 0;
    height: 26px;
    /* Items that do not fit wrap out of view. */
    flex-wrap: wrap;
    overflow: hidden;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  li {
    display: flex;
    align-items: center;
    gap: 6px;
    height: 18px;
    margin: 4px 0;
    padding: 0 10px;
    border-left: 1px solid var(--line);
    white-space: nowrap;
  }
  li :global(.chip:not(.flat)) {
    box-shadow: inset 0 0 0 1px var(--line-strong);
  }
  i {
    width: 7px;
    height: 7px;
    border-radius: 50%;
    background: var(--status-aborted);
  }
  i.up {
    background: var(--process-running);
  }
  i.degraded {
    background: var(--status-open);
  }
  button {
    min-height: 24px;
    text-decoration: underline dotted;
    text-underline-offset: 3px;
  }
  button:enabled:hover {
    color: var(--text-1);
  }
  button:disabled {
    color: var(--text-3);
    text-decoration: none;
  }
</style>
