/** English text for the transactions screen. */
export const transactionsEn = {
  'transactions.summary':
    '{ids, plural, one {# transactional ID} other {# transactional IDs}}{partitions, plural, =0 {} one { on # coordinator partition} other { on # coordinator partitions}}',
  'transactions.list': 'Transactional IDs',
  'transactions.match.epoch': 'one transaction, matched by PID and epoch',
  'transactions.match.time': 'one transaction, matched by PID, epoch and the marker’s timestamp',
  'transactions.match.open': 'the open transaction of this PID and epoch',
  'transactions.match.ambiguous': 'the epoch and timestamps do not single out this transaction',
  'transactions.match.notFound': 'no state record matches; compaction may have removed them',
  'transactions.match.unsearched': 'not searched, because the transactional.id or the outcome is unknown',
  'transactions.match.unavailable': 'the state log is not available',
  'transactions.showingAll': '{match}; showing all',
  'transactions.allRecords': 'Show all records',
  'transactions.latestRecords':
    'the latest {count, plural, one {state record} other {# state records}}; Logs has any earlier ones',
  'transactions.recordsSub': 'decoded state records, newest first',
  'transactions.noSelection': 'Select a transactional ID to see its __transaction_state records.',
  'transactions.noRecentRecords':
    'No state records were found. On a remote cluster, only recent records are searched.',
  'transactions.empty': 'No transaction yet',
  'transactions.empty.body': 'A transactional.id is listed here once its producer calls initTransactions.',
  'transactions.openFor': '{age} s of {timeout} s',
  'transactions.noLabProcess': 'no lab process',
  'transactions.tombstone': 'tombstone',
  // Kafka stores 0 under TV1, and also under TV2 until a producer's first transaction.
  'transactions.version': 'schema v{version}{protocol, select, 0 {} other {, TV{protocol}}}',
  'transactions.col.state': 'state',
  'transactions.col.openFor': 'age / timeout',
  'transactions.col.note': 'note',
  'transactions.col.version': 'value version',
  'transactions.note.blocksLso': 'holds {partition} LSO at offset {offset}',
  'transactions.note.empty': 'no transaction in this epoch yet',
  'transactions.note.abortedByTimeout': 'aborted by timeout',
  'transactions.note.abortedByFence': 'aborted by InitProducerId',
  'transactions.note.prepare': 'markers not yet confirmed',
  'transactions.note.paused': 'a producer with this ID is paused',
  'transactions.seconds': '{age} s',

  'inspector.transaction.openFor': 'open for {age} s, timeout {timeout} s',
  'inspector.transaction.countdown':
    'If the transaction is still open after its timeout, the coordinator raises the epoch and aborts the transaction at the next periodic check.',
  'inspector.transaction.pidEpoch': 'PID, current epoch',
  'inspector.transaction.updatedAt': 'last change',
  'inspector.transaction.rules':
    '{version, select, 2 {transaction.version 2 (KIP-890)} other {transaction.version 0 or 1 (before KIP-890)}}',
  'inspector.transaction.protocol': 'client protocol',
  'inspector.epoch': 'Epoch {epoch}',
  'inspector.epoch.heldBy': 'last held by',
  'inspector.epoch.initTransactions':
    'InitProducerId returned this epoch to {process}. A producer sends that request in initTransactions(), and to recover from some errors.',
  'inspector.epoch.endTxnCommit':
    '{process} committed its transaction. EndTxn v5 raises the epoch with every transaction, so delayed writes from the previous transaction are rejected.',
  'inspector.epoch.endTxnAbort':
    '{process} aborted its transaction. EndTxn v5 raises the epoch with every transaction.',
  'inspector.epoch.fence':
    'InitProducerId arrived while the transaction was open, as it does when a new instance starts. The coordinator raised the epoch to write the ABORT markers; no producer received this epoch.',
  'inspector.epoch.timeout': 'The coordinator raised the epoch to abort the transaction on timeout.',
  'inspector.epoch.producerIdRotated':
    'The epoch reached its maximum, so the coordinator assigned a new producer ID, which starts at epoch 0.',
  'inspector.epoch.unknown': 'The cause of this epoch bump was not recorded.',
};
