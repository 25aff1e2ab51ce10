<script lang="ts">
  /** The values that a run observed up to a step, for lessons without a diagram. */
  import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
  import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';

  interface Props {
    readonly run: ScenarioRunView;
    readonly messages: ScenarioText;
    readonly stepId: string;
  }

  const { run, messages, stepId }: Props = $props();
  const text = useText();
  const steps = $derived(run.steps.slice(0, run.steps.findIndex(({ id }) => id === stepId) + 1));
</script>

{#each steps.flatMap(({ checks }) => checks) as { id, observed }, i (i)}
  <dl>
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
  dt {
    font-weight: var(--fw-strong);
  }
</style>
