<script lang="ts">
  /** An editor for a pasted exception, and its possible causes as checked against the selected source. */
  import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
  import { ERRORS } from '#core/protocol/errors.ts';
  import JobProgressBar from '../../../app/connection/JobProgressBar.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailure } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import Panel from '../../../ui/Panel.svelte';
  import ScreenHeader from '../../../ui/ScreenHeader.svelte';
  import { useGlossary } from '../../glossary/glossary-store.svelte.ts';
  import { findLessons } from '../../glossary/lesson-search.ts';
  import { useDiagnosis } from './diagnosis-store.svelte.ts';
  import FindingCard from './FindingCard.svelte';

  const EXAMPLE = 'org.apache.kafka.common.errors.ProducerFencedException';
  const LESSONS_MAX = 3;
  const labWindow = useLabWindow();
  const diagnosis = useDiagnosis();
  const glossary = useGlossary();
  const text = useText();
  const { result, failure, job } = $derived(diagnosis);
  const explanation = $derived(result?.explanation);
  const spellings = $derived(explanation?.names ?? []);
  const lessons = $derived(
    findLessons(glossary.lessons, { kind: 'error', id: '', spellings }).slice(0, LESSONS_MAX),
  );

  diagnosis.watch();
</script>

<ScreenHeader title={text.t('findings.error.title')} subtitle={text.t('findings.error.subtitle')} />
<textarea
  class="mono"
  rows="5"
  spellcheck="false"
  autocomplete="off"
  aria-label={text.t('findings.error.input')}
  placeholder={text.t('findings.error.input')}
  value={diagnosis.errorText}
  oninput={(event) => diagnosis.setErrorText(event.currentTarget.value)}
></textarea>
{#if !diagnosis.isAutoRefresh}
  <JobProgressBar {job} label={text.t('findings.title')} />
{/if}
{#if diagnosis.errorText.trim() === ''}
  <EmptyState
    title={text.t('findings.error.empty')}
    text={text.t('findings.error.empty.body')}
    action={{ label: text.t('findings.error.example'), onSelect: () => diagnosis.setErrorText(EXAMPLE) }}
  />
{:else if failure}
  <ErrorBlock isBar {...formatFailure(failure, text)} />
{:else if job.wasCancelled}
  <EmptyState title={text.t('findings.cancelled')} />
{:else if explanation === null}
  <EmptyState
    title={text.t('findings.error.unknown')}
    text={text.format(diagnosisMessage('diagnosis.unknownError'))}
  />
{:else if explanation}
  {const { error, clientError, title, description, note, transactionalIds, causes, facts } =
    $derived(explanation)}
  <Panel
    title={text.format(title)}
    subtitle={error
      ? text.t('findings.error.code', { code: ERRORS[error].code, exception: ERRORS[error].exception })
      : text.format(
          diagnosisMessage(
            clientError === 'unexplained' ? 'diagnosis.client.unexplained' : 'diagnosis.client',
          ),
        )}
    isFilled
  >
    <div class="summary">
      <p>{text.format(description)}</p>
      {#if transactionalIds.length > 0}
        <p class="faint">{text.t('findings.error.scope', { ids: transactionalIds.join(', ') })}</p>
      {/if}
      {#if note}
        <p>{text.format(note)}</p>
      {/if}
      {#if lessons.length > 0}
        <p class="lessons">
          <span class="faint">{text.t('glossary.lessons')}</span>
          {#each lessons as { id, text: messages } (id)}
            <button type="button" class="link" onclick={() => labWindow.openLesson(id)}>
              {messages[text.language].title}
            </button>
          {/each}
        </p>
      {/if}
    </div>
    {#each facts as fact, i (i)}
      <FindingCard finding={{ ...fact, title: diagnosisMessage('diagnosis.facts') }} />
    {/each}
    {#each causes as cause, i (i)}
      <FindingCard finding={cause} />
    {/each}
  </Panel>
{/if}

<style>
  textarea {
    flex: none;
    padding: 10px 12px;
    border: 1px solid var(--line-control);
    border-radius: var(--r-2);
    background: var(--bg-well);
    font-size: var(--fs-base);
    resize: none;
  }
  textarea::placeholder {
    color: var(--text-3);
  }
  .lessons {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 12px;
  }
  .link {
    min-height: var(--hit-min);
  }
  .summary {
    display: grid;
    gap: 6px;
    padding: 12px;
    border-bottom: 1px solid var(--line);
    overflow-wrap: anywhere;
    user-select: text;
  }
</style>
