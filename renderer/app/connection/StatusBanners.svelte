<script lang="ts">
  /**
   * Status banners: a lost connection, a failed refresh, an unfinished cleanup, an uncaught error, an unwritable disk, a fallback at
   * start-up, removed data, corrupt settings or work that was not saved.
   */
  import CopyBanner from '../../features/sandbox/copy/CopyBanner.svelte';
  import RemovalBanner from '../../features/sandbox/RemovalBanner.svelte';
  import { formatNotice } from '../../features/snapshots/format-run.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorBlock from '../../ui/ErrorBlock.svelte';
  import PageError from '../errors/PageError.svelte';
  import { useLabWindow } from '../lab-window.svelte.ts';
  import { toLabFailure } from './lab-session.svelte.ts';
  import { refreshFailures, retryFailedRefreshes } from './refresh-failures.ts';

  const labWindow = useLabWindow();
  const { session, source, opener, diagnostics } = labWindow;
  const text = useText();
  const failed = $derived([...refreshFailures.values()][0]);
  let isFallbackDismissed = $state(false);
  let isBrokerFallbackDismissed = $state(false);
  let isCorruptionDismissed = $state(false);
  let dismissedNotices = $state(0);
  const notices = $derived(opener.savedRuns.value?.notices.slice(dismissedNotices) ?? []);
  const hasLeftovers = $derived(Boolean(session.lab?.remoteLeftovers));
  let areLeftoversShown = $derived(hasLeftovers);
  let dismissedKeptTopic = $state('');
  let dismissedPortFallback = $state('');
</script>

{#if session.connectionState === 'ended'}
  <ErrorBlock isBar title={text.t('connection.ended.title')} text={text.t('connection.ended')} />
{:else if session.connectionState === 'lost' && session.lab !== null}
  <div role="status"><ErrorBlock isBar glyph="waiting" title={text.t('connection.lost')} /></div>
{:else if source.pollFailure}
  <div role="status">
    <ErrorBlock
      isBar
      glyph="waiting"
      title={text.t('remoteLab.stale')}
      text={text.format(source.pollFailure.localizable.message)}
    />
  </div>
{:else if failed !== undefined && !session.lab?.storageFailure}
  <div>
    <ErrorBlock
      isBar
      title={text.t('connection.refreshFailed')}
      text={text.format(toLabFailure(failed.error).localizable.message)}
    >
      {#snippet actions()}
        <Button size="small" onclick={() => void retryFailedRefreshes()}>{text.t('connection.retry')}</Button>
      {/snippet}
    </ErrorBlock>
  </div>
{/if}
{#if session.lab?.remoteLeftovers && areLeftoversShown}
  {const { bootstrap, demoTopics, transactionalIds } = $derived(session.lab.remoteLeftovers)}
  <ErrorBlock
    isBar
    title={text.t('remoteLab.leftovers', { bootstrap })}
    text={text.t('remoteLab.leftovers.body', {
      topicCount: demoTopics.length,
      topics: demoTopics.join(', '),
      idCount: transactionalIds.length,
      ids: transactionalIds.join(', '),
    })}
    onClose={() => (areLeftoversShown = false)}
  />
{/if}
{#if session.lab?.keptRemoteTopic && session.lab.keptRemoteTopic.topic !== dismissedKeptTopic}
  {const { bootstrap, topic } = $derived(session.lab.keptRemoteTopic)}
  <ErrorBlock
    isBar
    glyph="waiting"
    title={text.t('remoteLab.keptTopic', { topic })}
    text={text.t('remoteLab.keptTopic.body', { bootstrap })}
    onClose={() => (dismissedKeptTopic = topic)}
  />
{/if}
<!-- A talk that is given again would have the banner on every slide. -->
{#if session.lab?.snapshotCopy && !(session.lab.snapshotCopy.isRerun && labWindow.presented)}
  <CopyBanner copy={session.lab.snapshotCopy} />
{/if}
{#if session.lab?.storageFailure}
  {const { directory, reason } = $derived(session.lab.storageFailure)}
  <ErrorBlock
    isBar
    title={text.t('storageFailure.title')}
    text={text.t('storageFailure.text', { directory, reason: text.format(reason) })}
  />
{/if}
<RemovalBanner />
{#if session.lab?.dataFallback && !isFallbackDismissed}
  {const { directory, reason, detail } = $derived(session.lab.dataFallback)}
  <ErrorBlock
    isBar
    title={text.t('dataFallback.title')}
    text={text.t(`dataFallback.${reason}`, { directory, detail: text.format(detail) })}
    onClose={() => (isFallbackDismissed = true)}
  />
{/if}
{#if session.lab?.brokerFallback && !isBrokerFallbackDismissed}
  {const { brokerCount: count, reason } = $derived(session.lab.brokerFallback)}
  <ErrorBlock
    isBar
    title={text.t('brokerCount.failed', { count })}
    text={text.format(reason)}
    onClose={() => (isBrokerFallbackDismissed = true)}
  />
{/if}
{#if session.lab?.portFallback &&
  session.lab.portFallback.text !== dismissedPortFallback &&
  !labWindow.presented}
  {const portFallback = $derived(session.lab.portFallback)}
  <ErrorBlock
    isBar
    glyph="waiting"
    title={text.t('portFallback.title')}
    text={text.format(portFallback)}
    onClose={() => (dismissedPortFallback = portFallback.text)}
  />
{/if}
{#if session.lab?.corruptSettings && !isCorruptionDismissed}
  {const { path, backup } = $derived(session.lab.corruptSettings)}
  <ErrorBlock
    isBar
    title={text.t('corruptSettings.title')}
    text={text.t('corruptSettings.body', { path: backup ?? path })}
    onClose={() => (isCorruptionDismissed = true)}
  />
{/if}
{#if notices.length > 0}
  <ErrorBlock
    isBar
    glyph="waiting"
    title={text.t(notices.every((notice) => 'path' in notice) ? 'savedRun.kept' : 'savedRun.notice')}
    text={[...new Set(notices.map((notice) => formatNotice(notice, text.t)))].join(' ')}
    onClose={() => (dismissedNotices += notices.length)}
  />
{/if}
{#if diagnostics.hasNewError}
  <PageError isBar {diagnostics} />
{/if}
