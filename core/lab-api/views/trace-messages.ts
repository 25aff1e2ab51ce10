/** ID of a message in a transaction trace. The renderer translates it under `xray.…`. */
export type TraceMessageId =
  /** Process. */
  | 'process.started'
  | 'process.said'
  | 'process.frozen'
  | 'process.thawed'
  | 'process.fenced'
  | 'process.ended'
  | 'process.killed'
  /** Requests. */
  | 'wire.exchange'
  | 'wire.refused'
  | 'wire.unanswered'
  /** Coordinator. */
  | 'coordinator.recorded'
  | 'coordinator.refused'
  | 'coordinator.offsets'
  /** Partitions. */
  | 'partition.wrote'
  | 'partition.wrotePlain'
  | 'partition.commitMarker'
  | 'partition.abortMarker'
  | 'partition.refused'
  | 'partition.duplicate'
  | 'partition.abortedIndex'
  | 'partition.noAbortedIndex'
  | 'partition.producerState'
  /** Consumers. */
  | 'reader.committedGets'
  | 'reader.committedSkips'
  | 'reader.committedGetsAborted'
  | 'reader.committedWaits'
  | 'reader.uncommittedGets'
  | 'reader.belowLogStart'
  | 'reader.aboveHighWatermark'
  /** Reasons for missing data. */
  | 'missing.notInSnapshot'
  | 'missing.noProcess'
  | 'missing.earlierProcess'
  | 'missing.earlierWire'
  | 'missing.forgotten'
  | 'missing.framesForgotten'
  | 'missing.noTransactionState'
  | 'missing.transactionStateCompacted'
  | 'missing.startDeleted'
  | 'missing.recordsGone'
  | 'missing.damaged'
  | 'missing.beside'
  | 'missing.partitions'
  | 'missing.plain'
  | 'missing.noTransactionYet';

/** The full translation key of a trace message. */
export type TraceMessageKey = `xray.${TraceMessageId}`;
