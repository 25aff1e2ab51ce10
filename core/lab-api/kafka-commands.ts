/** Command lines for Apache Kafka's tools. */

/** Quotes an argument for a POSIX shell. IDs and paths come from untrusted logs. */
function quote(argument: string): string {
  return /^[\w.,:/@=+-]+$/.test(argument) ? argument : `'${argument.replaceAll("'", "'\\''")}'`;
}

function formatCommandPrefix(bootstrap: string, tool = 'transactions'): string {
  return `kafka-${tool}.sh --bootstrap-server ${quote(bootstrap)} \\\n  `;
}

/** Returns the command that describes a transactional ID. */
export function formatDescribeCommand(bootstrap: string, transactionalId: string): string {
  return `${formatCommandPrefix(bootstrap)}describe --transactional-id ${quote(transactionalId)}`;
}

/** Returns the command that aborts a hanging transaction in one partition. */
export function formatAbortCommand(options: {
  readonly bootstrap: string;
  readonly topic: string;
  readonly partition: number;
  readonly startOffset: number;
}): string {
  const { bootstrap, topic, partition, startOffset } = options;
  return `${formatCommandPrefix(bootstrap)}abort --topic ${quote(topic)} --partition ${partition} --start-offset ${startOffset}`;
}

/** Returns the command that lists a partition's active producers. */
export function formatDescribeProducersCommand(bootstrap: string, topic: string, partition: number): string {
  return `${formatCommandPrefix(bootstrap)}describe-producers --topic ${quote(topic)} --partition ${partition}`;
}

/** Returns the command that lists a partition's hanging transactions, whatever their age. */
export function formatFindHangingCommand(bootstrap: string, topic: string, partition: number): string {
  return `${formatCommandPrefix(bootstrap)}find-hanging --topic ${quote(topic)} --partition ${partition} --max-transaction-timeout 0`;
}

/** Returns the command that prints a group's committed offsets and lag. */
export function formatDescribeGroupCommand(bootstrap: string, groupId: string): string {
  return `${formatCommandPrefix(bootstrap, 'consumer-groups')}--describe --group ${quote(groupId)}`;
}

/** Returns the command that prints the end offsets of a topic's partitions. */
export function formatGetOffsetsCommand(bootstrap: string, topic: string): string {
  return `${formatCommandPrefix(bootstrap, 'get-offsets')}--topic ${quote(topic)}`;
}

/** Returns the command that prints a segment's batches, or the entries of an index or producer snapshot. */
export function formatDumpCommand(path: string): string {
  return `kafka-dump-log.sh --files ${quote(path)}`;
}
