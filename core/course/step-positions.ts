/** Ends lesson steps at points where a client cannot be stopped, such as between a lost ACK and the retry. */

import type { AnyEvent } from '#core/events/event-bus.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';

/** Ends a step's diagram at the latest matching event. Does nothing if there is none, as can happen with edited settings. */
export function endStepAtEvent(
  context: ScenarioContext,
  step: string,
  matches: (event: AnyEvent) => boolean,
  panel?: string,
): void {
  const event = context.lab.journal.since(0).findLast(matches);
  if (event !== undefined) context.setStepPosition(step, event.seq, panel);
}

/** Ends a step's diagram once the broker has responded to a request, or the request or its response was lost. */
export function endStepAtRequest(
  context: ScenarioContext,
  step: string,
  request: { readonly frame: number } | undefined,
  panel?: string,
): void {
  endStepAtEvent(
    context,
    step,
    ({ type, data }) => type === 'frame.exchanged' && data.frame === request?.frame,
    panel,
  );
}
