import type { ProcessView } from '#core/lab-api/views/lab-views.ts';

/** An action on a process card: a process command, removing a dead process, or timing out its open transaction. */
export type ProcessAction = ProcessView['can'][number] | 'dismiss' | 'skipToTimeout';
