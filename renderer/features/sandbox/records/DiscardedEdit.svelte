<script lang="ts">
  /** Tells, in the confirmation of a command that removes producers, that an edit of their records goes with them. */
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import { useSandbox } from '../sandbox-store.svelte.ts';

  /** By default, the command removes all of the lab's producers. */
  const { processIds }: { readonly processIds?: readonly string[] } = $props();
  const sandbox = useSandbox();
  const { t } = useText();
</script>

{#if processIds?.some((id) => sandbox.hasRejectedEditOf(id)) ?? sandbox.hasRejectedEdit('lab')}
  <div>
    <ErrorBlock isBar title={t('compose.discardsEdit')} />
  </div>
{/if}

<style>
  div {
    margin-block: 10px;
  }
</style>
