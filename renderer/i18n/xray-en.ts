import type { TraceMessageKey } from '#core/lab-api/views/trace-messages.ts';

/** What the X-ray says of a fact, in English. */
export const xrayEn = {
  'xray.process.started': 'Producer {process} starts as OS process {osPid}.',
  'xray.process.said': '{process} prints: {text}',
  'xray.process.frozen': '{process} is paused.',
  'xray.process.thawed': '{process} is running.',
  'xray.process.fenced': '{process} is fenced.',
  'xray.process.ended': '{process} has exited.',
  'xray.process.killed': '{process} is killed by {signal}.',
  'xray.wire.exchange':
    '{api} v{version}, correlation ID {correlationId}{epoch, plural, =-1 {} other {, epoch {epoch}}}: completed in {tookMs} ms.',
  'xray.wire.refused':
    '{api} v{version}, correlation ID {correlationId}{epoch, plural, =-1 {} other {, epoch {epoch}}}: returned {code} {error}.',
  'xray.wire.unanswered':
    '{api} v{version}, correlation ID {correlationId}{epoch, plural, =-1 {} other {, epoch {epoch}}}: no response.',
  'xray.coordinator.recorded':
    '{state}: producer ID {producerId}, epoch {epoch}, {partitions, plural, =0 {no partition} one {# partition} other {# partitions}}. Written to {place} at offset {offset}.',
  'xray.coordinator.refused':
    'The coordinator rejects {api}{epoch, plural, =-1 {} other { with epoch {epoch}}}{currentEpoch, plural, =-1 {} other { (state {state}, current epoch {currentEpoch})}}: {code} {error}.{code, plural, =90 { Produce and older request versions return this as INVALID_PRODUCER_EPOCH.} other {}}',
  'xray.coordinator.offsets':
    'Group {group} commits offset {offset} of {place}; {outcome, select, committed {the COMMIT marker made it effective} aborted {the ABORT marker discarded it} other {it takes effect with a COMMIT marker}}.',
  'xray.partition.wrote':
    '{place}: {records, plural, one {# record} other {# records}}, {span, plural, =0 {offset {firstOffset}} other {offsets {firstOffset} to {lastOffset}}}, epoch {epoch}.',
  'xray.partition.wrotePlain':
    '{place}: {records, plural, one {# record} other {# records}}, {span, plural, =0 {offset {firstOffset}} other {offsets {firstOffset} to {lastOffset}}}, outside of any transaction.',
  'xray.partition.commitMarker':
    '{place}: COMMIT marker at offset {offset}, epoch {epoch}, coordinator epoch {coordinatorEpoch}.',
  'xray.partition.abortMarker':
    '{place}: ABORT marker at offset {offset}, epoch {epoch}, coordinator epoch {coordinatorEpoch}.',
  'xray.partition.refused': '{place} rejects a batch with epoch {epoch}: {code} {error}. Nothing is written.',
  'xray.partition.duplicate':
    '{place} has the batch with epoch {epoch} and sequence {sequence} already. Nothing is written.',
  'xray.partition.abortedIndex':
    '{place}: the transaction index lists offsets {firstOffset} to {lastOffset} as aborted, with last stable offset {lastStableOffset}.',
  'xray.partition.noAbortedIndex':
    '{place}: the transaction index {why, select, gone {is missing} cut {is truncated and has no entry for this abort} other {has no entry for this abort}}. Without the entry, read_committed consumers cannot skip the records.',
  'xray.partition.producerState':
    '{place}: the producer snapshot at offset {snapshot} stores epoch {epoch} and sequence {lastSequence}{openSince, plural, =-1 {, no open transaction} other {, transaction open since offset {openSince}}}.',
  'xray.reader.committedGets':
    '{place}: read_committed receives {span, plural, =0 {offset {firstOffset}} other {this transaction’s records in offsets {firstOffset} to {lastOffset}}}.',
  'xray.reader.committedSkips':
    '{place}: read_committed never receives {span, plural, =0 {offset {firstOffset}} other {this transaction’s records in offsets {firstOffset} to {lastOffset}}}.',
  'xray.reader.committedGetsAborted':
    '{place}: read_committed also receives {span, plural, =0 {offset {firstOffset}} other {this transaction’s records in offsets {firstOffset} to {lastOffset}}} until the broker rebuilds the transaction index.',
  'xray.reader.committedWaits':
    '{place}: read_committed waits at the last stable offset {lastStableOffset} and receives nothing from that offset on yet.',
  'xray.reader.uncommittedGets':
    '{place}: read_uncommitted receives {span, plural, =0 {offset {firstOffset}} other {this transaction’s records in offsets {firstOffset} to {lastOffset}}}.',
  'xray.reader.belowLogStart':
    '{place}: below the log start offset {logStartOffset}, so no consumer can fetch it any more.',
  'xray.reader.aboveHighWatermark':
    '{place}: the checkpointed high watermark is {highWatermark}. Records and markers from that offset on take effect for consumers only once it advances.',
  'xray.missing.notInSnapshot': 'Not in this snapshot.',
  'xray.missing.noProcess': 'Not written by a producer process of this lab.',
  'xray.missing.earlierProcess': 'Unknown: written before Fencepost was restarted.',
  'xray.missing.earlierWire': 'Requests from before Fencepost was restarted are not retained.',
  'xray.missing.forgotten': 'These events are too old and are no longer retained.',
  'xray.missing.framesForgotten':
    'The bytes of some requests are unavailable: only the latest 32 MB are retained.',
  'xray.missing.noTransactionState': '__transaction_state is not in this snapshot.',
  'xray.missing.transactionStateCompacted':
    'Compaction removed some or all of this transaction’s __transaction_state records.',
  'xray.missing.startDeleted': 'The first records of this transaction are below the log start offset.',
  'xray.missing.recordsGone':
    'Only the marker remains. The transaction’s records were deleted, compacted or never written.',
  'xray.missing.damaged': 'The log is corrupt between the transaction’s first record and its marker.',
  'xray.missing.beside': '{place}: missing {files}, so the trace is incomplete.',
  'xray.missing.partitions':
    '{place}{count, plural, =1 {} other { (# partitions in all)}}: listed by the coordinator, but no record or marker of this transaction was found.',
  'xray.missing.plain': 'Non-transactional writes do not involve the coordinator.',
  'xray.missing.noTransactionYet': 'This coordinator record is not part of a transaction.',
} as const satisfies { readonly [K in TraceMessageKey]: string };
