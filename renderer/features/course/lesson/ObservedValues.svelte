<script lang="ts">
  /** The labels and observed values of some checks. */
  import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
  import type { ScenarioCheckView } from '#core/lab-api/views/scenario-views.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';

  interface Props {
    readonly checks: readonly ScenarioCheckView[];
    readonly messages: ScenarioText;
    /** Whether each value is below its label, so that several fit in one row. */
    readonly isCompact?: boolean;
  }

  const { checks, messages, isCompact = false }: Props = $props();
  const text = useText();
</script>

{#each checks as { id, observed }, i (i)}
  <dl class:compact={isCompact}>
    <dt>{messages.checks[id]}</dt>
    <dd class="mono">{observed}</dd>
  </dl>
{:else}
  <p>{text.t('scenarios.noChecks')}</p>
{/each}

<style>
  dl {
    display: grid;
    grid-column: 1 / -1;
    grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    gap: 24px;
    align-items: center;
    padding: 8px 12px;
    border-radius: var(--r-2);
    background: var(--bg-3);
    font-size: var(--fs-read);
    overflow-wrap: anywhere;
  }
  .compact {
    flex: auto;
    grid-template-columns: none;
    gap: 0;
    padding: 4px 12px;
    font-size: var(--fs-dense);
  }
  dt {
    font-weight: var(--fw-strong);
  }
</style>
