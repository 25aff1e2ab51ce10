/** SaslHandshake (17), v0 to v1: returns ILLEGAL_SASL_STATE, as Kafka does on a plaintext listener. */
import { errorCode } from '#core/protocol/errors.ts';
import { SaslHandshake } from '#core/protocol/messages/17-sasl-handshake.ts';
import type { EncodableResponse } from '#core/protocol/schema/api.ts';
import { defineHandler } from '../handler.ts';

export const saslHandshake = defineHandler(SaslHandshake, handle);

function handle(): EncodableResponse<typeof SaslHandshake> {
  return { errorCode: errorCode('ILLEGAL_SASL_STATE'), mechanisms: [] };
}
