<script lang="ts">
  /** The scenario run stored in a snapshot archive, with each claim's result and checks. */
  import { parseStoredOutcomes, parseStoredVariant } from '#core/lab-api/stored-run.ts';
  import type { SnapshotScenario } from '#core/lab-api/views/snapshot-views.ts';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import ClaimResult from '../../course/claims/ClaimResult.svelte';
  import { formatVariant } from '../../course/claims/claim-results.ts';

  interface Props {
    readonly scenario: SnapshotScenario;
  }

  const { scenario }: Props = $props();
  const { course } = useLabWindow();
  const text = useText();
  const courseText = $derived(course.claimText.value?.[text.language]);
  const messages = $derived(courseText?.scenarios[scenario.id]);
  const title = $derived(messages?.title ?? scenario.id);
  const variant = $derived(parseStoredVariant(scenario));
  const outcomes = $derived(parseStoredOutcomes(scenario));
</script>

<InspectorSection title={variant === null ? title : `${title} (${formatVariant(variant)})`}>
  {#each outcomes as { checks, ...outcome }}
    <p class="prose">
      <span class="mono">{outcome.claim}</span> {courseText?.claims[outcome.claim]?.statement ?? ''}
    </p>
    <ClaimResult {outcome} {checks} {messages} />
  {/each}
</InspectorSection>
