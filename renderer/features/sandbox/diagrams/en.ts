/** English text that the diagrams share. */
export const diagramsEn = {
  'diagram.showTable': 'Table',
  'diagram.showDiagram': 'Diagram',
  'keys.diagramTable': 'switch between a diagram and its table',
  'figure.fencing': 'Producers, coordinator and log',
  'figure.delivery': 'Producers, log and delivered records',
  'figure.delivery.open': 'transaction open',
  'figure.delivery.committed': 'committed',
  'figure.delivery.aborted': 'aborted',
  'figure.delivery.writeRejected': 'fenced: write rejected',
  'figure.delivery.fenced': 'fenced: cannot commit',
  'figure.delivery.killed': 'killed; {outcome}',
  'figure.delivery.repeat': 'again',
  'figure.delivery.nothing': 'No records',
  'figure.delivery.verdict':
    '{count, plural, =0 {No record is delivered twice} other {Delivered twice: {keys}}}',
  'figure.lanes': 'Partitions',
  'figure.noPartitions': 'No topic exists yet.',
  'figure.currentEpoch': 'current epoch',
  'figure.producers': 'Producers',
  'figure.producerName': 'Producer {id}',
  'figure.coordinator': 'Coordinator',
  'batches.stickyFilling':
    '{event, select, sent {{subject} sent a batch of {count, plural, one {# record} other {# records}}.} closed {The next record did not fit, so {subject} closed a batch of {count, plural, one {# record} other {# records}} and began another.} other {{subject} holds {count, plural, one {# record} other {# records}} in its batch for partition {partition}.}} {bytes, number} B have gone to partition {partition}. The partitioner picks a random partition, possibly the same one, after {batchSize, number} B (batch.size) if no batch is partly filled, and otherwise after {maxBytes, number} B.',
  'batches.stickySwitched':
    '{subject} switched from partition {partition} to partition {next} after {bytes, number} B. The partitioner counts bytes, not batches. At {maxBytes, number} B (twice batch.size) it picks a partition even if the batch is not full. That batch then waits for linger.ms.',
} as const;
