/** Injects lost requests, lost ACKs and error responses through the broker's interceptor. */

import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { type Exchange, PASS } from '#core/protocol/interceptor.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import type { RequestData } from '#core/protocol/schema/api.ts';
import type { ScenarioContext } from '../runner/scenario-context.ts';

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
  context: ScenarioContext,
  clientId: string,
  beforeDisconnect: (baseOffset: number) => Promise<void> | void = () => undefined,
): void {
  const cancel = context.onResponse(Produce, clientId, async (_, response) => {
    cancel();
    const { responses } = response as ProduceOffsets;
    await beforeDisconnect(responses[0]?.partitionResponses[0]?.baseOffset ?? -1);
    return { kind: 'close' };
  });
}

/** Closes the connection when the client's next Produce request arrives, without handling the request. */
export function loseNextRequest(context: ScenarioContext, clientId: string): void {
  const cancel = context.onRequest(Produce, clientId, () => {
    cancel();
    return { kind: 'close' };
  });
}

/** Responds with `error` to the client's nth Produce request from now, without handling it. `number` is one-based. */
export function rejectProduce(
  context: ScenarioContext,
  clientId: string,
  { number, error }: { readonly number: number; readonly error: ErrorName },
): void {
  let count = 0;
  const cancel = context.onRequest(Produce, clientId, (exchange) => {
    if (++count < number) return PASS;
    cancel();
    return { kind: 'respond', response: createErrorResponse(exchange, error) };
  });
}

function createErrorResponse({ request }: Exchange, error: ErrorName): { readonly [field: string]: unknown } {
  const { topicData } = request as RequestData<typeof Produce>;
  return {
    responses: topicData.map(({ name, topicId, partitionData }) => ({
      name,
      topicId,
      partitionResponses: partitionData.map(({ index }) => ({
        index,
        errorCode: errorCode(error),
        baseOffset: -1,
      })),
    })),
  };
}
