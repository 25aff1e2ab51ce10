/** SaslHandshake (API key 17): negotiates a SASL mechanism. */
import { defineApi } from '../schema/api.ts';
import { array, int16, string, struct } from '../schema/field.ts';

export const SaslHandshake = defineApi({
  key: 17,
  name: 'SaslHandshake',
  versions: [0, 1],
  request: struct({
    mechanism: string(),
  }),
  response: struct({
    errorCode: int16(),
    mechanisms: array(string()),
  }),
});
