<script lang="ts">
  import { parseStoredOutcomes, parseStoredVariant } from '#core/lab-api/stored-run.ts';
  /** The scenario run stored in a snapshot archive, with each claim's result and checks. */
  import { formatVariant, judgeClaim } from '#core/lab-api/texts/claim-messages.ts';
  import type { SnapshotScenario } from '#core/lab-api/views/snapshot-views.ts';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import ClaimJudgement from '../../course/claims/ClaimJudgement.svelte';
  import ClaimResult from '../../course/claims/ClaimResult.svelte';

  interface Props {
    readonly scenario: SnapshotScenario;
  }

  const { scenario }: Props = $props();
  const { course } = useLabWindow();
  const text = useText();
  const courseText = $derived(course.claimText.value?.[text.language]);
  const messages = $derived(courseText?.scenarios[scenario.id]);
  const title = $derived(messages?.title ?? scenario.id);
  const stored = $derived(parseStoredVariant(scenario));
  const variant = $derived(stored && formatVariant(stored));
  const outcomes = $derived(parseStoredOutcomes(scenario));
</script>

<InspectorSection title={variant === null ? title : `${title} (${variant})`}>
  {#each outcomes as { checks, ...outcome }}
    {const run = $derived({ outcome, checks, variant, text: messages, language: text.language })}
    {const claim = $derived(courseText?.claims[outcome.claim])}
    {const statement = $derived(messages?.statement ?? claim?.statement)}
    <p class="prose">
      <span class="mono">{outcome.claim}</span> {statement && `“${statement}”`}
    </p>
    <ClaimJudgement judgement={judgeClaim(run)} status={claim?.status} />
    <ClaimResult {run} />
  {/each}
</InspectorSection>
