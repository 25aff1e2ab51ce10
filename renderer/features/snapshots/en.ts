/** English text for log snapshots. */
export const snapshotsEn = {
  'snapshots.check.oneTurn':
    'The snapshot captures {partitions, plural, one {# partition} other {# partitions}} at a single point in time.',
  'snapshots.check.closedInOrder': 'The broker shut down cleanly. Segments are copied unchanged.',
  'snapshots.check.notClosedInOrder':
    'The broker did not shut down cleanly, so each log is included only up to its last valid batch. A broker that starts on these logs rebuilds the indexes.',
  'snapshots.check.openTransactions':
    '{count, plural, one {# transaction is open at export time and stays} other {# transactions are open at export time and stay}} open in the snapshot.',
  'snapshots.check.decidedTransactions':
    '{count, plural, one {# transaction has} other {# transactions have}} a decision to commit or abort, but some markers are not written yet (transactional IDs: {ids}). A broker that starts on these logs writes the missing markers. After that, read_committed consumers receive the committed records and skip the aborted records.',
  'snapshots.check.unknownTransactionalId': 'Transactional ID {transactionalId} was not found.',
  'snapshots.check.unknownTopic': 'There is no topic {topic}.',
  'snapshots.check.damagedFile': '{file} is corrupt and is included unchanged: {reason}.',
  'snapshots.check.damage': '{file} is corrupt and is included unchanged: {reason}. {starts}',
  'snapshots.check.indexesMissing':
    'Index files are missing. No records are affected, and Kafka rebuilds the files on startup.',
  'snapshots.check.damageNotListed':
    'The partition {partition} has {count, plural, one {# more corrupt region} other {# more corrupt regions}}.',
  'snapshots.check.topicIdMade':
    'The topic {topic} has no topic ID, which recent Kafka versions require, so an ID is generated from the topic name.',
  'snapshots.check.cutTail':
    '{file}: omitted {bytes, plural, one {# byte} other {# bytes}} after the last valid batch: {reason}.',
  'snapshots.check.segmentsLeftOut':
    'In the partition {partition}, {segments, plural, one {# segment is omitted because it follows} other {# segments are omitted because they follow}} a corrupt segment. Kafka’s log recovery also discards such segments.',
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
    'The file’s copies of Kafka’s internal topics contain only the transactional IDs and consumer groups that belong to your selection.',
  'snapshots.check.internalTopicsUnfiltered':
    'When all topics are ticked, Kafka’s internal topics are copied unchanged. The file can then contain the names of deleted topics, and of the transactional IDs and consumer groups that used those topics.',
  'snapshots.check.selectedByName':
    'The creation time of {count, plural, one {# topic} other {# topics}} is unknown, so transactional IDs and groups are selected by topic name. They can include those of an earlier topic with the same name.',
  'snapshots.check.unsentRecordsOmitted':
    '{count, plural, one {# record is} other {# records are}} omitted from the lists, because no exported step sends {count, plural, one {it} other {them}}.',
  'snapshots.check.unsentPatternsOmitted':
    '{count, plural, one {# pattern is} other {# patterns are}} omitted, because no exported step sends {count, plural, one {it} other {them}}.',
  'snapshots.check.deletedTopicsOmitted':
    '{count, plural, one {# deleted topic is} other {# deleted topics are}} omitted.',
  'snapshots.check.deletedRecordsOmitted':
    'Deleted records are omitted from {count, plural, one {# partition} other {# partitions}}. A segment that also has later records is rewritten without them.',
  'snapshots.check.deletedRequestsOmitted':
    '{count, plural, one {# request is omitted because it contains} other {# requests are omitted because they contain}} deleted records.',
  'snapshots.check.notFilterable':
    '{file}: {bytes, plural, one {# byte is} other {# bytes are}} omitted, because corrupt or unreadable data cannot be filtered.',
  'snapshots.check.itemsSkipped':
    '{file}: skipped {count, plural, one {# item} other {# items}}, such as events or steps, that this version of Fencepost cannot read. The snapshot may be from another version or may have been edited.',
  'snapshots.check.entriesSkipped':
    '{count, plural, one {# file was} other {# files were}} skipped, because Fencepost does not export such files: {names}. The snapshot may be from a newer version or may have been edited.',
  'snapshots.check.framesForgotten':
    'The bytes of {count, plural, one {# request} other {# requests}} are no longer retained and are omitted from the snapshot.',
  'snapshots.check.timelineForgotten':
    'The oldest timeline events are no longer retained, so the file omits them. Events just before and after a fault are still included.',
  'snapshots.check.fetched':
    'The index files are rebuilt from the downloaded records. A transaction that ends during the export may appear open in some partitions.',
  'snapshots.check.fetchedAtomically':
    'The index files are rebuilt from the downloaded records. Transaction status is consistent across partitions, because no transaction ended while the end offsets were read.',
  'snapshots.check.fetchIncomplete':
    'The partition {partition} could be fetched only up to offset {offset}, below its high watermark {highWatermark}. The remaining records are compacted, corrupt or unavailable.',
  'snapshots.check.partitionsOffline':
    '{count, plural, one {The partition {first} has} other {# partitions, including {first}, have}} no reachable leader. Start the brokers, or choose other topics.',
  'snapshots.check.topicUnreadable':
    'The topic {topic} is omitted: you lack Read permission on the topic, or a partition is offline.',
  'snapshots.check.topicTooLarge':
    'The topic {topic} is omitted because of its size. Export it separately with “fencepost export --topic”.',
  'snapshots.check.logOmitted':
    'This run was saved without the log of the topic {topic}, because the log was too large. If the topic is still in the lab, export it from there.',
  'snapshots.check.onlyLogs': 'The source has only logs, so the snapshot has no timeline or requests.',
  'snapshots.check.notesOmitted':
    '{count, plural, one {# note is omitted, because it is} other {# notes are omitted, because they are}} attached to a moment, a record or a topic that the file does not include.',
  'snapshots.check.questionsOmitted':
    '{count, plural, one {# What if slide is} other {# What if slides are}} omitted, because the answer cannot be computed from the steps and records in the file.',
  'snapshots.check.redacted':
    'Keys, values and header values are redacted. The file omits requests, process output and lesson results. It still contains topic names, client IDs, transactional IDs, group names, header keys, host addresses and settings other than passwords. It also keeps your title, description and notes, the text of an exported lesson, and the original record sizes that the timeline shows.',
  'snapshots.check.notRedactable':
    '{file}: omitted {bytes, plural, one {# byte} other {# bytes}}, because corrupt or unreadable data cannot be redacted.',
  'snapshots.check.noSteps':
    'The selected topics have no recorded steps to replay, so the page shows only the contents of their partitions.',
  'snapshots.check.partitionsOmitted':
    '{count, plural, one {# partition is omitted, because it is offline or does} other {# partitions are omitted, because they are offline or do}} not fit into the page. To make room, select fewer topics.',
  'snapshots.check.foldersOmitted':
    '{count, plural, one {# folder is omitted because it is} other {# folders are omitted because they are}} not named like a partition. An example is a folder whose name ends in -stray.',
  'snapshots.check.filesOmitted':
    '{count, plural, one {# file that Kafka would not load is} other {# files that Kafka would not load are}} omitted.',
  'snapshots.check.checksumsAgree': 'The checksums of {files, plural, one {# file} other {# files}} match.',
  'snapshots.topics': 'Topics',
  'snapshots.span.between': 'custom time range',
  'snapshots.span.from': 'start time',
  'snapshots.span.to': 'end time',
  'snapshots.span.hint': '2026-11-30 20:50:01',
  'snapshots.span.bad':
    '{text} is not a valid time. Use a time (20:50), a date and time (2026-11-30 20:50:01) or Unix time in ms (@1764499320900).',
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
  'snapshots.phase.verify': 'Comparing checksums',
  'snapshots.phase.read': 'Reading the logs',
  'snapshots.phase.records': 'Saving the records',
  'snapshots.phase.redact': 'Redacting the records',
  'snapshots.phase.compare': 'Working out the What if slides',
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
  'export.format.fence.hint':
    'A ZIP file with Kafka’s log files{hasHistory, select, true { and a replay of the recorded steps} other {, but no steps to replay}}. It opens in Fencepost.',
  'export.format.html.hint':
    '{hasHistory, select, true {A replay of the recorded steps, without the log files.} other {A diagram of the logs, but no steps to replay.}} It opens in any current browser, even offline.',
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
    'The transactional IDs and consumer groups cannot be listed here, because the topics are too large to preview or a partition is offline. Your selection of topics still applies to the exported file.',
  'export.save': 'Save',
  'export.filter': 'Filter topics',
  'export.selectAll': 'Select all',
  'export.selectNone': 'Select none',
  'export.topicsOfId': 'Select the topics of a transactional ID',
  'export.chooseId': 'choose an ID',
  'export.unticked': 'Not included: {topics}',
  'export.origin':
    '{origin, select, recipe {this recipe} external {external{count, plural, =0 { program} other {: {programs}}}} demo {demo} other {sandbox}}',
  'export.counts':
    '{records, plural, one {# record} other {# records}}{markers, plural, =0 {} one {, # marker} other {, # markers}}',
  'export.deleted': 'deleted',
  'export.deletedAt': 'deleted at {time}',
  'export.deletedTopic': '{topic} (deleted)',
  'export.nothingTicked': 'Tick at least one topic.',
  'export.noLog': 'no log, but the file can show its records',
  'export.summary':
    '{count, number} of {total, plural, one {# topic} other {# topics}}{steps, plural, =-1 {} =0 {, no steps} one {, # step} other {, # steps}}{notes, plural, =0 {} one {, # note} other {, # notes}}{omitted, plural, =0 {} one { (1 note left out)} other { (# notes left out)}}{hasDescription, select, true {, a description} other {}}',
  'export.unsentRecords':
    '{isNeeded, select, true {Include those records, and also} other {Include unsent records, as for an exercise:}} {records, plural, =0 {} one {# record of your lists} other {# records of your lists}}{records, plural, =0 {} other {{patterns, plural, =0 {} other { and }}}}{patterns, plural, =0 {} one {# pattern} other {# patterns}} that no step in this file sends',
  'export.unsentRecords.shown': 'Include the unsent records that this file shows',
  'export.unsentRecords.needed':
    'This changed run sends records that the original run never sent. To export it, include the unsent records or turn on redaction.',
  'export.sentRecords': 'The steps contain {count, plural, one {# record} other {# records}} of your lists.',
  'export.experiment':
    '{state, select, whole {This file can be run again, because it includes your sandbox steps.} partial {This file can be run again, without the steps that involve data it leaves out.} redacted {A redacted file cannot be run again.} unexported {This file cannot be run again, because its steps need data that it leaves out.} older {This file cannot be run again, because the original has no sandbox steps.} tooLarge {This file cannot be run again, because the experiment is too large.} other {This file cannot be run again, because a step or a list is not valid.}}',
  'export.questions':
    '{isRedacted, select, true {A redacted file has no What if slides.} other {The file ends with {count, plural, one {# What if slide} other {# What if slides}}.}}',
  'export.questions.unsent': 'A slide that needs unsent records is left out, unless you include them.',
  'export.rewound':
    'You are viewing an earlier moment, but the file also includes everything that has happened since then.',
  'export.wholeRun': 'The file also includes the steps that come after the step that you are viewing.',
  'export.stepLimit':
    'A replay can have at most {count} steps. In a longer run, steps that repeat are omitted, starting with the oldest. To keep more steps of one topic, untick other topics.',
  'export.earlierSteps':
    'This file does not include the steps of earlier runs. To export an earlier run, open that run first.',
  'export.showSavedRuns': 'Show saved runs',
  'runName.demo':
    'Demo: {ending, select, recovered {recovery} rejected {zombie} compared {with and without fencing} other {unfinished}}',
  'runName.sandbox': 'Sandbox run',
  'runName.stored': 'The broker stored records from {client}',
  'unsavedRun.title': 'This run could not be saved',
  'unsavedRun.warning':
    'If you restart the lab now, you lose the recorded steps of this run and of the demo. If you are working in a temporary lab, you also lose its topics. To keep your work, press Cancel, fix the problem shown here and try again.',
  'unsavedRun.confirm': 'Restart without saving',

  'notes.title': 'Note',
  'notes.purpose': 'Anyone who opens your exported file sees this note when they reach this step or record.',
  'notes.list': 'Notes',
  'notes.empty':
    'There are no notes yet. To add a note, press the note button on the timeline, above a replay or in a record’s inspector.',
  'notes.atPosition': 'Add a note at this position',
  'notes.add': 'Add note',
  'notes.edit': 'Edit note',
  'notes.done': 'Done',
  'notes.delete': 'Delete note',
  'notes.deleted': 'The note was deleted.',
  'notes.undo': 'Undo',
  'notes.pin.record': '{partition}, offset {offset}',
  'notes.pin.replaced': '{partition}, offset {offset}, before the topic was deleted',
  'notes.pin.start': 'Before the first recorded event',
  'notes.unsaved':
    'Your notes could not be saved in the data folder. Fencepost keeps trying. To be sure of keeping them, export this run before you reload or close the window.',
  'notes.unexported':
    '{count, plural, one {# note} other {# notes}} of another source or run, never exported ({time})',
  'notes.omitted':
    '{count, plural, one {# note is} other {# notes are}} about a step or a record that is not in this file',
  'notes.attach': 'Attach to the records at the same offsets',
  'notes.discard': 'Delete these notes',
  'notes.discard.confirm': 'Delete permanently',
};
