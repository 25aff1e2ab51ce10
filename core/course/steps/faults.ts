/** The fault rules of the delivery scenarios. They lose a message by disconnecting, so no run waits for request.timeout.ms. */

import type { ScriptContext } from '#core/lab/runs/scenarios/script-context.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { markHandled } from './producer-helpers.ts';

/**
 * Producer timeouts for fault scenarios, so that an unexpected failure does not take the default two minutes to
 * surface.
 */
export const SHORT_TIMEOUTS = { 'request.timeout.ms': '15000', 'delivery.timeout.ms': '20000' } as const;

/** The part of a Produce response that holds the base offsets. */
type ProduceOffsets = {
  readonly responses: readonly {
    readonly partitionResponses: readonly { readonly baseOffset: number }[];
  }[];
};

/**
 * Closes the connection after the client's next Produce request is handled, so that the batch is stored but its ACK is
 * lost.
 * @param beforeDisconnect Called with the base offset of the lost response, and awaited before the connection closes.
 */
export function loseNextAck(
  context: ScriptContext,
  clientId: string,
  beforeDisconnect?: (baseOffset: number) => Promise<void> | void,
): void {
  const kind = beforeDisconnect === undefined ? 'disconnect' : 'hold';
  const id = context.addFault({ match: { api: 'Produce', clientId }, action: { kind, phase: 'response' } });
  if (beforeDisconnect === undefined) return;
  void markHandled(
    context.waitForHeld(id).then(async ({ exchange, response }) => {
      const { responses } = response as ProduceOffsets;
      try {
        await beforeDisconnect(responses[0]?.partitionResponses[0]?.baseOffset ?? -1);
      } finally {
        context.faults.release(exchange.frame, 'dropped');
      }
    }),
  );
}

/** Closes the connection when the client's next Produce request arrives, without handling the request. */
export function loseNextRequest(context: ScriptContext, clientId: string): void {
  context.addFault({ match: { api: 'Produce', clientId }, action: { kind: 'disconnect' } });
}

/** Responds with `error` to the client's nth Produce request from now, without handling it. `number` is one-based. */
export function rejectProduce(
  context: ScriptContext,
  clientId: string,
  { number, error }: { readonly number: number; readonly error: ErrorName },
): void {
  context.addFault({
    match: { api: 'Produce', clientId },
    action: { kind: 'error', error },
    when: { kind: 'nth', n: number },
  });
}
