/** English text of the glossary. The definitions of terms are in `renderer/ui/terms`. */
export const glossaryEn = {
  'glossary.title': 'Glossary',
  'glossary.hint': 'All terms',
  'glossary.definitions': 'Definitions',
  'glossary.claims': 'What courses say',
  'glossary.statement':
    '{status, select, true {A true statement} false {A false statement} outdated {An outdated statement} other {A statement that depends on the load}} (see {claim})',
  'glossary.filter': 'Find a term, setting or exception',
  'glossary.scope':
    '{scope, select, producer {Producer} consumer {Consumer} topic {Topic} other {Broker}} setting',
  'glossary.default': 'default {value}',
  'glossary.api': 'Request, API key {key}',
  'glossary.api.fields': 'Request fields: {request}. Response fields: {response}.',
  'glossary.state': '{owner, select, transaction {Transaction} other {Classic consumer group}} state',
  'glossary.state.transaction':
    '{name, select, PrepareCommit {The coordinator has stored its decision to commit, and is writing the COMMIT markers. The commit completes even if the producer dies. } PrepareAbort {The coordinator has stored its decision to abort, and is writing the ABORT markers. } CompleteCommit {Every partition of the transaction has its COMMIT marker. } CompleteAbort {Every partition of the transaction has its ABORT marker. } Ongoing {The transaction is open, and its outcome is not decided yet. } Empty {The producer is initialised, and has not added a partition to a transaction since. } Dead {The transactional.id has expired after a long time without use, and the coordinator is removing it. } PrepareEpochFence {The coordinator is raising the epoch in order to abort an open transaction, after a timeout or for a new producer. This state is never stored. } other {}}',
  'glossary.state.group':
    '{name, select, Empty {The group has no members, but can still have committed offsets. } PreparingRebalance {A rebalance has begun, and the coordinator is waiting for the members to join again. } CompletingRebalance {The members have joined, and are waiting for the group leader to assign the partitions. } Stable {Every member has its assignment, and no rebalance is in progress. } Dead {The group was deleted or has expired, and the coordinator no longer has it. } other {}}',
  'glossary.state.previous': 'This state can follow {previous}.',
  'glossary.timeout':
    'A call or a send exceeded its time limit, such as max.block.ms or delivery.timeout.ms. The operation may still take effect.',
  'glossary.lessons': 'Lessons:',
  'glossary.diagnose': 'Find the cause in Doctor',
};
