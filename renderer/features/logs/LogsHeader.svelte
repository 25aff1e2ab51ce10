<script lang="ts">
  /** The open log's name and offsets, the jump field, and the Open button. */

  import FolderOpen from '@lucide/svelte/icons/folder-open';
  import TextSearch from '@lucide/svelte/icons/text-search';
  import { formatId } from '#core/base/format-message.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import ScreenHeader from '../../ui/ScreenHeader.svelte';
  import Term from '../../ui/terms/Term.svelte';
  import JumpField from './JumpField.svelte';
  import { formatPartitionLabel } from './partition-labels.ts';
  import SearchDialog from './search/SearchDialog.svelte';
  import { useSearch } from './search/search-store.svelte.ts';

  const { logs, opener, source } = useLabWindow();
  const search = useSearch();
  const text = useText();
  const partition = $derived(logs.partition);
  const subtitle = $derived(partition ? formatPartitionLabel(partition) : (logs.standaloneFile ?? undefined));
  /** An opened log's offsets load in the background. */
  const isEndKnown = $derived(partition?.isEndKnown ?? true);
  const isLsoKnown = $derived(partition?.isLsoKnown ?? true);
</script>

{#snippet offsetValue(offset: number, isKnown: boolean)}
  <dd class="mono" title={isKnown ? undefined : text.t('opened.loadingEnd')}>
    {isKnown ? formatId(offset) : '…'}
  </dd>
{/snippet}

<ScreenHeader
  title={text.t('area.logs')}
  {subtitle}
  hint={source.view?.path}
  shorten={logs.topicLabels.fitPartition}
>
  {#if partition}
    <JumpField {partition} />
    <dl>
      <div>
        <dt class="lso"><Term id="lso">LSO</Term></dt>
        {@render offsetValue(partition.lastStableOffset, isLsoKnown)}
      </div>
      <div>
        <dt><Term id="hw">HW</Term></dt>
        {@render offsetValue(partition.highWatermark, isEndKnown)}
      </div>
      <!-- Omit the LEO for a remote cluster, because a consumer cannot read above the high watermark. -->
      {#if source.hasFiles}
        <div>
          <dt><Term id="leo">LEO</Term></dt>
          {@render offsetValue(partition.logEndOffset, isEndKnown)}
        </div>
      {/if}
    </dl>
  {/if}
  <Button icon={TextSearch} onclick={() => (search.isOpen = true)}>{text.t('search.run')}</Button>
  <Button icon={FolderOpen} onclick={() => opener.showDialog()}>{text.t('open.action')}</Button>
</ScreenHeader>
<SearchDialog />

<style>
  dl {
    display: flex;
    flex: none;
    gap: 2px;
  }
  dl div {
    display: flex;
    gap: 6px;
    padding: 3px 8px;
    border: 1px solid var(--line);
    border-radius: var(--r-1);
    background: var(--bg-2);
    font-size: var(--fs-dense);
  }
  dt {
    color: var(--text-3);
    font-weight: var(--fw-medium);
  }
  .lso {
    color: var(--offset-lso);
  }
</style>
