/** SaslAuthenticate (36), v0 to v2: returns ILLEGAL_SASL_STATE, as Kafka does on a plaintext listener. */
import { errorCode } from '#core/protocol/errors.ts';
import { SaslAuthenticate } from '#core/protocol/messages/36-sasl-authenticate.ts';
import type { EncodableResponse } from '#core/protocol/schema/api.ts';
import { defineHandler } from '../handler.ts';

export const saslAuthenticate = defineHandler(SaslAuthenticate, handle);

function handle(): EncodableResponse<typeof SaslAuthenticate> {
  return {
    errorCode: errorCode('ILLEGAL_SASL_STATE'),
    errorMessage: 'SaslAuthenticate request received after successful authentication',
    authBytes: Buffer.alloc(0),
  };
}
