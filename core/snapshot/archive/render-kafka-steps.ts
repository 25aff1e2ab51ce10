/** The Apache Kafka commands in a snapshot's README. `npm run test:kafka -- snapshots` runs them as they are printed. */

import { partitionName } from '#core/base/topic-partition.ts';
import { LOG_START_CHECKPOINT } from '#core/log/directory/checkpoint-file.ts';
import { CLUSTER_FILE, parseClusterState } from '#core/log/directory/cluster-file.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { isCoordinatorTopic, type LogSnapshot } from '../source/log-snapshot.ts';

/** The broker's address. It avoids port 9092, so that the commands cannot change a broker that the recipient already runs. */
const BROKER = '127.0.0.1:29592';
const CONTROLLER = '127.0.0.1:29593';
const BOOTSTRAP = `--bootstrap-server ${BROKER}`;
const DEFAULT_INTERNAL_PARTITIONS = 50;
const DECODERS = [
  [TRANSACTION_STATE, '--transaction-log-decoder'],
  [CONSUMER_OFFSETS, '--offsets-decoder'],
] as const;

/** Renders the sections that dump the logs and start a broker on them. A valid topic name needs no quotes in a shell. */
export function renderKafkaSteps(logs: LogSnapshot): string {
  const filled = logs.partitions.filter(({ sizeBytes }) => sizeBytes > 0);
  const example = filled.find(({ isInternal }) => !isInternal);
  const dump = (folder: string, options: string) =>
    `kafka-dump-log.sh ${options} --files "$(ls logs/${folder}/*.log | paste -sd, -)"\n`;
  const dumps = DECODERS.filter(([name]) => filled.some(({ topic }) => topic === name)).map(
    ([topic, decoder]) => dump(`${topic}-*`, decoder),
  );
  if (example) dumps.unshift(dump(partitionName(example), '--deep-iteration --print-data-log'));
  if (dumps.length === 0) return '';
  return `## With Apache Kafka's tools

Add the \`bin\` directory of Apache Kafka 4.3 to your \`PATH\`.

\`\`\`sh
${dumps.join('')}\`\`\`

Empty partitions of the two internal topics are omitted.

${renderBrokerSteps(logs)}${example ? renderClientSteps(example.topic) : ''}When you have finished, stop the broker:

\`\`\`sh
kill $KAFKA_PID; wait $KAFKA_PID || true
\`\`\`

`;
}

/** Returns a command for each topic. The partition count of an internal topic determines where Kafka looks for a group or transactional ID. */
function listCreateCommands({ partitions, files }: LogSnapshot): readonly string[] {
  const file = files.find(({ path }) => path === CLUSTER_FILE);
  const state =
    file &&
    parseClusterState(file.path, Buffer.concat(Array.from(file.contents(), (chunk) => Buffer.from(chunk))));
  const counts = new Map(state?.topics.map(({ name, leaderEpochs }) => [name, leaderEpochs.length]));
  return [...Map.groupBy(partitions, ({ topic }) => topic)].map(([topic, exported]) => {
    const isInternal = isCoordinatorTopic(topic);
    const count = exported.reduce(
      (max, { partition }) => Math.max(max, partition + 1),
      counts.get(topic) ?? (isInternal ? DEFAULT_INTERNAL_PARTITIONS : 1),
    );
    return `kafka-topics.sh ${BOOTSTRAP} --create --topic ${topic} --partitions ${count}${isInternal ? ' --config cleanup.policy=compact' : ''}`;
  });
}

/** The commands write only to a directory with a new name, because a sender could add a link under any fixed name. */
function renderBrokerSteps(logs: LogSnapshot): string {
  const hasFile = (name: string) => logs.files.some(({ path }) => path === name);
  return `## With an Apache Kafka broker

Kafka serves only the topics in its cluster metadata, which this snapshot does not include. Do not point it at \`logs/\`: it would rename
the partition directories to \`…-stray\`. Start a new single-node cluster instead, and create the topics there.
They get Kafka's default settings, but no retention time.${hasFile(CLUSTER_FILE) ? ` \`logs/${CLUSTER_FILE}\` lists their original settings.` : ''}
The tools log connection warnings until the broker has started.

\`\`\`sh
KAFKA_RUN=$(mktemp -d kafka.XXXXXX)
cat > $KAFKA_RUN/kafka.properties <<EOF
process.roles=broker,controller
node.id=1
listeners=PLAINTEXT://${BROKER},CONTROLLER://${CONTROLLER}
controller.listener.names=CONTROLLER
controller.quorum.voters=1@${CONTROLLER}
log.dirs=$KAFKA_RUN/data
log.retention.ms=-1
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
EOF
kafka-storage.sh format --config $KAFKA_RUN/kafka.properties --cluster-id "$(kafka-storage.sh random-uuid)"
kafka-server-start.sh $KAFKA_RUN/kafka.properties > $KAFKA_RUN/kafka.log 2>&1 &
KAFKA_PID=$!
${listCreateCommands(logs).join('\n')}
kafka-get-offsets.sh ${BOOTSTRAP} > /dev/null
\`\`\`

Stop the broker, replace its empty partitions with those of the snapshot, and start it again. The last command prints the end offsets.

\`\`\`sh
kill $KAFKA_PID; wait $KAFKA_PID || true
for dir in logs/*/; do
  find "$KAFKA_RUN/data/\${dir#logs/}" -type f ! -name partition.metadata -delete
  find "$dir" -type f ! -name partition.metadata -exec cp {} "$KAFKA_RUN/data/\${dir#logs/}" \\;
done
${hasFile(LOG_START_CHECKPOINT) ? `cp logs/${LOG_START_CHECKPOINT} $KAFKA_RUN/data/\n` : ''}rm -f $KAFKA_RUN/data/.kafka_cleanshutdown
kafka-server-start.sh $KAFKA_RUN/kafka.properties >> $KAFKA_RUN/kafka.log 2>&1 &
KAFKA_PID=$!
kafka-get-offsets.sh ${BOOTSTRAP} --exclude-internal-topics
\`\`\`

The broker aborts open transactions when they time out, and removes group members whose sessions expire.

`;
}

function renderClientSteps(topic: string): string {
  return `Read the committed records with a new consumer group, as this command does. Leader epochs start from 0 in the new cluster, and a consumer that
resumes from an offset committed with a higher leader epoch receives nothing from that partition.
The consumer ends with a \`TimeoutException\` after 15 seconds without a record.

\`\`\`sh
kafka-console-consumer.sh ${BOOTSTRAP} --topic ${topic} --from-beginning --isolation-level read_committed --timeout-ms 15000
\`\`\`

**Warning: the new cluster reuses producer IDs.** It assigns them from 0 again, so a new producer can get an ID that is already in these logs.
Kafka can then reject its records, for example with \`InvalidProducerEpochException\`, or acknowledge them as duplicates without storing them.
Use a new topic for an idempotent or transactional producer. To write to a restored topic, disable idempotence:

\`\`\`sh
echo hello | kafka-console-producer.sh ${BOOTSTRAP} --topic ${topic} --command-property enable.idempotence=false
\`\`\`

`;
}
