<script lang="ts">
  /** Inspector panel for a selected item that no longer exists. */
  import { useText } from '../../i18n/use-text.svelte.ts';
  import EmptyState from '../../ui/EmptyState.svelte';
  import InspectorHeader from './InspectorHeader.svelte';

  interface Props {
    readonly title: string;
  }

  const { title }: Props = $props();
  const text = useText();
</script>

<InspectorHeader glyph="gap" {title} />
<EmptyState title={text.t('inspector.gone')} text={text.t('inspector.gone.body')} />
