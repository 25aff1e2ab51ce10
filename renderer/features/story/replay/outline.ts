/** The outline of a replay: its steps under the names of their recipes, and the turning points that its track labels. */

import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import { findStepRecipe } from '#core/lab-api/run-name.ts';
import type { DemoSituation } from '#core/lab-api/views/demo-views.ts';
import type { MomentName } from '#core/lab-api/views/moment-views.ts';
import type { Narration, StoryStep } from '#core/lab-api/views/story-views.ts';
import type { Translate, Translator } from '../../../i18n/use-text.svelte.ts';
import { RECIPES } from '../../sandbox/recipes/recipes.ts';
import { formatCaption } from '../format-caption.ts';

/** A step without its figure. */
export interface OutlineStep {
  readonly headline: string;
  readonly narration: Narration | null;
  readonly recipe?: RecordedRun | undefined;
}

/** A labelled step. `left` and `width` are those of its label, in pixels along the track. */
export interface TurningPoint {
  readonly index: number;
  readonly label: string;
  readonly color: string;
  readonly left: number;
  readonly width: number;
}

/** The kinds of turning point and their colours, in the order in which they get room: results, their causes, then ordinary work. */
const COLORS = {
  wrongEnd: 'status-aborted',
  rejected: 'status-rejected',
  duplicate: 'status-duplicate',
  noDuplicate: 'status-committed',
  recordLost: 'status-aborted',
  readAgain: 'status-duplicate',
  cleaned: 'status-plain',
  unfenced: 'status-aborted',
  outcome: 'status-plain',
  whatIf: 'status-plain',
  killed: 'process-dead',
  brokerDown: 'process-dead',
  fenced: 'status-rejected',
  takesOver: 'status-rejected',
  paused: 'process-paused',
  ackLost: 'status-aborted',
  messageLost: 'status-aborted',
  aborted: 'status-aborted',
  committed: 'status-committed',
  restarted: 'status-plain',
  leader: 'status-plain',
  decided: 'status-open',
  rolled: 'status-plain',
  writes: 'status-plain',
  buffered: 'status-plain',
} as const;
type Kind = keyof typeof COLORS;

const MOMENT_KINDS: { readonly [Name in MomentName]?: Kind } = {
  lateApplied: 'wrongEnd',
  fenced: 'rejected',
  groupFenced: 'rejected',
  lateRejected: 'rejected',
  rejected: 'rejected',
  duplicated: 'duplicate',
  outputDuplicated: 'duplicate',
  deduplicated: 'noDuplicate',
  recordsLost: 'recordLost',
  lostInFailover: 'recordLost',
  sequenceReused: 'recordLost',
  reprocessing: 'readAgain',
  compacted: 'cleaned',
  segmentsDeleted: 'cleaned',
  zombie: 'fenced',
  replaced: 'takesOver',
  outlived: 'killed',
  ackLost: 'ackLost',
  requestLost: 'messageLost',
  messageLost: 'messageLost',
  aborted: 'aborted',
  committed: 'committed',
  commitSurvived: 'committed',
  processed: 'committed',
  restarted: 'restarted',
  leader: 'leader',
  decided: 'decided',
  rolled: 'rolled',
  stored: 'writes',
  buffered: 'buffered',
};

const DEMO_KINDS: { readonly [Situation in DemoSituation]?: Kind } = {
  open: 'writes',
  killed: 'killed',
  paused: 'paused',
  timedOut: 'aborted',
  restarted: 'restarted',
  takenOver: 'takesOver',
  committed: 'committed',
  recovered: 'committed',
  rejected: 'rejected',
  compared: 'unfenced',
};

const POINTS_MAX = 6;
/** A long run would otherwise use all its labels for one kind. */
const EQUAL_LABELS_MAX = 2;
/** Generous advances of a label's characters, and the space around it, in pixels. */
const LABEL_WIDTHS = { latin: 7.2, hangul: 13, margin: 12 };
/** The distance of the first and the last step from the ends of the track, in pixels. */
const TRACK_INSET = 28;

/** Returns the outline of a story's steps. */
export function toOutline(
  steps: readonly StoryStep[],
  text: Translator,
  recipes?: readonly RecordedRun[],
): readonly OutlineStep[] {
  return steps.map((step) => ({
    headline: formatCaption(step.narration, text).headline,
    narration: step.narration,
    recipe: findStepRecipe(step, recipes),
  }));
}

