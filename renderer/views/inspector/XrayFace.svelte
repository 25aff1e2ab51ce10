<script lang="ts">
  import Binary from '@lucide/svelte/icons/binary';
  import { untrack } from 'svelte';
  /** A fact of the X-ray: its sentence, when, what led to it and what it led to, and its bytes. */
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { ByteField, ByteView } from '#core/lab-api/views.ts';
  import type { XrayBytes, XrayNode } from '#core/lab-api/xray-views.ts';
  import ByteRuler from '../../drawings/ruler/ByteRuler.svelte';
  import { formatDateTime, formatMoment } from '../../drawings/units.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { partitionName } from '../../state/log-source.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import KeyValueList from '../../ui/KeyValueList.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import { sayField } from '../logs/say-field.ts';
  import { glyphOf, sayNode, splitSentence } from '../xray/xray-look.ts';
  import GoneFace from './GoneFace.svelte';
  import InspectorHead from './InspectorHead.svelte';
  import InspectorSection from './InspectorSection.svelte';

  interface Props {
    readonly id: string;
  }

  const { id }: Props = $props();
  const labWindow = useLabWindow();
  const { xray, selection } = labWindow;
  const text = useText();
  const node = $derived(xray.find(id));
  let chosen = $derived<number>(id === '' ? -1 : 0);
  const bytes = $derived<XrayBytes | undefined>(node?.bytes[chosen]);
  let shown = $state.raw<ByteView | null>(null);
  const effects = $derived(xray.view?.nodes.filter((one) => one.causes.includes(id)) ?? []);
  const causes = $derived((node?.causes ?? []).flatMap((cause) => xray.find(cause) ?? []));

  $effect(() => {
    const wanted = bytes;
    shown = null;
    if (wanted === undefined) return;
    untrack(
      () =>
        void labWindow.attempt(async () => {
          const read = await xray.readBytes(wanted);
          if (bytes === wanted) shown = read;
        }),
    );
  });

  const timeOf = (ms: number | null) =>
    ms === null
      ? null
      : xray.question?.source.kind === 'lab'
        ? formatMoment(ms, labWindow.runStartMs)
        : formatDateTime(ms);

  function labelOf(one: XrayBytes): string {
    if (one.kind === 'frame') return text.t('xrayView.bytes.frame', { frame: one.frame, side: one.side });
    return text.t('xrayView.bytes.file', { file: `.${one.file}`, position: one.position });
  }
</script>

{#snippet links(nodes: readonly XrayNode[])}
  <ul>
    {#each nodes as one (one.id)}
      <li>
        <button type="button" onclick={() => selection.select({ kind: 'xrayNode', node: one.id })}>
          {sayNode(one, text)}
        </button>
      </li>
    {/each}
  </ul>
{/snippet}

{#if node === null}
  <GoneFace title={text.t('xrayView.title')} />
{:else}
  <InspectorHead
    glyph={glyphOf(node, xray.view?.outcome ?? 'plain')}
    title={splitSentence(sayNode(node, text)).head}
    isMono
  />
  <InspectorSection>
    <p>{sayNode(node, text)}</p>
    <KeyValueList
      rows={[
        {
          key: 'time',
          label: text.t('xrayView.when'),
          value: timeOf(node.atMs),
          reason: text.t('xrayView.noTime'),
          isMono: true,
        },
        ...(node.count > 1
          ? [
              { key: 'count', label: text.t('xrayView.count'), value: String(node.count), isMono: true },
              { key: 'last', label: text.t('xrayView.last'), value: timeOf(node.lastAtMs), isMono: true },
            ]
          : []),
        ...(node.process === null
          ? []
          : [
              {
                key: 'process',
                label: text.t('xrayView.process'),
                value: toProcessLabel(node.process),
                isMono: true,
              },
            ]),
        ...(node.place === null
          ? []
          : [
              {
                key: 'place',
                label: text.t('xrayView.place'),
                value: partitionName(node.place),
                isMono: true,
              },
            ]),
      ]}
    />
  </InspectorSection>
  {#if causes.length > 0}
    <InspectorSection title={text.t('xrayView.causes')}>{@render links(causes)}</InspectorSection>
  {/if}
  {#if effects.length > 0}
    <InspectorSection title={text.t('xrayView.effects')}>{@render links(effects)}</InspectorSection>
  {/if}
  <InspectorSection title={text.t('xrayView.bytes')}>
    {#if node.bytes.length === 0}
      <p class="none">{text.t('xrayView.noBytes')}</p>
    {:else}
      <Segmented
        label={text.t('xrayView.bytes')}
        isMono
        options={node.bytes.slice(0, 3).map((one, index) => ({ value: String(index), label: labelOf(one) }))}
        value={String(chosen)}
        onChange={(index) => (chosen = Number(index))}
      />
      {#if shown}
        <div class="ruler">
          <ByteRuler bytes={shown} say={(field: ByteField) => sayField(field, text)} />
        </div>
      {/if}
      {#if bytes?.kind === 'file' && bytes.baseOffset !== null}
        <Button size="small" icon={Binary} keyHint="B" onclick={() => void labWindow.openSelection()}>
          {text.t('inspector.openBytes')}
        </Button>
      {/if}
    {/if}
  </InspectorSection>
{/if}

<style>
  p {
    font-size: var(--fs-read);
    line-height: var(--lh-read);
  }
  .none {
    color: var(--text-3);
  }
  li {
    margin-bottom: 4px;
  }
  li button {
    padding: 0;
    border: 0;
    background: none;
    color: var(--chalk);
    line-height: var(--lh-base);
    text-align: left;
    cursor: pointer;
  }
  li button:hover {
    text-decoration: underline;
    text-underline-offset: 2px;
  }
  .ruler {
    display: flex;
    flex-direction: column;
    height: 420px;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-2);
  }
</style>
