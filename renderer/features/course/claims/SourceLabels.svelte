<script lang="ts">
  /** Labels a result as measured, recorded or emulated, with a definition on hover. */
  import { CLAIM_MESSAGES } from '#core/lab-api/texts/claim-messages.ts';
  import type { ResultSource } from '#core/lab-api/views/scenario-views.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';

  interface Props {
    readonly sources: readonly ResultSource[];
  }

  const { sources }: Props = $props();
  const text = useText();
</script>

<span class="sources">
  {#each sources as source, i (i)}
    <span title={text.t(`scenarios.sourceHint.${source}`)}
      >{CLAIM_MESSAGES[text.language].sources[source]}</span
    >
  {/each}
</span>

<style>
  .sources {
    display: flex;
    flex-wrap: wrap;
    gap: 0 8px;
    color: var(--text-3);
    font-size: var(--fs-micro);
  }
  [title] {
    text-decoration: underline dotted;
    text-underline-offset: 2px;
    cursor: help;
  }
</style>
