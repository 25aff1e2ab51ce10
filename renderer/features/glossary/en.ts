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
    '{name, select, PrepareCommit {The coordinator has stored its decision to commit, and is writing the COMMIT markers. The commit completes even if the producer dies. } PrepareAbort {The coordinator has stored its decision to abort, and is writing the ABORT markers. } CompleteCommit {Every partition of the transaction has its COMMIT marker. } CompleteAbort {Every partition of the transaction has its ABORT marker. } Ongoing {The transaction is open, and its outcome is not decided yet. } other {}}',
  'glossary.state.previous': 'This state can follow {previous}.',
  'glossary.timeout':
    'A call or a send exceeded its time limit, such as max.block.ms or delivery.timeout.ms. The operation may still take effect.',
  'glossary.lessons': 'Lessons:',
  'glossary.diagnose': 'Find the cause in Doctor',
};
