/** English text for the transaction trace. */
export const traceEn = {
  'trace.process.started': 'Producer {process} starts as OS process {osPid}.',
  'trace.process.output': '{process} prints: {text}',
  'trace.process.paused': 'Process {process} is paused.',
  'trace.process.running': 'Process {process} is running.',
  'trace.process.fenced': '{process} stops after a fatal error.',
  'trace.process.ended': 'Process {process} has exited.',
  'trace.process.killed': '{process} is killed by {signal}.',
  'trace.requests.exchange':
    '{api} v{version}, correlation ID {correlationId}{epoch, plural, =-1 {} other {, epoch {epoch}}}: completed in {tookMs} ms.',
  'trace.requests.rejected':
    '{api} v{version}, correlation ID {correlationId}{epoch, plural, =-1 {} other {, epoch {epoch}}}: returned {code} {error}.',
  'trace.requests.noResponse':
    '{api} v{version}, correlation ID {correlationId}{epoch, plural, =-1 {} other {, epoch {epoch}}}: no response.',
  'trace.coordinator.recorded':
    'The coordinator writes state {state} (producer ID {producerId}, epoch {epoch}, {partitions, plural, =0 {no partitions} one {# partition} other {# partitions}}) to {topicPartition} at offset {offset}.',
  'trace.coordinator.rejected':
    'The coordinator rejects {api}{epoch, plural, =-1 {} other { with epoch {epoch}}}{currentEpoch, plural, =-1 {} other { (state {state}, current epoch {currentEpoch})}}: {code} {error}.{code, plural, =90 { For Produce and for older API versions, the client receives INVALID_PRODUCER_EPOCH instead.} other {}}',
  'trace.coordinator.offsets':
    'Group {group} commits offset {offset} of {topicPartition}; {outcome, select, committed {the commit took effect with the COMMIT marker} aborted {the ABORT marker discarded the offset commit} other {the offset is pending until a COMMIT marker is written}}.',
  'trace.partition.wrote':
    '{topicPartition}: {records, plural, one {# record} other {# records}}, {span, plural, =0 {offset {firstOffset}} other {offsets {firstOffset} to {lastOffset}}}, epoch {epoch}.',
  'trace.partition.wroteNonTransactional':
    '{topicPartition}: {records, plural, one {# record} other {# records}}, {span, plural, =0 {offset {firstOffset}} other {offsets {firstOffset} to {lastOffset}}}, outside of any transaction.',
  'trace.partition.commitMarker':
    '{topicPartition}: COMMIT marker at offset {offset}, epoch {epoch}, coordinator epoch {coordinatorEpoch}.',
  'trace.partition.abortMarker':
    '{topicPartition}: ABORT marker at offset {offset}, epoch {epoch}, coordinator epoch {coordinatorEpoch}.',
  'trace.partition.rejected':
    '{topicPartition} rejects a batch with epoch {epoch}: {code} {error}. Nothing is written.',
  'trace.partition.duplicate':
    '{topicPartition} already has the batch with epoch {epoch} and sequence {sequence}. Nothing is written.',
  'trace.partition.abortedIndex':
    '{topicPartition}: the transaction index lists offsets {firstOffset} to {lastOffset} as aborted. The LSO right after the abort was {lastStableOffset}.',
  'trace.partition.noAbortedIndex':
    '{topicPartition}: the transaction index {reason, select, missing {is missing} truncated {is truncated and has no entry for this abort} other {has no entry for this abort}}. Without the entry, read_committed consumers cannot skip the aborted records.',
  'trace.partition.producerState':
    '{topicPartition}: the producer snapshot at offset {snapshot} stores epoch {epoch} and sequence {lastSequence}{openSince, plural, =-1 {, no open transaction} other {, transaction open since offset {openSince}}}.',
  'trace.consumer.committedReceives':
    '{topicPartition}: read_committed receives {span, plural, =0 {offset {firstOffset}} other {this transaction’s records in offsets {firstOffset} to {lastOffset}}}.',
  'trace.consumer.committedSkips':
    '{topicPartition}: read_committed never receives {span, plural, =0 {offset {firstOffset}} other {this transaction’s records in offsets {firstOffset} to {lastOffset}}}.',
  'trace.consumer.committedReceivesAborted':
    '{topicPartition}: read_committed wrongly receives the aborted {span, plural, =0 {record at offset {firstOffset}} other {records at offsets {firstOffset} to {lastOffset}}} until the broker rebuilds the transaction index.',
  'trace.consumer.committedWaits':
    '{topicPartition}: read_committed waits at the last stable offset {lastStableOffset} and cannot yet read records at or above it.',
  'trace.consumer.uncommittedReceives':
    '{topicPartition}: read_uncommitted receives {span, plural, =0 {offset {firstOffset}} other {this transaction’s records in offsets {firstOffset} to {lastOffset}}}.',
  'trace.consumer.belowLogStart':
    '{topicPartition}: the records are below the log start offset {logStartOffset}, so no consumer can fetch them any more.',
  'trace.consumer.aboveHighWatermark':
    '{topicPartition}: the checkpointed high watermark is {highWatermark}. Consumers cannot read records or markers at or above that offset until the high watermark advances.',
  'trace.missing.notInSnapshot': 'Log files do not record processes or requests.',
  'trace.missing.remote': 'Processes and requests are not recorded for a remote cluster.',
  'trace.missing.unread':
    '{topicPartition} was not searched in full: it is too large, offline, or not readable by this user.',
  'trace.missing.stateDenied':
    'Without Read permission on __transaction_state, the other partitions of a completed transaction cannot be found.',
  'trace.missing.noProcess': 'No lab producer process wrote these records.',
  'trace.missing.earlierProcess': 'The process is unknown: it ran before Fencepost was restarted.',
  'trace.missing.earlierRequests': 'Requests from before Fencepost was restarted are not retained.',
  'trace.missing.eventsEvicted': 'These events are too old and are no longer retained.',
  'trace.missing.framesEvicted':
    'The raw bytes of older requests are unavailable: only the latest 32 MiB of traffic are retained.',
  'trace.missing.noTransactionState':
    'Coordinator states are unavailable: these log files do not include __transaction_state.',
  'trace.missing.transactionStateCompacted':
    'Compaction removed some or all of this transaction’s __transaction_state records.',
  'trace.missing.startDeleted':
    'The first records of this transaction were deleted: they are below the log start offset.',
  'trace.missing.recordsDeleted':
    'Only the marker remains. The transaction’s records were deleted, compacted or never written.',
  'trace.missing.corrupt': 'The log is corrupt between the transaction’s first record and its marker.',
  'trace.missing.auxiliaryFiles':
    '{topicPartition}: the trace is incomplete because files are missing ({files}).',
  'trace.missing.partitions':
    'The coordinator lists {topicPartition}{count, plural, =1 {} other { and others (# partitions in total)}} in this transaction, but no record or marker of the transaction was found there.',
  'trace.missing.nonTransactional': 'Non-transactional writes do not involve the coordinator.',
  'trace.missing.noTransactionYet': 'This coordinator record is not part of a transaction.',

  'traceView.title': 'Transaction trace',
  'traceView.back': 'Back to the previous view',
  'traceView.refresh': 'Refresh',
  'traceView.subtitle': '{id, select, none {} other {{id}, }}PID {pid}, epoch {epoch}',
  'traceView.subtitleNonTransactional': '{partition}, offset {offset}',
  'traceView.events': 'Events, from cause to effect',
  'traceView.column.process': 'Process',
  'traceView.column.requests': 'Requests',
  'traceView.column.coordinator': 'Coordinator',
  'traceView.column.partition': 'Partitions',
  'traceView.column.consumer': 'Consumers',
  'traceView.phase.start': 'before writes',
  'traceView.phase.write': 'record writes',
  'traceView.phase.end': 'after writes',
  'traceView.noTime': 'No timestamp was recorded for this event.',
  'traceView.times': '{count} times',
  'traceView.failed': 'The trace failed',
  'traceView.reading': 'Reading the logs',
  'traceView.cancelled': 'The trace was cancelled',
  'traceView.cancelled.body': 'No data was changed.',
  'traceView.empty': 'No trace data',
  'traceView.empty.body': 'These logs contain no data about this transaction.',
  'traceView.export': 'Export snapshot',
  'traceView.last': 'last occurrence',
  'traceView.count': 'occurrences',
  'traceView.process': 'process',
  'traceView.partition': 'partition',
  'traceView.causes': 'Causes',
  'traceView.effects': 'Effects',
  'traceView.bytes': 'Bytes',
  'traceView.noBytes': 'No bytes are stored for this event.',
  'traceView.bytes.frame': '{side, select, request {request} other {response}} (frame {frame})',
  'traceView.bytes.file': '{file}, byte position {position}',
  'traceView.keys': 'trace the selected transaction',
};
