import type { Platform } from '#core/base/platform.ts';
import { ClientConnection } from '#core/protocol/client-connection.ts';
import type { ApiDefinition, EncodableRequest, ResponseData } from '#core/protocol/schema/api.ts';

const TIMEOUT_MS = 10_000;
const CORRELATION_ID = 1;

/** A request with an explicit API version, addressed to a broker on localhost. */
export interface RawRequest<A extends ApiDefinition> {
  readonly api: A;
  readonly version: number;
  readonly body: EncodableRequest<A>;
  readonly port: number;
  readonly clientId: string;
}

/**
 * Sends one request on a new connection and returns the response. Allows requests that a current client would not send.
 * @throws {KafkaError} NETWORK_EXCEPTION if the broker closes the connection, as it does for an unsupported version.
 */
export async function sendRawRequest<A extends ApiDefinition>(
  { clock, network }: Pick<Platform, 'clock' | 'network'>,
  { api, version, body, port, clientId }: RawRequest<A>,
): Promise<ResponseData<A>> {
  const host = '127.0.0.1';
  const context = {
    clock,
    clientId,
    observer: {},
    nextCorrelationId: () => CORRELATION_ID,
    topicName: () => undefined,
  };
  const socket = await network.connect(host, port);
  const connection = new ClientConnection(context, socket, { id: -1, host, port }, () => undefined);
  try {
    const request = { api, version, body, timeoutMs: TIMEOUT_MS, expectsResponse: true };
    return (await connection.send(request)) as ResponseData<A>;
  } finally {
    connection.close('NETWORK_EXCEPTION');
  }
}
