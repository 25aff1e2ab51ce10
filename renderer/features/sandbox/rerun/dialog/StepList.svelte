<script lang="ts">
  /** The steps of an experiment with their outcomes. The list is one tab stop, in which the arrow keys move. */
  import { describeOutcome } from '#core/lab-api/texts/experiment/describe-outcomes.ts';
  import { describeStep } from '#core/lab-api/texts/experiment/describe-steps.ts';
  import { useText } from '../../../../i18n/use-text.svelte.ts';
  import Chip from '../../../../ui/Chip.svelte';
  import { attachRovingTabindex } from '../../../../ui/roving-buttons.ts';
  import type { RerunForm } from './rerun-form.svelte.ts';

  const { form }: { readonly form: RerunForm } = $props();
  const text = useText();
  const { t } = text;
  const id = $props.id();
  const firstStop = $derived(form.firstStop);
  const firstLeftOut = $derived(Math.min(...form.leftOut.keys()));
</script>

<div class="steps" {@attach (list) => attachRovingTabindex(list, {}, 'input')}>
  <table>
    <thead>
      <tr>
        <th>{t('rerunDialog.steps')}</th>
        <th>{t('rerunDialog.outcome')}</th>
      </tr>
    </thead>
    <tbody>
      {#each form.experiment.steps as step, index}
        {const number = $derived(index + 1)}
        {const cause = $derived(form.leftOut.get(number))}
        {const isImplied = $derived(cause !== undefined && cause !== number)}
        <tr class={{ out: cause !== undefined, stop: number === firstStop }}>
          <td>
            <label>
              <!-- A disabled box could not take the focus from the arrow keys. -->
              <input
                type="checkbox"
                checked={cause === undefined}
                aria-disabled={isImplied}
                aria-describedby="{id}-{number}"
                onclick={(event) => isImplied && event.preventDefault()}
                onchange={() => form.unticked.delete(number) || form.unticked.add(number)}
              >
              <span class="number mono">{number}</span>
              <span class="space action"
                >{describeStep(step, text.language, cause === undefined && number > firstLeftOut)}</span
              >
              {#if number === firstStop}
                <span class="mark">{t('rerunDialog.stopsHere')}</span>
              {/if}
              {#if step.origin === 'earlier'}
                <span title={t('rerunDialog.setup.hint')}><Chip label={t('rerunDialog.setup')} /></span>
              {/if}
            </label>
          </td>
          <td id="{id}-{number}" class="outcome">
            {isImplied && cause !== undefined
              ? t('rerunDialog.leftOut', { number: cause })
              : describeOutcome(step.outcome, text.language)}
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .steps {
    overflow-y: auto;
    scroll-padding-block: 36px 8px;
  }
  table {
    width: 100%;
    border-spacing: 0;
    table-layout: fixed;
    overflow-wrap: anywhere;
  }
  th,
  td {
    padding: 4px 6px;
    border-bottom: 1px solid var(--line);
    text-align: left;
  }
  td {
    vertical-align: baseline;
  }
  thead {
    position: sticky;
    top: 0;
    z-index: 1;
    background: var(--bg-2);
  }
  th {
    font-size: var(--fs-dense);
    font-weight: inherit;
  }
  th:first-child {
    width: 58%;
  }
  label {
    display: flex;
    align-items: baseline;
    gap: 8px;
  }
  input {
    flex: none;
    translate: 0 2px;
  }
  input[aria-disabled="true"] {
    opacity: 0.4;
  }
  th,
  .number,
  .outcome,
  .out {
    color: var(--text-2);
  }
  .number {
    flex: 0 0 3ch;
    text-align: right;
  }
  .out .action {
    text-decoration: line-through;
  }
  .stop {
    box-shadow: inset 0 2px var(--accent);
  }
  .mark {
    color: var(--accent);
    font-size: var(--fs-dense);
    white-space: nowrap;
  }
</style>
