/** The buttons with which a learner acts in a figure. They have the labels of the sandbox's. */
import type { LessonAction } from '#core/lab-api/views/lesson-views.ts';
import type { ActionSite } from '../../../drawings/system/system-focus.ts';
import type { Translate } from '../../../i18n/use-text.svelte.ts';

const LABELS = {
  kill: 'process.kill',
  pause: 'process.pause',
  resume: 'process.resume',
  restart: 'process.restart',
  startSecondInstance: 'process.startSecondInstance',
  addConsumer: 'sandbox.add.consumer',
  deliver: 'stepping.deliver',
  skipToTimeout: 'timeout.skip',
} as const;

/** Returns the label of an action's button. */
export function formatAction([kind]: LessonAction, t: Translate): string {
  return t(LABELS[kind]);
}

/** Returns the part of the figure that has an action's button. */
export function findSite([kind, processId]: LessonAction): ActionSite {
  if (processId !== undefined) return `client:${processId}`;
  return kind === 'deliver' ? 'message' : 'coordinator';
}

/** Focuses Next in the window or the presenter view that contains an element, which may be about to disappear. */
export function focusNext(from: Element | undefined): void {
  from?.closest('main')?.querySelector<HTMLElement>('[data-primary]')?.focus({ preventScroll: true });
}
