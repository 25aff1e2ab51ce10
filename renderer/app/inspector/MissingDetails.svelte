<script lang="ts">
  /** Inspector panel for a selected item that no longer exists. */
  import type { Known } from '#core/base/known.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import EmptyState from '../../ui/EmptyState.svelte';
  import KnownContent from '../../ui/KnownContent.svelte';
  import InspectorHeader from './InspectorHeader.svelte';

  interface Props {
    readonly title: string;
    /** The state of the list that lacks the item. */
    readonly known?: Known<unknown> | null;
  }

  const { title, known }: Props = $props();
  const text = useText();
</script>

<InspectorHeader glyph="gap" {title} />
<KnownContent {known}>
  <EmptyState title={text.t('inspector.gone')} text={text.t('inspector.gone.body')} />
</KnownContent>
