<script lang="ts">
  import { createProducerRow, createTimeRow } from '../../../app/inspector/common-rows.ts';
  import InspectorHeader from '../../../app/inspector/InspectorHeader.svelte';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import type { StateChangeItem } from '../../../app/selection/selection-store.svelte.ts';
  import FencingNote from '../../../drawings/FencingNote.svelte';
  import StateGlyph from '../../../drawings/glyphs/StateGlyph.svelte';
  import { getStateGlyph } from '../../../drawings/glyphs/state-style.ts';
  import { hasMessage } from '../../../i18n/messages.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import { createMonoRow } from '../../../ui/key-value-row.ts';
  import TermText from '../../../ui/terms/TermText.svelte';

  /** Inspector panel for a transaction state change on the timeline. */

  interface Props {
    readonly state: StateChangeItem;
  }

  const { state }: Props = $props();
  const labWindow = useLabWindow();
  const text = useText();
  const causeLabel = $derived.by(() => {
    const key = `state.cause.${state.cause}`;
    return hasMessage(key) ? text.t(key) : state.cause;
  });
</script>

<InspectorHeader glyph={getStateGlyph(state.state)} title={state.state} isMono />
<InspectorSection>
  <StateGlyph state={state.state} />
  <FencingNote
    fencing={state.cause === 'fence' || state.cause === 'initProducerId'
      ? labWindow.transactions.findFencing(state.producerId, state.epoch)
      : null}
  />
  <p class="prose"><TermText text={causeLabel} /></p>
</InspectorSection>
<InspectorSection>
  <KeyValueList
    rows={[
      createMonoRow('transactional.id', state.transactionalId, {
        onOpen: () => void labWindow.openTransaction(state.transactionalId),
      }),
      createProducerRow(state.producerId, state.epoch, text),
      createTimeRow(state.atMs, labWindow.timestampOriginMs, text),
    ]}
  />
</InspectorSection>
