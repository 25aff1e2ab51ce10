/** Divides a story into the slides of the presenter view. */
import type { Narration, StoryStep } from '#core/lab-api/views/story-views.ts';

/** Returns a slide per step. Producer and replica diagrams need the whole width, so each of their panels is a slide. */
export function listSlides(steps: readonly StoryStep[]): readonly StoryStep[] {
  return steps.flatMap((step) => {
    const { figure } = step;
    if (figure.diagram !== 'producer' && figure.diagram !== 'replicas') return step;
    return figure.panels.map((panel) => ({ ...step, figure: { ...figure, panels: [panel] } }));
  });
}

/** Returns the part of a narration that fits above the figure. The demo's first sentence is its most important. */
export function shortenNarration(narration: Narration): Narration {
  return narration.kind === 'demo' ? { ...narration, sentences: narration.sentences.slice(0, 1) } : narration;
}
