/** Checks of the admin client's topic and transaction calls. */

import type { Checks } from './compat-harness.ts';
import { assertEqual, catchExceptionName } from './compat-harness.ts';

export const ADMIN_CHECKS: Checks = {
  async 'topics: created, described, listed, deleted'(harness) {
    const admin = harness.admin();
    const topic = harness.uniqueName('t');
    await admin.createTopics([{ name: topic, partitions: 2, configs: { 'retention.ms': '1000000' } }]);
    assertEqual(
      await catchExceptionName(admin.createTopics([{ name: topic, partitions: 2 }])),
      'TopicExistsException',
      'twice',
    );
    assertEqual(
      await catchExceptionName(admin.createTopics([{ name: 'no good', partitions: 1 }])),
      'InvalidTopicException',
      'bad name',
    );
    await harness.waitUntil(async () => (await admin.listTopics()).includes(topic));
    const [described] = await admin.describeTopics([topic]);
    assertEqual([described?.partitions.length, described?.topicId.length], [2, 22], 'description');
    await admin.deleteTopics([topic]);
    await harness.waitUntil(async () => !(await admin.listTopics()).includes(topic));
    return undefined;
  },

  async 'transactions: listed and described, producers described'(harness) {
    const topic = await harness.newTopic();
    const { p } = await harness.transactional();
    p.beginTransaction();
    await p.send({ topic, value: 'x' });
    const { producerId, epoch } = p.producerIdAndEpoch;
    const admin = harness.admin();
    const [listed] = await admin.listTransactions({ producerIds: [producerId] });
    assertEqual(listed?.state, 'Ongoing', 'state');
    const [described] = await admin.describeTransactions([listed?.transactionalId ?? '']);
    assertEqual(
      [described?.producerId, described?.producerEpoch, described?.partitions],
      [producerId, epoch, [{ topic, partition: 0 }]],
      'description',
    );
    const [states] = await admin.describeProducers([{ topic, partition: 0 }]);
    assertEqual(
      states?.map((state) => [state.producerId, state.currentTransactionStartOffset]),
      [[producerId, 0]],
      'producers',
    );
    assertEqual(
      await catchExceptionName(admin.describeTransactions([harness.uniqueName('none')])),
      'TransactionalIdNotFoundException',
      'unknown',
    );
    await p.abortTransaction();
    return undefined;
  },
};
