<script lang="ts">
  import { untrack } from 'svelte';
  /** One exchange on the wire: who asked what, and what was answered, down to the bytes. */
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { ByteField, FrameView } from '#core/lab-api/views.ts';
  import { errorLabel, errorTone } from '../../drawings/error-name.ts';
  import ByteRuler from '../../drawings/ruler/ByteRuler.svelte';
  import { FrameBytes } from '../../state/frame-bytes.svelte.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { sayError } from '../../text/say-error.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import KeyValueList from '../../ui/KeyValueList.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import { sayField } from '../logs/say-field.ts';
  import { producerRow, timeRow } from './fact-rows.ts';
  import InspectorHead from './InspectorHead.svelte';
  import InspectorSection from './InspectorSection.svelte';

  interface Props {
    readonly frame: FrameView;
  }

  const { frame }: Props = $props();
  const labWindow = useLabWindow();
  const text = useText();
  const meaning = $derived(sayError(frame.errorCode, text));
  const hasResponse = $derived(frame.responseSize >= 0);
  const tone = $derived(hasResponse ? errorTone(frame.errorCode) : 'notRun');
  const bytes = new FrameBytes(labWindow.session);

  $effect(() => {
    const { frame: number } = frame;
    if (!hasResponse) bytes.side = 'request';
    const { side } = bytes;
    untrack(() => void labWindow.attempt(() => bytes.read(number, side)));
  });
</script>

<InspectorHead glyph={tone === 'none' ? 'holds' : tone} title="{frame.api} v{frame.version}" isMono />
<InspectorSection>
  <KeyValueList
    rows={[
      {
        key: 'answer',
        label: text.t('inspector.answer'),
        value: hasResponse ? errorLabel(frame.errorCode) : text.t('inspector.noResponse'),
        isMono: true,
      },
      { key: 'client', label: text.t('inspector.client'), value: frame.clientId, isMono: true },
      ...(frame.process === null
        ? []
        : [
            {
              key: 'from',
              label: text.t('inspector.from'),
              value: toProcessLabel(frame.process),
              isMono: true,
            },
          ]),
      timeRow(frame.atMs, labWindow.runStartMs, text),
      {
        key: 'took',
        label: text.t('inspector.took'),
        value: text.t('inspector.tookMs', { ms: frame.tookMs.toFixed(1) }),
        isMono: true,
      },
      ...(frame.transactionalId === null
        ? []
        : [{ key: 'id', label: 'transactional.id', value: frame.transactionalId, isMono: true }]),
      ...(frame.producerId < 0 ? [] : [producerRow(frame.producerId, frame.producerEpoch, text)]),
      ...(frame.partitions.length === 0
        ? []
        : [
            {
              key: 'partitions',
              label: text.t('inspector.partitions'),
              value: frame.partitions.join(', '),
              isMono: true,
            },
          ]),
    ]}
  />
  {#if meaning}
    <p>{meaning}</p>
  {/if}
</InspectorSection>
<InspectorSection title={text.t('inspector.bytes')}>
  <Segmented
    label={text.t('inspector.bytes')}
    options={[
      { value: 'request', label: text.t('inspector.requestBytes', { size: frame.requestSize }) },
      {
        value: 'response',
        label: hasResponse
          ? text.t('inspector.responseBytes', { size: frame.responseSize })
          : text.t('inspector.noResponse'),
        disabled: !hasResponse,
      },
    ]}
    value={bytes.side}
    onChange={(side) => (bytes.side = side)}
  />
  {#if bytes.view}
    <div class="ruler">
      <ByteRuler bytes={bytes.view} say={(field: ByteField) => sayField(field, text)} />
    </div>
  {/if}
</InspectorSection>

<style>
  .ruler {
    display: flex;
    flex-direction: column;
    height: 420px;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-2);
  }
</style>
