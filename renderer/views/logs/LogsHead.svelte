<script lang="ts">
  /** Which log is looked at, its offsets, the way to another place in it, and the way to other logs. */
  import FolderOpen from '@lucide/svelte/icons/folder-open';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { shownName } from '../../state/log-source.ts';
  import { openedNames } from '../../state/opened-names.ts';
  import { formatId } from '../../text/format.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import ScreenHead from '../../ui/ScreenHead.svelte';
  import JumpField from './JumpField.svelte';

  const { evidence, logs, opener, opened } = useLabWindow();
  const text = useText();
  const partition = $derived(logs.partition);
  const names = $derived(openedNames({ packs: evidence.packs.value, groups: opened.groups.value }).groups);
  const from = $derived(opened.find(logs.open?.opened ?? logs.loose?.opened ?? ''));
  /** Which log it is: where something is opened, the same name may be there twice. */
  const subtitle = $derived.by(() => {
    const name = partition ? shownName(partition) : logs.loose?.file;
    if (name === undefined) return undefined;
    if (from !== null) {
      const place = names.get(from.view.id) ?? from.view.name;
      return place === name ? text.t('opened.alone', { name }) : text.t('opened.in', { name, place });
    }
    return opened.groups.value.length > 0 ? text.t('opened.ofLab', { name }) : name;
  });
  /** Of an opened log, what has been found out so far. */
  const isEndKnown = $derived(logs.openedPartition?.isEndKnown ?? true);
  const isStableKnown = $derived(logs.openedPartition?.isSurveyed ?? true);
</script>

{#snippet known(offset: number, isKnown: boolean)}
  <dd class="mono" title={isKnown ? undefined : text.t('opened.surveying')}>
    {isKnown ? formatId(offset) : '…'}
  </dd>
{/snippet}

<ScreenHead title={text.t('logs.title')} {subtitle} hint={from?.view.path} isMono>
  {#if partition}
    <JumpField {partition} />
    <dl>
      <div>
        <dt class="lso" title={text.t('term.LSO')}>LSO</dt>
        {@render known(partition.lastStableOffset, isStableKnown)}
      </div>
      <div>
        <dt title={text.t('term.HW')}>HW</dt>
        {@render known(partition.highWatermark, isEndKnown)}
      </div>
      <div>
        <dt title={text.t('term.LEO')}>LEO</dt>
        {@render known(partition.logEndOffset, isEndKnown)}
      </div>
    </dl>
  {/if}
  <Button icon={FolderOpen} onclick={() => opener.ask()}>{text.t('open.action')}</Button>
</ScreenHead>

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
    color: var(--f-lso);
  }
</style>
