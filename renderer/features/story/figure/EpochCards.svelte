<script lang="ts">
  /** The epochs of up to two producers of one transactional ID, with its current epoch between them. Its parent is a size container. */
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import type { SceneEpochs } from '#core/lab-api/views/story-views.ts';
  import ClientCard from '../../../drawings/system/ClientCard.svelte';
  import CoordinatorCard from '../../../drawings/system/CoordinatorCard.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Omitted from '../../../ui/Omitted.svelte';
  import EpochSign from '../../processes/process/EpochSign.svelte';
  import TransactionOutcome from '../../processes/process/TransactionOutcome.svelte';

  interface Props {
    readonly epochs: SceneEpochs;
    readonly isStage: boolean;
    /** The labels of the first and second producer, if they are to be drawn before they start. */
    readonly expected?: readonly string[];
  }

  const { epochs, isStage, expected = [] }: Props = $props();
  const { t } = useText();
  const { transaction, transactionalId } = $derived(epochs);
  const [first, second] = $derived(epochs.producers);
</script>

{#snippet producer(process: ProcessView | undefined, id: string | undefined)}
  {#if process}
    <ClientCard client={process} wrapsHeader={!isStage}><TransactionOutcome {process} /></ClientCard>
  {:else if id}
    <ClientCard
      client={{ id, role: 'producer', status: 'notStarted', heldEpoch: null }}
      wrapsHeader={!isStage}
    />
  {:else}
    <div></div>
  {/if}
{/snippet}

<div class={['cards', { stage: isStage }]}>
  {@render producer(first, expected[0])}
  <EpochSign process={first} />
  <CoordinatorCard title={t('figure.coordinator')} identity={[]} counter="">
    <b class="current"
      >{t('figure.currentEpoch')} <span>{transaction?.producerEpoch ?? t('process.noValue')}</span></b
    >
    <p class="faint" title="transactional.id">ID <span class="mono">{transactionalId}</span></p>
  </CoordinatorCard>
  <EpochSign process={second} />
  {@render producer(second, expected[1])}
</div>
{#if epochs.omittedProducers > 0}
  <div class="faint">{t('figure.producers')} <Omitted count={epochs.omittedProducers} side="earlier" /></div>
{/if}

<style>
  .cards {
    --epoch-size: 1.875rem;
    display: grid;
    flex: none;
    grid-template-columns: minmax(0, 8fr) 28px minmax(0, 7fr) 28px minmax(0, 8fr);
    min-height: 114px;
    padding: 12px 12px 0;
  }
  .stage {
    padding: 8px 0 0;
  }
  .current {
    font-size: max(1em, 0.66 * var(--epoch-size));
    line-height: 1.15;
  }
  .current span {
    font-size: var(--epoch-size);
  }
  p {
    width: 100%;
    margin-top: 6px;
  }
  @container (max-width: 560px) {
    .cards {
      --epoch-size: var(--fs-title);
      grid-template-columns: minmax(0, 1fr) 16px minmax(0, 1fr) 16px minmax(0, 1fr);
      padding-inline: 4px;
    }
  }
</style>
