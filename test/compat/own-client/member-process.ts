/**
 * A group member that runs as a child process so that it can be killed. Takes a JSON configuration and a topic. Prints
 * `ready N` when assigned N partitions, and each value after committing it.
 */
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';

const [, , config = '{}', topic = ''] = process.argv;
const print = (line: string): void => void process.stdout.write(`${line}\n`);
const member = new KafkaConsumer({ platform: createNodePlatform(), config: JSON.parse(config) });
member.subscribe([topic], { onPartitionsAssigned: () => print(`ready ${member.assignment().length}`) });
for (;;) {
  const records = await member.poll(200);
  if (records.length === 0) continue;
  await member.commitSync();
  for (const { value } of records) print(String(value));
}
