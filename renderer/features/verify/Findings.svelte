<script lang="ts">
  /** The cause of the selected violation, and the limits of the search. */
  import { LESSON_IDS } from '#core/lab-api/course-outline.ts';
  import type { SearchView } from '#core/lab-api/verify-contract.ts';
  import type { VerifyReport } from '#core/lab-api/views/verify-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import CommandBlock from '../../ui/CommandBlock.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Panel from '../../ui/Panel.svelte';
  import TermText from '../../ui/terms/TermText.svelte';
  import { useVerify } from './verify-store.svelte.ts';

  interface Props {
    readonly report: VerifyReport;
    readonly search: SearchView;
  }

  const LIMITS = ['notTried', 'notes'] as const;

  const { report, search }: Props = $props();
  const labWindow = useLabWindow();
  const verify = useVerify();
  const text = useText();
  const { t } = text;
  const { violations } = $derived(report);
  const violation = $derived(verify.violation ?? violations[0]);
  const lesson = $derived(LESSON_IDS.find((id) => id === violation?.lesson));
</script>

{#if violation}
  {const index = $derived(violations.indexOf(violation))}
  {const nextId = $derived(violations[(index + 1) % violations.length]?.trialIds[0])}
  <Panel
    title={t('verify.cause')}
    subtitle={violation.reproduced.of > 0 ? t('verify.reproduced', violation.reproduced) : undefined}
    isPadded
  >
    {#snippet tools()}
      {#if violations.length > 1 && nextId !== undefined}
        <Button size="small" onclick={() => verify.selectTrial(nextId)}>
          {t('verify.nextViolation', { number: index + 1, count: violations.length })}
        </Button>
      {/if}
    {/snippet}
    <div class="prose">
      <p><TermText text={violation.cause ? text.format(violation.cause) : t('verify.noCause')} /></p>
      {#if violation.fix}
        <p><b>{t('verify.fix')}</b> {text.format(violation.fix)}</p>
      {/if}
      {#if lesson}
        <p><Button size="small" onclick={() => labWindow.openLesson(lesson)}>{t('verify.lesson')}</Button></p>
      {/if}
      {#if typeof search.target === 'object'}
        <p>{t('verify.replay')}</p>
        <CommandBlock
          command="fencepost verify --replay {violation.snapshot} {search.replayArguments}"
          changeable={violation.snapshot}
        />
      {/if}
    </div>
  </Panel>
{/if}
{#each verify.isRunning ? [] : LIMITS as list (list)}
  {#if report[list].length > 0}
    <details>
      <summary>{t(`verify.${list}`)}</summary>
      <ul class="prose">
        {#each report[list] as message, i (i)}
          <li>{text.format(message)}</li>
        {/each}
      </ul>
    </details>
  {/if}
{/each}

<style>
  .prose {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
    overflow-wrap: anywhere;
    user-select: text;
  }
  details {
    padding: 0 var(--pad-panel);
  }
  summary {
    min-height: 24px;
    font-weight: var(--fw-strong);
    cursor: pointer;
  }
  ul {
    padding-left: 18px;
    color: var(--text-2);
    list-style: disc;
  }
</style>
