/** The last step of a run that repeated an experiment. It holds its results as data, so later work does not change it. */
import type { History } from '#core/history/history.ts';
import type { Seq } from '#core/history/timeline.ts';
import { STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
import type { Story, StoryStep } from '#core/lab-api/views/story-views.ts';
import type { ResultSlide } from './result-slide.ts';

/** Returns the step that shows a slide at a position of a history. */
export function toResultStep(
  { text, topic, quotedTopics, panels, footnote }: ResultSlide,
  history: History,
  seq: Seq,
): StoryStep {
  const quoted = [...new Set(quotedTopics)].map((each) => listLifetimes(history, each, seq));
  // The user cannot untick a topic that only a simulated run had, so no export may quote it.
  const quotesDeletedRecords = quoted.some((lifetimes) =>
    lifetimes.every((each) => history.partitions.findCreation(each.topic, each.seq) === undefined),
  );
  return {
    seq,
    narration: { kind: 'text', ...text },
    figure: {
      diagram: 'delivery',
      panels: topic === undefined ? [] : [{ clientIds: [], topics: [topic] }],
      results: { panels, footnote, quotedTopics: quoted.flat(), quotesDeletedRecords },
    },
  };
}

/**
 * Ends a story with a result step. It follows any later work too, and then takes the position of that work.
 * @param firstSeq The earliest position that the story's source can read.
 */
export function appendResultStep(story: Story, step: StoryStep | undefined, firstSeq: Seq): Story {
  if (step === undefined) return story;
  const steps = story.steps.slice(1 - STORY_LIMITS.steps);
  return {
    ...story,
    steps: [...steps, { ...step, seq: Math.max(step.seq, steps.at(-1)?.seq ?? 0, firstSeq) }],
    isPartial: story.isPartial || steps.length < story.steps.length,
  };
}

/** Returns a position for each topic that had a name until `at`. */
function listLifetimes(history: History, topic: string, at: Seq) {
  const deletions = history
    .listEntries(at)
    .filter((entry) => entry.kind === 'topicDeleted' && entry.topic === topic);
  return [...deletions.map(({ seq }) => seq - 1), at].map((seq) => ({ topic, seq }));
}
