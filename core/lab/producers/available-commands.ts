import { unreachable } from '#core/base/assert.ts';
import type { ProcessState, ProcessView } from '#core/lab-api/views/lab-views.ts';

/** The state of a process. `transaction` is the transaction state that its producer last reported. */
export interface ProcessStatus {
  readonly state: ProcessState;
  readonly isTransactional: boolean;
  readonly transaction: string | undefined;
}

/** Returns the commands that are valid for a process in the given state. */
export function availableCommands(status: ProcessStatus): ProcessView['can'] {
  const secondInstance = status.isTransactional ? (['startSecondInstance'] as const) : [];
  switch (status.state) {
    case 'starting':
    case 'fenced':
      return ['pause', 'kill', ...secondInstance];
    case 'running':
      return ['pause', 'kill', 'close', ...secondInstance, ...listProducerCalls(status)];
    case 'frozen':
      return ['resume', 'kill', ...secondInstance];
    case 'dead':
      return ['restart', ...secondInstance];
    case 'notStarted':
      return secondInstance;
    default:
      return unreachable(status.state);
  }
}

/** Returns the producer API calls that are valid in the current transaction state. */
function listProducerCalls({ isTransactional, transaction }: ProcessStatus): ProcessView['can'] {
  if (!isTransactional) return ['send'];
  if (transaction === 'READY') return ['begin'];
  if (transaction === 'IN_TRANSACTION') return ['send', 'commit', 'abort'];
  return transaction === 'ABORTABLE_ERROR' ? ['abort'] : [];
}
