import { Kafka, logLevel } from 'kafkajs';

/**
 * Uses kafkajs to fill `payments-0`: committed records at 0–2, an aborted one at 4, markers at 3 and 5, and an open record at 6.
 * The group `billing` has the committed offset 1 and the pending offset 3.
 */
export async function createLaggingGroup(bootstrap: string): Promise<Kafka> {
  const kafka = new Kafka({
    clientId: 'pay-app',
    brokers: [bootstrap],
    logLevel: logLevel.NOTHING,
    retry: { initialRetryTime: 20, retries: 12 },
  });
  const topic = 'payments';
  const producer = kafka.producer({
    transactionalId: 'pay-tx',
    transactionTimeout: 900_000,
    createPartitioner: () => () => 0,
  });
  await producer.connect();
  async function write(values: readonly string[], offset: string) {
    const transaction = await producer.transaction();
    await transaction.send({ topic, messages: values.map((value) => ({ key: 'card', value })) });
    await transaction.sendOffsets({
      consumerGroupId: 'billing',
      topics: [{ topic, partitions: [{ partition: 0, offset }] }],
    });
    return transaction;
  }
  await (await write(['paid-1', 'paid-2', 'paid-3'], '1')).commit();
  await (await write(['declined'], '2')).abort();
  await write(['undecided'], '3');
  await producer.disconnect();
  return kafka;
}
