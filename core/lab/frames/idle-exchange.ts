import type { CompletedExchange } from '#core/protocol/interceptor.ts';
import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import { Heartbeat } from '#core/protocol/messages/12-heartbeat.ts';
import { ConsumerGroupHeartbeat } from '#core/protocol/messages/68-consumer-group-heartbeat.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';

/** Returns true for what an idle consumer or follower keeps sending: a successful heartbeat or a fetch that returns no records. */
export function isIdleExchange({ api, request, response }: CompletedExchange): boolean {
  if (response === null || response['errorCode']) return false;
  // Under KIP-848, heartbeats also join (epoch 0), leave (negative epoch) and deliver assignments.
  if (api === ConsumerGroupHeartbeat) return Number(request['memberEpoch']) > 0 && !response['assignment'];
  if (api !== Fetch) return api === Heartbeat;
  const { responses = [] } = response as Partial<ResponseData<typeof Fetch>>;
  return responses.every(({ partitions }) =>
    partitions.every(
      ({ errorCode, records, divergingEpoch }) =>
        !errorCode && !records?.length && (divergingEpoch?.epoch ?? -1) < 0,
    ),
  );
}