function classify(narration: Narration | null, isLast: boolean): Kind | undefined {
  if (narration === null) return undefined;
  // A lesson, a challenge and a trial store only text, which leads up to their last step.
  if (narration.kind === 'text' && narration.isAnswer) return 'whatIf';
  if (narration.kind === 'text') return isLast ? 'outcome' : undefined;
  if (narration.kind === 'demo') return DEMO_KINDS[narration.situation];
  const { change, marker } = narration.values;
  if (narration.name === 'markersWritten') return marker === 'COMMIT' ? 'committed' : 'aborted';
  if (narration.name === 'broker')
    return change === 'crashed' || change === 'stopped' ? 'brokerDown' : undefined;
  return change === 'killed' || change === 'paused' ? change : MOMENT_KINDS[narration.name];
}

function formatLabel(kind: Kind, narration: Narration | null, t: Translate): string {
  const values = narration?.kind === 'text' ? undefined : narration?.values;
  const name = String(values?.['client'] ?? values?.['producer']);
  return t(`replay.point.${kind}`, { client: /^\w{1,3}$/.test(name) ? name : t('replay.client') });
}

function measureLabel(label: string): number {
  const { latin, hangul, margin } = LABEL_WIDTHS;
  return [...label].reduce((sum, each) => sum + (/\p{sc=Hangul}/u.test(each) ? hangul : latin), margin);
}

/** Returns the position of a step along a track, in pixels. */
export function locateStep(index: number, count: number, trackWidth: number): number {
  return TRACK_INSET + (index / Math.max(1, count - 1)) * (trackWidth - 2 * TRACK_INSET);
}

/** Returns the most important steps whose labels fit side by side. Each kind is labelled once per recipe. */
export function chooseTurningPoints(
  steps: readonly OutlineStep[],
  trackWidth: number,
  t: Translate,
): readonly TurningPoint[] {
  const kinds = steps.map(({ narration }, index) => classify(narration, index === steps.length - 1));
  const points = new Map<string, TurningPoint>();
  for (const kind of Object.keys(COLORS) as Kind[])
    for (const [index, { narration, recipe }] of steps.entries()) {
      if (kinds[index] !== kind || points.size === POINTS_MAX) continue;
      const label = formatLabel(kind, narration, t);
      if ([...points.values()].filter((other) => other.label === label).length === EQUAL_LABELS_MAX) continue;
      const width = measureLabel(label);
      const centred = locateStep(index, steps.length, trackWidth) - width / 2;
      const left = Math.max(0, Math.min(centred, trackWidth - width));
      const key = `${kind} ${identifyRun(recipe)}`;
      const overlaps = (other: TurningPoint) => left < other.left + other.width && other.left < left + width;
      if (!points.has(key) && ![...points.values()].some(overlaps))
        points.set(key, { index, label, color: `var(--${COLORS[kind]})`, left, width });
    }
  return [...points.values()];
}

/** Files of version 0.7.0 do not have a run's first position. */
function identifyRun(run: RecordedRun | undefined): string {
  return `${run?.sinceSeq} ${run?.topics}`;
}

/** A file can name a recipe that this version does not have. */
function findRecipeId(step: OutlineStep | undefined) {
  return RECIPES.find(({ id }) => id === step?.recipe?.id)?.id;
}

/** Returns the heading above each step at which the demo or another recipe begins. A run that is all of one recipe, or of none, has no headings. */
export function listHeadings(steps: readonly OutlineStep[], t: Translate): readonly (string | undefined)[] {
  const runs = steps.map(({ recipe, narration }) =>
    narration?.kind === 'demo' ? 'demo' : identifyRun(recipe),
  );
  if (new Set(runs).size < 2) return [];
  return steps.map((step, index) => {
    if (runs[index] === runs[index - 1]) return undefined;
    if (runs[index] === 'demo') return t('replay.demoSteps');
    const id = findRecipeId(step);
    return id ? step.recipe?.title || t(`recipe.${id}`) : t('replay.otherSteps');
  });
}

/** Returns the description of a step's recipe, after the recipe's name unless that is the title. Empty outside a recipe. */
export function describeRecipe(step: OutlineStep | undefined, title: string, t: Translate): string {
  const id = findRecipeId(step);
  if (id === undefined) return '';
  const [name, about] = [t(`recipe.${id}`), step?.recipe?.description || t(`recipe.${id}.about`)];
  return name === title ? about : `${name}: ${about}`;
}
