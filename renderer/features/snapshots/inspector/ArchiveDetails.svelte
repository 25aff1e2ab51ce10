<script lang="ts">
  /** Inspector panel for an open snapshot archive: its contents and its checks. */
  import { partitionName } from '#core/base/topic-partition.ts';
  import InspectorHeader from '../../../app/inspector/InspectorHeader.svelte';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatBytes } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import { createMonoRow } from '../../../ui/key-value-row.ts';
  import CheckList from '../CheckList.svelte';
  import ArchivedRun from './ArchivedRun.svelte';

  const { source } = useLabWindow();
  const text = useText();
  const archive = $derived(source.view?.archive);
</script>

{#if archive}
  <InspectorHeader
    glyph={archive.checks.some(({ outcome }) => outcome === 'bad') ? 'fails' : 'holds'}
    title={archive.name}
    isMono
  />
  <InspectorSection title={text.t('snapshots.details.title')}>
    <KeyValueList
      rows={[
        createMonoRow(text.t('logs.col.size'), formatBytes(archive.sizeBytes)),
        createMonoRow(text.t('snapshots.details.writtenBy'), archive.writtenBy),
        {
          label: text.t('snapshots.details.point'),
          value: text.t(`snapshots.details.point.${archive.point}`),
        },
        createMonoRow(text.t('snapshots.details.cluster'), archive.clusterId),
        ...(archive.selection.topics.length > 0
          ? [createMonoRow(text.t('snapshots.details.selectedTopics'), archive.selection.topics.join(', '))]
          : []),
        {
          label: text.t('snapshots.details.timeline'),
          value: text.t('snapshots.details.events', { count: archive.timeline.events }),
        },
        createMonoRow(text.t('snapshots.details.frames'), archive.frames.count),
      ]}
    />
  </InspectorSection>
  {#if archive.scenario}
    <ArchivedRun scenario={archive.scenario} />
  {/if}
  <InspectorSection title={text.t('snapshots.verified')}>
    <CheckList checks={archive.checks} />
  </InspectorSection>
  <InspectorSection title={text.t('logs.partitions')}>
    <KeyValueList
      rows={archive.partitions.map((partition) =>
        createMonoRow(
          partitionName(partition),
          `LSO\u00a0${partition.lastStableOffset}  LEO\u00a0${partition.logEndOffset}`,
        ),
      )}
    />
  </InspectorSection>
  {#if archive.partitions.some(({ sizeBytes }) => sizeBytes > 0)}
    <InspectorSection title={text.t('snapshots.details.tool')}>
      <p>{text.t('snapshots.details.readme')}</p>
    </InspectorSection>
  {/if}
{/if}

<style>
  p {
    color: var(--text-2);
    font-size: var(--fs-read);
    line-height: var(--lh-read);
    overflow-wrap: anywhere;
  }
</style>
