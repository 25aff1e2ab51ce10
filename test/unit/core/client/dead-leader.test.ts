import { expect, it } from 'vitest';
import { ClientHarness, trackPromise } from '../../../support/client/client-harness.ts';

it('finds the new leader if the old one died while the producer was idle', async () => {
  const harness = new ClientHarness();
  const { broker } = harness;
  let leaderPort = 9093;
  const connect = broker.connect.bind(broker);
  broker.connect = (_host?: string, port?: number) =>
    port === 9092 || port === leaderPort ? connect() : Promise.reject(new Error('ECONNREFUSED'));
  broker.on('Metadata', (request, version) => {
    const response = broker.runDefaultHandler('Metadata', request, version) as { brokers: object[] };
    return { ...response, brokers: response.brokers.map((node) => ({ ...node, port: leaderPort })) };
  });
  const producer = harness.producer();
  const record = { topic: 't', partition: 0, value: 'v' };
  await harness.send(producer, record);

  leaderPort = 9094;
  broker.disconnectAll();
  await harness.advance(1000);
  const sent = trackPromise(producer.send(record));
  await harness.advance(10_000);

  expect(sent.value?.offset).toBe(1);
});
