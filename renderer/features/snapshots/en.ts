/** English text for log snapshots. */
export const snapshotsEn = {
  'snapshots.check.oneTurn':
    'The snapshot captures {partitions, plural, one {# partition} other {# partitions}} at a single point in time.',
  'snapshots.check.closedInOrder': 'The broker shut down cleanly. Segments are copied unchanged.',
  'snapshots.check.notClosedInOrder':
    'Unclean shutdown: each log is included up to its last valid batch. A broker rebuilds the indexes on startup.',
  'snapshots.check.openTransactions':
    '{count, plural, one {# transaction is open at export time and stays} other {# transactions are open at export time and stay}} open in the snapshot.',
  'snapshots.check.decidedTransactions':
    '{count, plural, one {# transaction is} other {# transactions are}} prepared but still missing markers ({ids}). A broker started on these logs appends the markers; read_committed consumers then receive the committed records and skip the aborted ones.',
  'snapshots.check.unknownTransactionalId': 'Transactional ID {transactionalId} was not found.',
  'snapshots.check.unknownTopic': 'There is no topic {topic}.',
  'snapshots.check.damagedFile': '{file} is corrupt and is included unchanged: {reason}.',
  'snapshots.check.damage': '{file} is corrupt and is included unchanged: {reason}. {starts}',
  'snapshots.check.indexesMissing':
    'Index files are missing. No records are affected, and Kafka rebuilds the files on startup.',
  'snapshots.check.damageNotListed':
    '{partition}: {count, plural, one {# more corrupt region} other {# more corrupt regions}}.',
  'snapshots.check.topicIdMade':
    '{topic} has no topic ID, which recent Kafka versions require, so an ID is generated from the topic name.',
  'snapshots.check.cutTail':
    '{file}: omitted {bytes, plural, one {# byte} other {# bytes}} after the last valid batch: {reason}.',
  'snapshots.check.segmentsLeftOut':
    '{partition}: omitted {segments, plural, one {# segment} other {# segments}} after a corrupt one, as Kafka’s log recovery would.',
  'snapshots.check.recordsEnd':
    'Only the records before byte {position} of {file} are included, because the log is corrupt there: {reason}.',
  'snapshots.check.leftOut': '{file} is omitted from the snapshot: {reason}.',
  'snapshots.check.unfilteredRequests':
    '{count, plural, one {# request also covers} other {# requests also cover}} topics that are not selected, such as {topic}.',
  'snapshots.check.sensitiveRequestsOmitted':
    '{count, plural, one {# request is omitted because it} other {# requests are omitted because they}} can contain a password.',
  'snapshots.check.mixedRequestsOmitted':
    '{count, plural, one {# request is omitted because it} other {# requests are omitted because they}} can contain names or records that are not selected.',
  'snapshots.check.internalTopicsRewritten':
    'The internal topics are rewritten with only the transactional IDs and groups of this selection.',
  'snapshots.check.notFilterable':
    '{file}: {bytes, plural, one {# byte is} other {# bytes are}} omitted, because corrupt or unreadable data cannot be filtered.',
  'snapshots.check.itemsSkipped':
    '{file}: skipped {count, plural, one {# item} other {# items}} that this version cannot read. The snapshot may be from another version or may have been edited.',
  'snapshots.check.framesForgotten':
    'The bytes of {count, plural, one {# request} other {# requests}} are no longer retained and are omitted from the snapshot.',
  'snapshots.check.timelineForgotten':
    'The oldest timeline events are no longer retained, except around faults.',
  'snapshots.check.fetched':
    'Indexes are rebuilt. A transaction that ends during the export may appear open in some partitions.',
  'snapshots.check.fetchedAtomically':
    'Indexes are rebuilt. Transaction status is consistent across partitions, because no transaction ended while the end offsets were read.',
  'snapshots.check.fetchIncomplete':
    '{partition} could be fetched only up to offset {offset}, below its high watermark {highWatermark}. The remaining records are compacted, corrupt or unavailable.',
  'snapshots.check.partitionsOffline':
    '{count, plural, one {{first} has} other {# partitions, including {first}, have}} no reachable leader. Start the brokers, or choose other topics.',
  'snapshots.check.topicUnreadable':
    '{topic} is omitted: you lack Read permission on the topic, or a partition is offline.',
  'snapshots.check.topicTooLarge':
    '{topic} is omitted because of its size. Export it separately with “fencepost export --topic”.',
  'snapshots.check.logOmitted':
    'The log of {topic} did not fit into this saved run. If the topic is still in the lab, export it from there.',
  'snapshots.check.onlyLogs': 'The source has only logs, so the snapshot has no timeline or requests.',
  'snapshots.check.notesOmitted':
    '{count, plural, one {# note is omitted, because its position or topic is} other {# notes are omitted, because their positions or topics are}} not included.',
  'snapshots.check.redacted':
    'Keys, values and header values are redacted, and requests, process output and lesson results are omitted. These remain: topics, client IDs, transactional IDs, groups, header keys, host addresses, settings other than passwords, record sizes in the timeline, a lesson’s text, and the title, description and notes.',
  'snapshots.check.notRedactable':
    '{file}: omitted {bytes, plural, one {# byte} other {# bytes}}, because corrupt or unreadable data cannot be redacted.',
  'snapshots.check.noSteps': 'The selection has no history to replay, so the page shows the partitions.',
  'snapshots.check.partitionsOmitted':
    '{count, plural, one {# partition is} other {# partitions are}} omitted. Select fewer topics.',
  'snapshots.check.foldersOmitted':
    '{count, plural, one {# folder is omitted because it is} other {# folders are omitted because they are}} not named like a partition, such as …-stray.',
  'snapshots.check.filesOmitted':
    '{count, plural, one {# file that Kafka would not load is} other {# files that Kafka would not load are}} omitted.',
  'snapshots.check.checksumsAgree':
    'Archive verified: the checksums of {files, plural, one {# file} other {# files}} match.',
  'snapshots.topics': 'Topics',
  'snapshots.span.between': 'custom time range',
  'snapshots.span.from': 'start time',
  'snapshots.span.to': 'end time',
  'snapshots.span.hint': '2026-11-30 20:50:01',
  'snapshots.span.bad':
    '{text} is not a valid time. Use a date and time (2026-11-30 20:50:01) or Unix time in ms (@1764499320900).',
  'snapshots.span.reversed': 'The end time is before the start time.',
  'snapshots.span': 'Event time range',
  'snapshots.span.all': 'all events',
  'snapshots.span.minutes': '{minutes, plural, one {the last minute} other {the last # minutes}}',
  'snapshots.part.logs': 'Log directory',
  'snapshots.part.frames': 'Requests',
  'snapshots.part.timeline': 'Timeline',
  'snapshots.part.scenario': 'Scenario results',
  'snapshots.checks': 'Checks before export',
  'snapshots.verified': 'Export checks',
  'snapshots.written': 'Saved {name} ({size})',
  'snapshots.showInFolder': 'Show in folder',
  'snapshots.writtenTo': 'Saved to {path}',
  'snapshots.downloaded': 'see your browser’s downloads',
  'snapshots.cancelled': 'Cancelled. No file was saved.',
  'snapshots.phase.logs': 'Saving the logs',
  'snapshots.phase.timeline': 'Saving the timeline',
  'snapshots.phase.frames': 'Saving the requests',
  'snapshots.phase.verify': 'Verifying checksums',
  'snapshots.phase.read': 'Reading the logs',
  'snapshots.phase.records': 'Saving the records',
  'snapshots.phase.redact': 'Redacting the records',
  'snapshots.phase.fetch': 'Downloading',
  'snapshots.phase.receive': 'Uploading',
  'snapshots.progress': '{done} of {total}',
  'snapshots.details.title': 'Log snapshot',
  'snapshots.details.writtenBy': 'written by',
  'snapshots.details.point': 'taken from',
  'snapshots.details.point.turn': 'a running lab',
  'snapshots.details.point.fetched': 'a remote cluster',
  'snapshots.details.point.closed': 'a log directory after a clean shutdown',
  'snapshots.details.point.crashed': 'a log directory after an unclean shutdown',
  'snapshots.details.timeline': 'timeline',
  'snapshots.details.events': '{count, plural, one {# event} other {# events}}',
  'snapshots.details.frames': 'requests',
  'snapshots.details.selectedTopics': 'selected topics',
  'snapshots.details.cluster': 'cluster',
  'snapshots.details.tool': 'Read with Kafka’s tools',
  'snapshots.details.readme':
    'Unzip the snapshot. Its README.md has the commands that dump these logs and start Apache Kafka on them.',
  'snapshots.notWritten': 'The file was not saved',
  'snapshots.details': 'Snapshot details',
  'snapshots.problems': '{count, plural, one {# problem} other {# problems}}',
  'snapshots.redacted': 'redacted',
  'snapshots.logsOmitted':
    '{count, plural, one {The log of {topic}} other {The logs of # topics, listed in Snapshot details,}} did not fit into this saved run.',

  'export.action': 'Export',
  'export.hint': 'log snapshot (.fence) or web page (.html)',
  'export.title': 'Export: {source}',
  'export.format': 'Format',
  'export.format.fence': 'Log snapshot',
  'export.format.html': 'Web page',
  'export.format.fence.hint': 'A ZIP of Kafka’s log files, with the replay. Opens in Fencepost.',
  'export.format.html.hint': 'The replay alone. Opens in any browser, offline.',
  'export.storyTitle': 'Title',
  'export.description': 'Description',
  'export.redact': 'Redact keys, values and headers',
  'export.more': 'More options, notes and the names in the file',
  'export.names.fence': 'Names in the file',
  'export.names.html': 'Names that the page can contain',
  'export.names.topic': 'Topics',
  'export.names.transactionalId': 'Transactional IDs',
  'export.names.group': 'Groups',
  'export.names.clientId': 'Client IDs',
  'export.names.list': '{names}{more, plural, =0 {} other { and # more}}',
  'export.names.expand': 'Show more names',
  'export.names.collapse': 'Show fewer names',
  'export.names.unavailable':
    'Not listed, because the internal topics are too large to preview or a partition is offline. A filter still applies.',
  'export.save': 'Save',
  'export.filter': 'Filter topics',
  'export.selectAll': 'Select all',
  'export.selectNone': 'Select none',
  'export.topicsOfId': 'Select the topics of a transactional ID',
  'export.chooseId': 'choose an ID',
  'export.origin':
    '{origin, select, recipe {this recipe} external {external{count, plural, =0 { program} other {: {programs}}}} demo {demo} other {sandbox}}',
  'export.counts':
    '{records, plural, one {# record} other {# records}}{markers, plural, =0 {} one {, # marker} other {, # markers}}',
  'export.deleted': 'deleted; names and requests only',
  'export.unfiltered':
    'With all topics ticked, the internal topics are copied unchanged. They can also name deleted topics, with their IDs and groups.',
  'export.nothingTicked': 'Tick at least one topic.',
  'export.noLog': 'no log in this file',
  'export.summary':
    '{count, number} of {total, plural, one {# topic} other {# topics}}{steps, plural, =-1 {} =0 {, no steps} one {, # step} other {, # steps}}{notes, plural, =0 {} one {, # note} other {, # notes}}',
  'export.rewound': 'The file holds the present, including everything after the position on screen.',
  'export.wholeRun': 'The file also holds the steps after the one on screen.',
  'export.stepLimit':
    'A replay has at most {count} steps, so it omits the oldest repeated ones. Select fewer topics to keep more of their steps.',
  'export.earlierSteps': 'The steps of earlier runs are not in this file. To export one, open it first.',
  'export.showSavedRuns': 'Show saved runs',
  'runName.demo':
    'Demo: {ending, select, recovered {recovery} rejected {zombie} compared {with and without fencing} other {unfinished}}',
  'runName.sandbox': 'Sandbox run',
  'runName.stored': 'The broker stored records from {client}',
  'unsavedRun.title': 'This run could not be saved',
  'unsavedRun.warning':
    'Restarting the lab discards the steps of this run, the demo and any changes to a temporary copy. To keep them, cancel, fix the cause and try again.',
  'unsavedRun.confirm': 'Restart without saving',

  'notes.title': 'Note',
  'notes.purpose': 'The reader of an exported file sees the note at this point.',
  'notes.list': 'Notes',
  'notes.empty': 'None yet. Add one with the note button of the timeline or of a record’s inspector.',
  'notes.atPosition': 'Add a note at this position',
  'notes.add': 'Add note',
  'notes.edit': 'Edit note',
  'notes.done': 'Done',
  'notes.delete': 'Delete note',
  'notes.deleted': 'The note was deleted.',
  'notes.undo': 'Undo',
  'notes.pin.record': '{partition}, offset {offset}',
  'notes.pin.start': 'Before the first recorded event',
  'notes.unsaved':
    'Notes cannot be saved in the data folder. Export them before you reload or close the window.',
  'notes.unexported':
    '{count, plural, one {# note} other {# notes}} of another source or run, never exported ({time})',
  'notes.attach': 'Attach to the records at the same offsets',
  'notes.discard': 'Delete these notes',
  'notes.discard.confirm': 'Delete permanently',
};
