<script lang="ts">
  /** A lab process: its status, client and coordinator state, settings and output. */
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import InspectorHeader from '../../../app/inspector/InspectorHeader.svelte';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import MissingDetails from '../../../app/inspector/MissingDetails.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { describeStatus } from '../../../drawings/system/client-labels.ts';
  import { formatRelativeTime } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import { createMonoRow } from '../../../ui/key-value-row.ts';
  import ProcessOutput from '../process/ProcessOutput.svelte';
  import ConsumptionTables from './ConsumptionTables.svelte';
  import ProcessStatus from './ProcessStatus.svelte';
  import { formatExit, listProducerStateRows, listSettingRows } from './process-details.ts';

  interface Props {
    readonly id: string;
  }

  const { id }: Props = $props();
  const labWindow = useLabWindow();
  const { labStore } = labWindow;
  const text = useText();
  const process = $derived(labStore.findProcess(id));
</script>

{#if process === null}
  <MissingDetails
    known={labStore.processes.known}
    title={text.t('inspector.process', { process: toProcessLabel(id) })}
  />
{:else}
  <InspectorHeader
    glyph={describeStatus(process, text.t).glyph}
    title="{text.t(`sandbox.role.${process.role}`)} {toProcessLabel(process.id)}"
  />
  <InspectorSection>
    <div><Chip {...describeStatus(process, text.t)} /></div>
    {#if process.role !== 'consumer'}
      <ProcessStatus {process} />
    {/if}
    <KeyValueList
      rows={[
        {
          label: text.t('producer.name'),
          value: `${process.name} (${text.t(`workspace.${process.workspace}`)})`,
        },
        createMonoRow(text.t('inspector.osProcess'), process.osPid, { isCopyable: true }),
        createMonoRow(
          text.t('inspector.started'),
          formatRelativeTime(process.startedAtMs, labWindow.runStartMs),
        ),
        ...(process.endedAtMs === null
          ? []
          : [
              createMonoRow(
                text.t('inspector.ended'),
                `${formatRelativeTime(process.endedAtMs, labWindow.runStartMs)}  ${formatExit(process, text)}`,
              ),
            ]),
        {
          label: text.t('inspector.pausesBy'),
          value: text.t(
            process.pauseMethod === 'signal' ? 'inspector.pausesBySignal' : 'inspector.pausesByPipe',
          ),
        },
      ]}
    />
  </InspectorSection>
  {#if process.consumption}
    <InspectorSection><ConsumptionTables consumption={process.consumption} /></InspectorSection>
  {/if}
  {#if process.role !== 'consumer'}
    <InspectorSection title={text.t('inspector.producerView')}>
      <KeyValueList
        rows={listProducerStateRows(process.clientState, text.t('inspector.clientState'), text)}
      />
    </InspectorSection>
  {/if}
  {#if process.settings.transactionalId !== null}
    <InspectorSection title={text.t('inspector.coordinatorView')}>
      <KeyValueList
        rows={listProducerStateRows(process.coordinatorState, text.t('inspector.coordinatorState'), text)}
      />
    </InspectorSection>
  {/if}
  <InspectorSection title={text.t('inspector.settings')}>
    <KeyValueList rows={listSettingRows(process.settings)} />
  </InspectorSection>
  <InspectorSection title={text.t('inspector.output')}>
    <ProcessOutput lines={process.output} />
  </InspectorSection>
{/if}
