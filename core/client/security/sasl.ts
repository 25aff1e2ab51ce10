import { randomUUID } from 'node:crypto';
import { errorName } from '#core/protocol/errors.ts';
import { SaslHandshake } from '#core/protocol/messages/17-sasl-handshake.ts';
import { SaslAuthenticate } from '#core/protocol/messages/36-sasl-authenticate.ts';
import type { EncodableRequest, ResponseData } from '#core/protocol/schema/api.ts';
import { ConnectionError } from '../connection-error.ts';
import { connectionMessage } from '../connection-messages.ts';
import type { SaslSettings } from './connection-settings.ts';
import { authenticateWithScram } from './scram.ts';

/**
 * Authenticates or re-authenticates a connection.
 * @param address The broker's address, for error messages.
 * @returns The session lifetime in ms, or Infinity if the session does not expire.
 * @throws {ConnectionError} If either side fails authentication.
 * @see Kafka's `SaslClientAuthenticator`, KIP-368
 */
export async function authenticate(
  settings: SaslSettings,
  address: string,
  send: <A>(api: A, body: EncodableRequest<A>) => Promise<ResponseData<A>>,
): Promise<number> {
  const { mechanism, username, password } = settings;
  const handshake = await send(SaslHandshake, { mechanism });
  if (errorName(handshake.errorCode) === 'UNSUPPORTED_SASL_MECHANISM') {
    const params = { address, mechanism, enabled: handshake.mechanisms.join(', ') };
    throw new ConnectionError('sasl', connectionMessage('connection.mechanismNotEnabled', params));
  }
  if (handshake.errorCode !== 0)
    throw new ConnectionError('sasl', connectionMessage('connection.saslNotEnabled', { address }));

  let lifetimeMs = 0;
  const exchange = async (message: string): Promise<string> => {
    const response = await send(SaslAuthenticate, { authBytes: Buffer.from(message) });
    // The broker's error message is omitted because it could quote the credentials.
    if (response.errorCode !== 0)
      throw new ConnectionError(
        'sasl',
        connectionMessage('connection.invalidCredentials', { address, mechanism }),
      );
    lifetimeMs = response.sessionLifetimeMs;
    return response.authBytes.toString();
  };
  if (mechanism === 'PLAIN') await exchange(`\0${username}\0${password}`);
  else if (!(await authenticateWithScram(settings, randomUUID(), exchange)))
    throw new ConnectionError('sasl', connectionMessage('connection.invalidScramServer', { address }));
  return lifetimeMs > 0 ? lifetimeMs : Number.POSITIVE_INFINITY;
}
