/**
 * PushTelemetry (72), v0: validates the request and discards the metrics. Not advertised in ApiVersions.
 *
 * Not implemented: THROTTLING_QUOTA_EXCEEDED for clients that push too often.
 */
import type { ErrorName } from '#core/protocol/errors.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { PushTelemetry } from '#core/protocol/messages/72-push-telemetry.ts';
import type { RequestData } from '#core/protocol/schema/api.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import { computeSubscriptionId, TELEMETRY_BYTES_MAX } from '../client-telemetry.ts';
import { defineHandler } from '../handler.ts';

type PushTelemetryRequest = RequestData<typeof PushTelemetry>;

const CODEC_MAX = 4;

export const pushTelemetry = defineHandler(
  PushTelemetry,
  (request) => ({ errorCode: errorCode(validateRequest(request)) }),
  {
    isAdvertised: false,
  },
);

function validateRequest({
  clientInstanceId,
  subscriptionId,
  compressionType,
  metrics,
}: PushTelemetryRequest): ErrorName {
  if (clientInstanceId === ZERO_UUID) return 'INVALID_REQUEST';
  if (subscriptionId !== computeSubscriptionId(clientInstanceId)) return 'UNKNOWN_SUBSCRIPTION_ID';
  if (compressionType < 0 || compressionType > CODEC_MAX) return 'UNSUPPORTED_COMPRESSION_TYPE';
  return metrics.length > TELEMETRY_BYTES_MAX ? 'TELEMETRY_TOO_LARGE' : 'NONE';
}
