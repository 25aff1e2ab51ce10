<script lang="ts">
  /** Lists all terms, or the definitions that match a filter, with the lessons that teach them. */
  import Search from '@lucide/svelte/icons/search';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import TextField from '../../ui/controls/TextField.svelte';
  import Dialog from '../../ui/overlays/Dialog.svelte';
  import { useDiagnosis } from '../doctor/state/diagnosis-store.svelte.ts';
  import { findErrorId, searchDefinitions } from './definitions.ts';
  import { useGlossary } from './glossary-store.svelte.ts';
  import { findLessons } from './lesson-search.ts';

  const LESSONS_MAX = 3;

  const labWindow = useLabWindow();
  const glossary = useGlossary();
  const diagnosis = useDiagnosis();
  const text = useText();
  const { t } = text;
  const query = $derived(glossary.query.trim());
  const shown = $derived(
    query
      ? searchDefinitions(glossary.definitions, query)
      : glossary.definitions.filter(({ kind }) => kind === 'term'),
  );

  function diagnose(error: string): void {
    diagnosis.errorText = error;
    diagnosis.tab = 'error';
    diagnosis.clear();
    labWindow.goTo('doctor');
  }
</script>

{#snippet link(label: string, open: () => void)}
  <button
    type="button"
    class="link"
    onclick={() => {
      glossary.isOpen = false;
      open();
    }}
  >
    {label}
  </button>
{/snippet}

<Dialog bind:isOpen={glossary.isOpen} title={t('glossary.title')} width={720} initialFocus="input">
  <TextField
    label={t('glossary.filter')}
    placeholder={t('glossary.filter')}
    isLabelHidden
    icon={Search}
    bind:value={glossary.query}
  />
  {#key query}
    <div class="list">
      {#each shown as definition (`${definition.kind} ${definition.id}`)}
        {const lessons = $derived(findLessons(glossary.lessons, definition).slice(0, LESSONS_MAX))}
        {const errorText = $derived(
          [query, definition.id].find((each) => findErrorId(each) === definition.id),
        )}
        <article aria-label={definition.name}>
          <header>
            <h3>{definition.name}</h3>
            <span class="faint">{definition.facts}</span>
          </header>
          <p class="meaning">{definition.meaning}</p>
          <p class="links">
            {#if lessons.length > 0}
              <span class="faint">{t('glossary.lessons')}</span>
            {/if}
            {#each lessons as lesson (lesson.id)}
              {@render link(lesson.text[text.language].title, () => labWindow.openLesson(lesson.id))}
            {/each}
            {#if errorText}
              {@render link(t('glossary.diagnose'), () => diagnose(errorText))}
            {/if}
          </p>
        </article>
      {:else}
        <p class="faint">{t('palette.none')}</p>
      {/each}
    </div>
  {/key}
</Dialog>

<style>
  /* A fixed height keeps the filter in place while the results change. */
  .list {
    display: grid;
    align-content: start;
    gap: 14px;
    height: 60vh;
    margin-top: 12px;
    padding: 0 8px 2px 2px;
    overflow: auto;
    overflow-wrap: anywhere;
    user-select: text;
  }
  header,
  .links {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 12px;
  }
  h3 {
    font-size: var(--fs-read);
    font-weight: var(--fw-strong);
  }
  .meaning {
    color: var(--text-2);
    font-size: var(--fs-read);
  }
  .link {
    min-height: 24px;
  }
</style>
