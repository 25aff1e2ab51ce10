/**
 * GetTelemetrySubscriptions (71), v0: returns an empty subscription. Not advertised in ApiVersions, as on a Kafka
 * broker that collects no client metrics.
 */
import { GetTelemetrySubscriptions } from '#core/protocol/messages/71-get-telemetry-subscriptions.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { randomUuid, ZERO_UUID } from '#core/protocol/uuid.ts';
import {
  computeSubscriptionId,
  PUSH_INTERVAL_MS,
  TELEMETRY_BYTES_MAX,
  TELEMETRY_CODECS,
} from '../client-telemetry.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';

export const getTelemetrySubscriptions = defineHandler(GetTelemetrySubscriptions, handle, {
  isAdvertised: false,
});

function handle(
  request: RequestData<typeof GetTelemetrySubscriptions>,
  { services }: RequestContext,
): EncodableResponse<typeof GetTelemetrySubscriptions> {
  const isNew = request.clientInstanceId === ZERO_UUID;
  const clientInstanceId = isNew ? randomUuid(services.random) : request.clientInstanceId;
  return {
    errorCode: 0,
    clientInstanceId,
    subscriptionId: computeSubscriptionId(clientInstanceId),
    acceptedCompressionTypes: [...TELEMETRY_CODECS],
    pushIntervalMs: PUSH_INTERVAL_MS,
    telemetryMaxBytes: TELEMETRY_BYTES_MAX,
    deltaTemporality: true,
    requestedMetrics: [],
  };
}
