<script lang="ts">
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import { formatMoment } from '../../drawings/units.ts';
  /** A producer process: its status, client and coordinator state, settings and output. */
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import Chip from '../../ui/Chip.svelte';
  import KeyValueList from '../../ui/KeyValueList.svelte';
  import GoneFace from './GoneFace.svelte';
  import InspectorHead from './InspectorHead.svelte';
  import InspectorSection from './InspectorSection.svelte';
  import ProcessStatus from './ProcessStatus.svelte';
  import { endOf, settingRows, standingRows } from './process-rows.ts';

  interface Props {
    readonly id: string;
  }

  const { id }: Props = $props();
  const labWindow = useLabWindow();
  const { theatre, demo } = labWindow;
  const text = useText();
  const process = $derived(demo.checkpoint?.processes.find((one) => one.id === id) ?? theatre.find(id));
  const transactions = $derived(
    demo.checkpoint?.transaction ? [demo.checkpoint.transaction] : labWindow.transactions.list.value,
  );
</script>

{#if process === null}
  <GoneFace title={text.t('inspector.process', { process: toProcessLabel(id) })} />
{:else}
  <InspectorHead
    glyph={process.state}
    title={text.t('inspector.process', { process: toProcessLabel(process.id) })}
  />
  <InspectorSection>
    <div><Chip glyph={process.state} /></div>
    <ProcessStatus {process} {transactions} />
    <KeyValueList
      rows={[
        {
          key: 'name',
          label: text.t('producer.name'),
          value: `${process.name} (${text.t(`workspace.${process.workspace}`)})`,
        },
        {
          key: 'osProcess',
          label: text.t('inspector.osProcess'),
          value: process.osPid === null ? null : String(process.osPid),
          isMono: true,
          isCopied: true,
        },
        {
          key: 'started',
          label: text.t('inspector.started'),
          value: formatMoment(process.startedAtMs, labWindow.runStartMs),
          isMono: true,
        },
        ...(process.endedAtMs === null
          ? []
          : [
              {
                key: 'ended',
                label: text.t('inspector.ended'),
                value: `${formatMoment(process.endedAtMs, labWindow.runStartMs)}  ${endOf(process, text)}`,
                isMono: true,
              },
            ]),
        {
          key: 'freezes',
          label: text.t('inspector.freezesBy'),
          value: text.t(
            process.freezesBy === 'signal' ? 'inspector.freezesBySignal' : 'inspector.freezesByPipe',
          ),
        },
      ]}
    />
  </InspectorSection>
  <InspectorSection title={text.t('inspector.believes')}>
    <KeyValueList rows={standingRows(process.believes, text.t('inspector.clientState'), text)} />
  </InspectorSection>
  {#if process.settings.transactionalId !== null}
    <InspectorSection title={text.t('inspector.brokerKnows')}>
      <KeyValueList rows={standingRows(process.brokerKnows, text.t('inspector.coordinatorState'), text)} />
    </InspectorSection>
  {/if}
  <InspectorSection title={text.t('inspector.settings')}>
    <KeyValueList rows={settingRows(process.settings)} />
  </InspectorSection>
  <InspectorSection title={text.t('inspector.output')}>
    <ol class="mono">
      {#each process.output as line, i (i)}
        <li class={line.tone}>
          <time>{formatMoment(line.atMs, labWindow.runStartMs)}</time>
          {#if line.frame !== null}
            {@const { frame } = line}
            <button type="button" onclick={() => labWindow.selectFrame(frame)}>{line.text}</button>
          {:else}
            <span>{line.text}</span>
          {/if}
        </li>
      {/each}
    </ol>
  </InspectorSection>
{/if}

<style>
  ol {
    padding: 8px 10px;
    border-radius: var(--r-2);
    background: var(--bg-well);
    font-size: var(--fs-dense);
    line-height: 1.5;
  }
  li {
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr);
    gap: 10px;
    align-items: center;
    overflow-wrap: anywhere;
  }
  button {
    min-height: 24px;
    padding: 0;
    border: 0;
    background: none;
    font: inherit;
    text-align: left;
    cursor: pointer;
  }
  button:hover {
    text-decoration: underline;
    text-underline-offset: 2px;
  }
  time {
    color: var(--text-3);
  }
  span,
  button {
    color: var(--text-2);
  }
  .signal span {
    color: var(--s-frozen);
  }
  .good :is(span, button) {
    color: var(--v-committed);
  }
  .refused :is(span, button) {
    color: var(--v-refused);
  }
</style>
