/** English text for the Verify area and the trial grid. */
export const verifyEn = {
  'trials.title': 'Faults tried',
  'trials.status.failed': 'violation',
  'trials.status.running': 'running',
  'trials.status.inconclusive': 'inconclusive',
  'trials.status.pending': 'waiting',
  'trials.status.passed': 'no violation',
  'trials.status.notReached': 'fault not reached',
  'trials.status.notTried': 'not tried',
  'trials.anomaly.lost': 'lost',
  'trials.anomaly.duplicate': 'twice',
  'trials.anomaly.aborted-read': 'aborted',
  'trials.anomaly.partial': 'partial',
  'trials.anomaly.reordered': 'order',
  'trials.anomaly.stuck': 'stuck',
} as const;
