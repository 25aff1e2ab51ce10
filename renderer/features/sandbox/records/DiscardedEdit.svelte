<script lang="ts">
  /** Tells, in the confirmation of a command that removes the lab's producers, that an edit of their records goes with them. */
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import { useSandbox } from '../sandbox-store.svelte.ts';

  const sandbox = useSandbox();
  const { t } = useText();
</script>

{#if sandbox.hasRejectedEdit('lab')}
  <div>
    <ErrorBlock isBar title={t('compose.discardsEdit')} />
  </div>
{/if}

<style>
  div {
    margin-block: 10px;
  }
</style>
