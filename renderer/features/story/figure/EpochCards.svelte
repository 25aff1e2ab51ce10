<script lang="ts">
  /** The epochs of up to two producers of one transactional ID, with their coordinator's between them. Its parent is a size container. */
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import type { SceneEpochs } from '#core/lab-api/views/story-views.ts';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import { GLYPH_COLOURS, type GlyphName } from '../../../drawings/glyphs/glyph-name.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import EpochSign from '../../processes/process/EpochSign.svelte';
  import {
    compareEpoch,
    describeOutcome,
    describeProcessState,
    isZombie,
  } from '../../processes/process/producer-state-labels.ts';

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

{#snippet status({ glyph, label }: { readonly glyph: GlyphName; readonly label: string })}
  <p class="status" style:color="var(--{GLYPH_COLOURS[glyph]})"><Glyph name={glyph} size={11} />{label}</p>
{/snippet}

{#snippet epoch(value: number | undefined)}
  <p class="epoch">{value === undefined ? t('process.noValue') : t('lane.epoch', { epoch: value })}</p>
{/snippet}

{#snippet producer(process: ProcessView | undefined, role = '')}
  {@const name = t('story.subject', {
    role: process?.role ?? 'producer',
    client: process ? toProcessLabel(process.id) : role,
  })}
  {@const outcome = process && describeOutcome(process, t)}
  <section
    class={['card', process ? compareEpoch(process) : 'absent', { unused: !process && !role }]}
    aria-label={name}
  >
    <b>{name}</b>
    {@render epoch(process?.clientState?.epoch)}
    {#if process && isZombie(process)}
      {@render status({ glyph: 'fenced', label: t('figure.zombie') })}
    {:else}
      {@render status(describeProcessState(process ?? { state: 'notStarted' }, t))}
    {/if}
    {#if outcome}
      {@render status(outcome)}
    {/if}
  </section>
{/snippet}

<div class={['cards', { stage: isStage }]}>
  {@render producer(first, expected[0])}
  <EpochSign process={first} />
  <section class="card" aria-label={t('figure.coordinator')}>
    <b>{t('figure.coordinator')}</b>
    {@render epoch(transaction?.producerEpoch)}
    <p class="mono">{transactionalId}</p>
    {#if transaction}
      <p class="mono">{t('lane.writer', { pid: transaction.producerId })}</p>
    {/if}
  </section>
  <EpochSign process={second} />
  {@render producer(second, expected[1])}
</div>

<style>
  .cards {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 44px minmax(0, 1fr) 44px minmax(0, 1fr);
    padding: 12px 12px 0;
  }
  .stage {
    padding: 8px 0 0;
  }
  .card {
    display: grid;
    grid-template-rows: auto auto minmax(1.4em, auto) minmax(1.4em, auto);
    place-content: center;
    justify-items: center;
    padding: 8px 4px;
    border: var(--edge) solid var(--tone, var(--line-control));
    border-radius: var(--r-2);
    color: var(--text-2);
    font-size: var(--fs-base);
    line-height: 1.4;
    overflow-wrap: anywhere;
    text-align: center;
  }
  .current {
    --tone: var(--status-committed);
  }
  .stale {
    --tone: var(--status-rejected);
    background: var(--status-rejected-tint);
  }
  .unknown,
  .absent {
    --tone: var(--text-3);
    border-style: dashed;
  }
  .unused {
    visibility: hidden;
  }
  b {
    color: var(--text-1);
    font-size: var(--fs-read);
  }
  .epoch {
    color: var(--tone, var(--text-1));
    font-size: 1.875rem;
    font-weight: var(--fw-strong);
    line-height: 1.3;
  }
  .status {
    display: flex;
    align-items: center;
    gap: 5px;
  }
  /* A 4:3 projector has height to spare. */
  @media (max-aspect-ratio: 3 / 2) {
    .stage .card {
      font-size: var(--fs-read);
    }
    .stage .epoch {
      font-size: 2.5rem;
    }
  }
  @container (max-width: 560px) {
    .cards {
      grid-template-columns: minmax(0, 1fr) 20px minmax(0, 1fr) 20px minmax(0, 1fr);
      padding-inline: 4px;
    }
    .card {
      align-content: start;
      font-size: var(--fs-dense);
    }
    .epoch {
      font-size: var(--fs-title);
    }
  }
</style>
