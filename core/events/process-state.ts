/** The lifecycle states of a lab process, and their form in a log snapshot. */
import * as v from 'valibot';
import type { Field } from './event-fields.ts';

const STATES = ['notStarted', 'starting', 'running', 'paused', 'fenced', 'dead'] as const;

/** The lifecycle state of a lab process. `fenced` covers every fatal producer error. */
export type ProcessState = (typeof STATES)[number];

/** The name under which the `.fence` format stores `paused`. */
const STORED_PAUSED = 'frozen';

/** The event field that holds a `ProcessState`. */
export const PROCESS_STATE: Field<ProcessState> = {
  ...v.pipe(
    v.picklist([...STATES, STORED_PAUSED]),
    v.transform((state) => (state === STORED_PAUSED ? 'paused' : state)),
  ),
  toExported: (state) => (state === 'paused' ? (STORED_PAUSED as ProcessState) : state),
};
