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
  'figure.delivery.idempotent': 'Idempotence on',
  'figure.delivery.notIdempotent': 'Idempotence off',
  'figure.delivery.others':
    '{count, plural, one {+ # more partition differs} other {+ # more partitions differ}}',
  'figure.delivery.records':
    '{isLowerBound, select, true {at least } other {}}{count, plural, one {# record} other {# records}}',
  'figure.delivery.verdict.received':
    '{count, plural, =0 {No record is delivered} one {# record is delivered} other {# records are delivered}}',
  'figure.delivery.verdict.lost': '{count, plural, =0 {No acknowledged record is lost} other {Lost: {keys}}}',
  'figure.delivery.verdict.endedLate':
    '{count, plural, =0 {No late EndTxn took effect} other {Ended by a late EndTxn: {keys}}}',
  'figure.delivery.verdict.repeated':
    '{count, plural, =0 {No record is delivered twice} other {Delivered twice: {keys}}}',
  'figure.lanes': 'Partitions',
  'figure.noPartitions': 'No topic exists yet.',
  'figure.currentEpoch': 'current epoch',
  'figure.producers': 'Producers',
  'figure.producerName': 'Producer {id}',
  'figure.coordinator': 'Coordinator',
} as const;
