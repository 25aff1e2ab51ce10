/** Divides a story into the slides of the presenter view. */
import type { Narration, StoryStep } from '#core/lab-api/views/story-views.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';
import { formatCaption } from '../format-caption.ts';
import { formatNarration, type NarrationText } from '../format-narration.ts';

/** The earlier commit, its effect on the epoch, and the open offsets. */
const OPEN_SENTENCES_MAX = 3;

/** Returns a slide per step. Producer and replica diagrams need the whole width, so each of their panels is a slide. */
export function listSlides(steps: readonly StoryStep[]): readonly StoryStep[] {
  return steps.flatMap((step) => {
    const { figure } = step;
    if (figure.diagram !== 'producer' && figure.diagram !== 'replicas') return step;
    return figure.panels.map((panel) => ({ ...step, figure: { ...figure, panels: [panel] } }));
  });
}

/** Returns the text above the figure of the live demo. A narration's first sentence is its most important. */
export function formatDemoSlide(narration: Narration, text: Translator): NarrationText {
  if (narration.kind !== 'demo') return formatNarration(narration, text);
  // This step spans two transactions, and only the replay's caption reports both.
  if (narration.situation === 'open') return formatCaption(narration, text, OPEN_SENTENCES_MAX);
  // After its abort, the rejected producer's card has the current epoch, which would seem to contradict the rejection.
  const sentences = narration.sentences.filter((each, index) => index === 0 || each === 'endTxnAccepted');
  return formatNarration({ ...narration, sentences }, text);
}
