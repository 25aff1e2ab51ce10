import { PRESENT, type Seq } from '#core/history/timeline.ts';
import { getHeadlines } from '../views/moments/list-moments.ts';
import type { SandboxLab } from './sandbox-lab.ts';

/** Returns true if the sandbox had topics when the lab started, and neither the user nor a client had acted in it by a position. */
export function isRestored({ history, stateReporter }: SandboxLab, at: Seq = PRESENT): boolean {
  const { firstActionSeq } = getHeadlines(history);
  if (history.first > 0 || (firstActionSeq !== undefined && firstActionSeq <= at)) return false;
  return history.cluster
    .listTopics(stateReporter.firstSeq)
    .some(({ isInternal, workspace }) => !isInternal && workspace === 'sandbox');
}
