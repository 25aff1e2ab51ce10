<script lang="ts">
  /** The option, the verdict and the outcome of a compared run. */
  import { formatMessage } from '#core/base/format-message.ts';
  import { formatChoice } from '#core/lab-api/texts/lesson-pages.ts';
  import type { LessonRunView } from '#core/lab-api/views/lesson-views.ts';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import TermText from '../../../ui/terms/TermText.svelte';
  import type { LessonStore } from './lesson-store.svelte.ts';

  const { lesson, run }: { readonly lesson: LessonStore; readonly run: LessonRunView } = $props();
  const text = useText();
  const messages = $derived(lesson.view.text[text.language]);
  const verdict = $derived(messages.verdicts?.[run.verdict ?? '']);
  const isCorrect = $derived(run.verdict === 'correct');
</script>

<div>
  <h2>
    {formatChoice(messages, run.choice)}
    <span>{text.t(run === lesson.original ? 'lesson.original' : 'lesson.edited')}</span>
  </h2>
  {#if verdict !== undefined}
    <b class={['verdict', { correct: isCorrect }]}
      ><Glyph name={isCorrect ? 'holds' : 'fails'} size={14} isInherited />
      {formatMessage(verdict, run.values)}</b
    >
  {/if}
  <p role="status"><TermText text={formatMessage(messages.outcome, run.values)} /></p>
</div>

<style>
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    column-gap: 8px;
    font-size: var(--fs-read);
  }
  h2 {
    font-size: inherit;
    font-weight: var(--fw-strong);
  }
  span {
    margin-left: 6px;
    color: var(--text-2);
    font-weight: normal;
  }
  p {
    grid-column: 1 / -1;
  }
  .verdict {
    color: var(--result-fails);
    font-size: var(--fs-title);
    line-height: 1;
  }
  .correct {
    color: var(--result-holds);
  }
</style>
