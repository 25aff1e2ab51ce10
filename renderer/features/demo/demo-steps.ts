/** The steps of the demo's progress bar. */
import type { DemoSituation, DemoStep, DemoView } from '#core/lab-api/views/demo-views.ts';
import type { MessageKey } from '../../i18n/en.ts';
import type { Translator } from '../../i18n/use-text.svelte.ts';

const STEP_LABELS: { readonly [Situation in DemoSituation]?: MessageKey } = {
  idle: 'demo.step.idle',
  open: 'demo.step.open',
  killed: 'demo.step.killed',
  exited: 'demo.step.exited',
  dead: 'demo.step.exited',
  paused: 'demo.step.paused',
  suspended: 'demo.step.paused',
  timedOut: 'demo.step.timedOut',
  restarted: 'demo.step.restarted',
  takenOver: 'demo.step.takenOver',
  committed: 'demo.step.committed',
  zombie: 'demo.step.zombie',
  rejected: 'demo.step.rejected',
  compared: 'demo.step.compared',
  recovered: 'demo.step.recovered',
};

const KILL_PATH: readonly Omit<DemoStep, 'seq'>[] = [
  { situation: 'killed', producer: 'A' },
  { situation: 'restarted', producer: 'A' },
  { situation: 'recovered', producer: 'A' },
];
const PAUSE_PATH: readonly Omit<DemoStep, 'seq'>[] = [
  { situation: 'paused', producer: 'A' },
  { situation: 'takenOver', producer: 'B' },
  { situation: 'committed', producer: 'B' },
  { situation: 'zombie', producer: 'A' },
  { situation: 'rejected', producer: 'A' },
  { situation: 'compared', producer: 'A' },
];

/** The number of steps on the longer path. The progress bar has room for them from the start, so that no step moves. */
export const STEP_COUNT_MAX = 1 + PAUSE_PATH.length;

/** Returns the labels of the progress bar: the steps taken after `ready`, followed by the steps expected next. */
export function formatSteps({ steps, actions, values }: DemoView, text: Translator): readonly string[] {
  const format = ({ situation, producer }: Omit<DemoStep, 'seq'>): string =>
    text.t(STEP_LABELS[situation] ?? 'demo.step.interrupted', { producer });
  const taken = steps.slice(1).map(format);
  const last = steps.at(-1);
  if (last?.situation === 'ready')
    return [format({ situation: 'open', producer: 'A' }), text.t('demo.step.choice')];
  if (last?.situation === 'open') return [...taken, text.t('demo.step.choice')];
  if (actions.some(({ kind }) => kind === 'compare')) return [...taken, text.t('demo.step.compared')];
  if (last?.situation === 'rejected') return taken;
  // Expect the pause path while a producer is paused or still has an old epoch, and otherwise the kill path.
  const path = last?.situation === 'paused' || values.staleProducer !== undefined ? PAUSE_PATH : KILL_PATH;
  const reached = last?.situation === 'exited' ? 'killed' : last?.situation;
  const index = path.findIndex(
    ({ situation, producer }) => situation === reached && producer === last?.producer,
  );
  if (index >= 0) return [...taken, ...path.slice(index + 1).map(format)];
  return actions.length > 0 ? [...taken, text.t('demo.step.outcome')] : taken;
}
