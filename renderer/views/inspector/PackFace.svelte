<script lang="ts">
  /** An evidence pack that is open: what it holds, what was checked, how to read it elsewhere. */
  import Logs from '@lucide/svelte/icons/logs';
  import X from '@lucide/svelte/icons/x';
  import { formatBytes } from '../../drawings/units.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { partitionName } from '../../state/log-source.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import CommandBlock from '../../ui/CommandBlock.svelte';
  import KeyValueList from '../../ui/KeyValueList.svelte';
  import CheckLines from '../evidence/CheckLines.svelte';
  import GoneFace from './GoneFace.svelte';
  import InspectorHead from './InspectorHead.svelte';
  import InspectorSection from './InspectorSection.svelte';
  import KeptRun from './KeptRun.svelte';

  interface Props {
    readonly pack: string;
  }

  const { pack: id }: Props = $props();
  const labWindow = useLabWindow();
  const { evidence, opener, selection } = labWindow;
  const text = useText();
  const pack = $derived(evidence.packs.value.find((one) => one.pack === id) ?? null);
  const hasLogs = $derived(pack?.selection.parts?.includes('logs') ?? true);
  /** One whose first segment is surely the one of offset 0, where there is one. */
  const first = $derived.by(() => {
    const own = pack?.partitions.filter((one) => !one.isInternal) ?? [];
    return own.find((one) => one.logStartOffset === 0) ?? own[0] ?? pack?.partitions[0];
  });

  async function close(): Promise<void> {
    selection.clear();
    await evidence.close(id);
  }
</script>

{#if pack === null}
  <GoneFace title={id} />
{:else}
  <InspectorHead
    glyph={pack.checks.some(({ outcome }) => outcome === 'bad') ? 'fails' : 'holds'}
    title={pack.name}
    isMono
  />
  <InspectorSection title={text.t('evidence.pack.facts')}>
    <KeyValueList
      rows={[
        { key: 'size', label: text.t('evidence.col.size'), value: formatBytes(pack.sizeBytes), isMono: true },
        { key: 'by', label: text.t('evidence.pack.writtenBy'), value: pack.writtenBy, isMono: true },
        {
          key: 'point',
          label: text.t('evidence.pack.point'),
          value: text.t(`evidence.pack.point.${pack.point}`),
        },
        { key: 'cluster', label: text.t('evidence.pack.cluster'), value: pack.clusterId, isMono: true },
        {
          key: 'timeline',
          label: text.t('evidence.pack.timeline'),
          value: text.t('evidence.pack.events', { count: pack.timeline.events }),
        },
        {
          key: 'frames',
          label: text.t('evidence.pack.frames'),
          value: String(pack.frames.count),
          isMono: true,
        },
      ]}
    />
    <div class="buttons">
      <Button size="small" icon={Logs} onclick={() => void labWindow.attempt(() => opener.openPackLogs(id))}>
        {text.t('evidence.showLogs')}
      </Button>
      <Button size="small" icon={X} onclick={() => void labWindow.attempt(close)}>
        {text.t('evidence.closeIt')}
      </Button>
    </div>
  </InspectorSection>
  {#if pack.scenario}
    <KeptRun scenario={pack.scenario} />
  {/if}
  <InspectorSection title={text.t('evidence.verified')}>
    <CheckLines checks={pack.checks} />
  </InspectorSection>
  <InspectorSection title={text.t('evidence.pack.partitions')}>
    <KeyValueList
      rows={pack.partitions.map((one) => ({
        key: partitionName(one),
        label: partitionName(one),
        value: `LSO ${one.lastStableOffset}  LEO ${one.logEndOffset}`,
        isMono: true,
      }))}
    />
  </InspectorSection>
  {#if first && hasLogs}
    <InspectorSection title={text.t('evidence.pack.tool')}>
      <CommandBlock
        command={`kafka-dump-log.sh --deep-iteration --print-data-log --files "$(ls logs/${partitionName(first)}/*.log | paste -sd, -)"`}
      />
    </InspectorSection>
  {/if}
  {#if hasLogs}
    <InspectorSection title={text.t('evidence.pack.boot')}>
      <p>{text.t('evidence.pack.bootHow')}</p>
      <ol>
        <li>{text.t('evidence.pack.boot.format')}</li>
        <li>{text.t('evidence.pack.boot.topics')}</li>
        <li>{text.t('evidence.pack.boot.retention')}</li>
      </ol>
      <p>{text.t('evidence.pack.boot.more')}</p>
    </InspectorSection>
  {/if}
{/if}

<style>
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
  }
  ol {
    margin: 6px 0;
    padding-left: 18px;
    list-style: decimal;
  }
  p,
  li {
    color: var(--text-2);
    font-size: var(--fs-read);
    line-height: var(--lh-read);
    overflow-wrap: anywhere;
  }
</style>
