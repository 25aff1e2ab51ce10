/** Returns the common prefix of the `kafka-transactions.sh` commands. */
function formatCommandPrefix(bootstrap: string): string {
  return `kafka-transactions.sh --bootstrap-server ${bootstrap} \\\n  `;
}

/** Returns the command that describes a transactional ID. */
export function formatDescribeCommand(bootstrap: string, transactionalId: string): string {
  return `${formatCommandPrefix(bootstrap)}describe --transactional-id ${transactionalId}`;
}

/** Returns the command that aborts a hanging transaction in one partition. */
export function formatAbortCommand(options: {
  readonly bootstrap: string;
  readonly topic: string;
  readonly partition: number;
  readonly startOffset: number;
}): string {
  const { bootstrap, topic, partition, startOffset } = options;
  return `${formatCommandPrefix(bootstrap)}abort --topic ${topic} --partition ${partition} --start-offset ${startOffset}`;
}

/** Returns the command that lists a partition's active producers. */
export function formatDescribeProducersCommand(bootstrap: string, topic: string, partition: number): string {
  return `${formatCommandPrefix(bootstrap)}describe-producers --topic ${topic} --partition ${partition}`;
}
