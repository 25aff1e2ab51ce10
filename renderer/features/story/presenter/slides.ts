/** Divides a story into the slides of the presenter view. */
import type { DemoSentence, DemoSituation } from '#core/lab-api/views/demo-views.ts';
import type { Narration, StoryStep } from '#core/lab-api/views/story-views.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';
import { formatCaption } from '../format-caption.ts';
import { formatNarration, type NarrationText } from '../format-narration.ts';

/** The sentences of a demo slide, where the observation supports them. Any other slide has its narration's first sentence. */
const SLIDE_SENTENCES: { readonly [Situation in DemoSituation]?: readonly DemoSentence[] } = {
  open: ['initializing', 'earlierCommit', 'firstCommitRaisedEpoch'],
  killed: ['killAbortsNothing', 'consumerWaits'],
  paused: ['pauseKeepsState', 'consumerWaits'],
  timedOut: ['timeoutRaisedEpoch', 'staleEpoch'],
  committed: ['consumerContinued', 'commitRaisedEpoch', 'commitKeptEpoch'],
  recovered: ['commitRaisedEpoch', 'whyNoZombie'],
  // After its abort, the rejected producer's card has the current epoch, which would seem to contradict the rejection.
  rejected: ['partitionRejection', 'rejection', 'partitionEpochLags', 'endTxnAccepted'],
};
/** The shorter forms of sentences, which name no protocol version. */
const SHORT_FORMS: { readonly [Sentence in DemoSentence]?: Parameters<Translator['t']>[0] } = {
  firstCommitRaisedEpoch: 'caption.commitRaisedEpoch',
  commitRaisedEpoch: 'caption.commitRaisedEpoch',
  commitKeptEpoch: 'caption.commitKeptEpoch',
};

/** Returns a slide per step. Producer and replica diagrams need the whole width, so each of their panels is a slide. */
export function listSlides(steps: readonly StoryStep[]): readonly StoryStep[] {
  return steps.flatMap((step) => {
    const { figure } = step;
    if (figure.diagram !== 'producer' && figure.diagram !== 'replicas') return step;
    return figure.panels.map((panel) => ({ ...step, figure: { ...figure, panels: [panel] } }));
  });
}

/** Returns the text above the figure of a step. A step of the demo keeps only its main sentences, and any other is unchanged. */
export function formatDemoSlide(narration: Narration, text: Translator): NarrationText {
  if (narration.kind !== 'demo') return formatNarration(narration, text);
  const { situation, sentences, values } = narration;
  const chosen = SLIDE_SENTENCES[situation]?.filter((each) => sentences.includes(each)) ?? [];
  // The step `open` spans two transactions, and only the replay's headline reports both.
  const { headline } = (situation === 'open' ? formatCaption : formatNarration)(narration, text);
  const body = (chosen.length > 0 ? chosen : sentences.slice(0, 1)).map((each) =>
    text.t(SHORT_FORMS[each] ?? `demo.sentence.${each}`, values),
  );
  return { headline, body: body.join(' ') };
}
