/** English text for fault injection and the broker controls. */
export const faultsEn = {
  'fault.title': 'Faults',
  'fault.more': 'More faults',
  'fault.preset.loseResponse': 'Lose next ACK',
  'fault.preset.loseRequest': 'Lose next request',
  'fault.preset.hold': 'Hold next EndTxn',
  'fault.preset.offsetCommit': 'Hold next offset commit',
  'fault.preset.replication': 'Hold replication',
  'fault.preset.marker': 'Hold marker',
  'fault.hint.offsetCommit':
    'The next {api} request waits. Kill your application and drop the request to simulate a crash just before it.',
  'fault.hint.noOffsetCommit':
    'Available after the first offset commit, which shows whether the application commits offsets in its transaction.',
  'fault.hint.replication':
    'Followers receive no Fetch responses, in any topic, until you press this button again.',
  'fault.hint.marker':
    'WriteTxnMarkers requests wait until you press this button again. Commit or abort a transaction to send one.',
  'fault.pending.replication': 'Replication is held: followers receive no records.',
  'fault.pending.marker': 'Transaction markers (WriteTxnMarkers) are held.',
  'fault.hint.loseResponse':
    'The broker stores the batch, but the producer gets no response. With acks=0 there is no ACK to lose.',
  'fault.hint.loseRequest': 'The next Produce request does not reach the broker.',
  'fault.hint.hold':
    'The next commit or abort request waits until you release it. The producer must have a transactional.id.',
  'fault.pending.loseResponse': 'The next ACK to {client} will be lost.',
  'fault.pending.loseRequest': 'The next Produce request from {client} will be lost.',
  'fault.pending.hold': 'The next EndTxn request from {client} will be held.',
  'fault.pending.offsetCommit': 'The next offset commit from {client} will be held.',
  'fault.banner': 'Active faults',
  'fault.count': '{count, plural, one {# active fault} other {# active faults}}',
  'fault.clear': 'Clear fault',
  'fault.expand':
    '+ {count} more {list, select, held {message} other {fault}}{count, plural, one {} other {s}}',
  'fault.collapse': 'Show fewer',
  'fault.held.request':
    'The {api} request from {client} is held. The client may send it again after request.timeout.ms.',
  'fault.held.response': 'The {api} response to {client} is held. The broker has handled the request.',
  'fault.outcome.released': 'Release',
  'fault.outcome.dropped': 'Drop',
  'fault.summary':
    '{phase, select, request {Request} other {Response}} {kind, select, delay {delayed by {delayMs} ms} hold {held} error {fails with {error}} disconnect {lost as the connection closes} other {lost}}',
  'fault.trigger':
    '{kind, select, once {next matching request} nth {matching request number {n}} always {every matching request ({count} affected so far)} other {probability {probability} per request ({count} affected so far)}}',
  'fault.add': 'Add fault',
  'fault.about':
    'The fault applies to requests from sandbox and external clients that match every filled-in field.',
  'fault.any': 'any',
  'fault.anyApi': 'Any API',
  'fault.field.topic': 'Topic',
  'fault.field.action': 'Fault type',
  'fault.field.phase': 'Inject the fault into',
  'fault.field.delayMs': 'Delay (ms)',
  'fault.field.error': 'Error to return',
  'fault.field.when': 'Affected requests',
  'fault.field.n': 'Apply to the Nth matching request',
  'fault.field.probability': 'Probability (0 to 1)',
  'fault.field.seed': 'Random seed',
  'fault.range': 'Enter {field, select, probability {a number} other {an integer}} from {min} to {max}.',
  'fault.action.loseRequest': 'Lose the request',
  'fault.action.loseResponse': 'Lose the response',
  'fault.action.delay': 'Delay',
  'fault.action.hold': 'Hold until released',
  'fault.action.error': 'Return an error',
  'fault.action.disconnect': 'Disconnect',
  'fault.phase.request': 'Request (before the broker handles it)',
  'fault.phase.response': 'Response (after the broker handles the request)',
  'fault.when.once': 'Only the next matching request',
  'fault.when.nth': 'Only the nth matching request',
  'fault.when.always': 'Every matching request',
  'fault.when.probability': 'Randomly chosen requests',
  'broker.stop': 'Stop {count, plural, one {broker} other {all brokers}}',
  'broker.stop.hint': 'Shuts the broker down cleanly. Clients keep running.',
  'broker.crash': 'Crash {count, plural, one {broker} other {all brokers}}',
  'broker.crash.hint':
    'Stops the broker without a clean shutdown, like kill -9. The next start runs log recovery.',
  'broker.start': 'Start {count, plural, one {broker} other {all brokers}}',
  'broker.none': 'No broker is running',
  'broker.alone': 'Only 1 of {count} brokers is running',
  'broker.alone.detail':
    'Transactions, including the demo’s, need two in-sync replicas of __transaction_state.',
  'broker.state':
    '{state, select, paused {Broker paused} starting {Broker starting} stopping {Broker stopping} crashed {Broker crashed} other {Broker stopped}}',
  'broker.down':
    'Clients get no responses. Logs, transactions and groups show their last known state.{state, select, crashed { The next start runs log recovery.} other {}}',
} as const;
