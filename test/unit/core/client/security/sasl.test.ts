import { describe, expect, it } from 'vitest';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import { checkConnection } from '#core/client/check-connection.ts';
import { authenticateWithScram } from '#core/client/security/scram.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { ClientHarness, trackPromise } from '../../../../support/client/client-harness.ts';

const BOOTSTRAP = '127.0.0.1:9092';
const RECORD = { topic: 't', partition: 0, value: 'v' };
const CREDENTIALS = { username: 'user', password: 'pencil' };

function createHarness(response: object = {}): ClientHarness {
  const harness = new ClientHarness(undefined, {
    security: { sasl: { mechanism: 'PLAIN', ...CREDENTIALS } },
  });
  harness.broker.on('SaslHandshake', () => ({ errorCode: 0, mechanisms: ['PLAIN'] }));
  harness.broker.on('SaslAuthenticate', () => ({
    errorCode: 0,
    errorMessage: null,
    authBytes: Buffer.alloc(0),
    ...response,
  }));
  return harness;
}

describe('SCRAM with the example of RFC 7677', () => {
  const CLIENT_NONCE = 'rOprNGfwEbeRWgbNEkqO';
  const NONCE = `${CLIENT_NONCE}%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0`;
  const CHALLENGE = `r=${NONCE},s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096`;
  const SIGNATURE = 'v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=';

  async function run(...responses: string[]) {
    const sent: string[] = [];
    const isVerified = await authenticateWithScram(
      { mechanism: 'SCRAM-SHA-256', ...CREDENTIALS },
      CLIENT_NONCE,
      async (message) => {
        sent.push(message);
        return responses.shift() ?? '';
      },
    );
    return { isVerified, sent };
  }

  it('sends the proof and accepts the signature', async () => {
    expect(await run(CHALLENGE, SIGNATURE)).toEqual({
      isVerified: true,
      sent: [
        `n,,n=user,r=${CLIENT_NONCE}`,
        `c=biws,r=${NONCE},p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=`,
      ],
    });
  });

  it.each([SIGNATURE.replace('6', '7'), '', 'e=other-error'])(
    'rejects the signature "%s"',
    async (signature) => {
      expect((await run(CHALLENGE, signature)).isVerified).toBe(false);
    },
  );

  it.each([
    ['rOpr', 'other'],
    ['4096', '1'],
    ['4096', '2000000000'],
  ])('sends no proof if the challenge replaces %s with %s', async (from, to) => {
    expect(await run(CHALLENGE.replace(from, to))).toMatchObject({ isVerified: false, sent: { length: 1 } });
  });
});

it('renews an expiring session on the same connection before the next request', async () => {
  const harness = createHarness({ sessionLifetimeMs: 10_000 });
  const producer = harness.producer();
  await harness.send(producer, RECORD);
  await harness.advance(9000);
  const { requests } = harness.broker;
  requests.length = 0;
  await harness.send(producer, RECORD);
  await harness.send(producer, RECORD);
  expect(requests.map(({ api }) => api)).toEqual(['SaslHandshake', 'SaslAuthenticate', 'Produce', 'Produce']);
  expect(requests[1]?.body.authBytes.toString()).toBe('\0user\0pencil');
});

describe('invalid credentials', () => {
  const REJECTION = {
    errorCode: errorCode('SASL_AUTHENTICATION_FAILED'),
    errorMessage: null,
    authBytes: Buffer.alloc(0),
  };

  it.each<[string, (harness: ClientHarness) => Promise<unknown>]>([
    ['an idempotent send', (harness) => harness.producer().send(RECORD)],
    ['a plain send', (harness) => harness.producer({ acks: '1' }).send(RECORD)],
    ['initTransactions', (harness) => harness.producer({ 'transactional.id': 'id' }).initTransactions()],
    [
      'an admin call',
      ({ platform }) => new KafkaAdmin({ platform, config: { 'bootstrap.servers': BOOTSTRAP } }).listTopics(),
    ],
    [
      'a poll of assigned partitions',
      (harness) => {
        const consumer = harness.consumer();
        consumer.assign([RECORD]);
        return consumer.poll(60_000);
      },
    ],
    [
      'a poll in a group',
      (harness) => {
        const consumer = harness.consumer({ 'group.id': 'g' });
        consumer.subscribe(['t']);
        return consumer.poll(60_000);
      },
    ],
  ])('fail %s at once, without a retry', async (_, call) => {
    const harness = createHarness(REJECTION);
    const outcome = trackPromise(call(harness));
    await harness.advance();
    expect(outcome.error?.exception).toBe('SaslAuthenticationException');
    await harness.advance(120_000);
    expect(harness.broker.calls).toEqual(['SaslHandshake', 'SaslAuthenticate']);
  });

  it('fail a running producer at re-authentication', async () => {
    const harness = createHarness({ sessionLifetimeMs: 1000 });
    const producer = harness.producer();
    await harness.send(producer, RECORD);
    harness.broker.on('SaslAuthenticate', () => REJECTION);
    await harness.advance(1000);
    await expect(harness.send(producer, RECORD)).rejects.toMatchObject({ kind: 'sasl' });
  });
});

it.each([
  ['UNSUPPORTED_SASL_MECHANISM', 'offers GSSAPI'],
  ['ILLEGAL_SASL_STATE', 'not a SASL listener'],
] as const)('sends no credentials after %s', async (error, reason) => {
  const { broker, platform } = createHarness();
  broker.on('SaslHandshake', () => ({ errorCode: errorCode(error), mechanisms: ['GSSAPI'] }));
  await expect(checkConnection(platform, BOOTSTRAP)).rejects.toThrow(reason);
  expect(broker.calls).toEqual(['SaslHandshake']);
});

it('recognises a listener that requires SASL', async () => {
  const { broker, platform } = new ClientHarness();
  broker.on('Metadata', () => 'close');
  await expect(checkConnection(platform, BOOTSTRAP)).rejects.toThrow('SASL_PLAINTEXT');
});
