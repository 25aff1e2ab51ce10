<script lang="ts">
  /** A run's steps and their states. */
  import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
  import type { ScenarioRunView, StepView } from '#core/lab-api/views/scenario-views.ts';
  import Glyph from '../../drawings/glyphs/Glyph.svelte';
  import type { GlyphName } from '../../drawings/glyphs/glyph-name.ts';
  import { formatMessage } from '../../i18n/format.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';

  interface Props {
    readonly run: ScenarioRunView;
    readonly messages: ScenarioText | undefined;
    /** Hides the descriptions of later steps, which can reveal the outcome. */
    readonly isPredicting: boolean;
  }

  const { run, messages, isPredicting }: Props = $props();
  const text = useText();
  const GLYPHS: { readonly [S in StepView['state']]: GlyphName } = {
    waiting: 'notRun',
    running: 'waiting',
    done: 'holds',
    failed: 'fails',
    inconclusive: 'inconclusive',
  };
</script>

<ol>
  {#each run.steps as step, i (step.id)}
    <li class={step.state} aria-current={step.state === 'running' ? 'step' : undefined}>
      <i aria-hidden="true"></i>

      {#if isPredicting && step.state === 'waiting'}
        <b>{text.t('scenarios.hiddenStep', { step: i + 1 })}</b>
      {:else}
        <b>{formatMessage(messages?.steps[step.id] ?? step.id, run.facts, '…')}</b>
      {/if}

      <Glyph name={GLYPHS[step.state]} size={12} />
      <span class="sr-only">{text.t(`scenarios.state.${step.state}`)}</span>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: flex;
    flex-direction: column;
    padding: 12px;
  }
  li {
    position: relative;
    display: grid;
    grid-template-columns: 14px minmax(0, 1fr) 14px;
    gap: 10px;
    align-items: start;
    padding-bottom: 14px;
  }
  i {
    width: 11px;
    height: 15px;
    margin-top: 2px;
    background: var(--line-strong);
    clip-path: polygon(50% 0, 100% 36%, 100% 100%, 0 100%, 0 36%);
  }
  .done i,
  .running i {
    background: var(--brand);
  }
  .failed i {
    background: var(--result-fails);
  }
  li:not(:last-child)::before {
    position: absolute;
    top: 21px;
    bottom: 0;
    left: 2px;
    width: 7px;
    border: solid var(--line-strong);
    border-width: 0 2px;
    content: "";
  }
  .done:not(:last-child)::before {
    border-color: var(--brand);
  }
  b {
    font-weight: var(--fw-strong);
    line-height: 1.4;
  }
  .waiting b {
    color: var(--text-3);
    font-weight: var(--fw-normal, 400);
  }
</style>
