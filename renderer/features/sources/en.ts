/** English text for selecting and opening sources. */
export const sourcesEn = {
  'open.action': 'Open a directory or file',
  'open.title': 'Open read-only',
  'open.body':
    'Open a log directory, a partition directory, a .log, .index, .timeindex, .txnindex or .snapshot file, a checkpoint or a log snapshot (.fence). Files are not modified or locked, so the broker can keep running.',
  'open.path': 'path on this machine',
  'open.go': 'Open',
  'open.chooseFile': 'Choose a file',
  'open.chooseDirectory': 'Choose a directory',
  'open.noPath': 'The browser does not provide the path of {name}. Enter its path on this machine.',
  'open.drop': 'Drop to open read-only. Files are not modified.',
  'open.close': 'Close {name}',

  'source.label': 'Source',
  'source.choose': 'Choose the source',
  'source.switchTo': 'Switch source: {name}',
  'source.kind.lab': 'This lab',
  'source.kind.directory': 'Log files',
  'source.kind.snapshot': 'Log snapshot',
  'source.kind.remote': 'Remote cluster',
  'source.lab.hint': 'The built-in broker',
  'source.directory.hint': 'Kafka log files, read-only',
  'source.openSnapshot': 'Open a log snapshot',
  'source.snapshot.hint': 'A .fence file, read-only',
  'source.export': 'Export a log snapshot',
  'source.disconnect': 'Disconnect from {name}',
  'source.readOnly': 'read-only',
  'source.writable': 'writable',
  'source.allowWriting': 'Allow writing',
  'source.stale': 'refresh failed',
  'source.asOf': 'as of {time}',
  'source.asOf.hint':
    'Ages are measured up to this time: the newest record, or the export from a running broker.',
  'source.openAt': 'The transaction was still open at {time}, where this data ends.',
  'source.unavailable': 'Not available for this source',
  'source.useLab': 'Switch to this lab',
  'source.needsCluster': 'The demo and the sandbox run producers, which need a running broker.',
  'source.needsLab':
    'Scenarios and experiments inject faults and observe the broker from inside, so they run only on the built-in broker.',
  'source.lacksTopic':
    '{kind, select, snapshot {This snapshot has no {topic} partition. Either the cluster never wrote to that topic, or it was not exported.} other {These files include no {topic} partition. Open the whole log directory of the coordinator’s broker, or connect to the cluster.}}',
  'source.lacksRequests':
    '{kind, select, remote {Kafka does not expose other clients’ requests.} snapshot {This snapshot was exported without its requests or timeline.} other {Log files do not store requests.}} To capture them, point your client at the built-in broker.',
  'source.lacksTimeline':
    '{kind, select, remote {A remote cluster reports no events. Producers that you run there from Lab appear here.} snapshot {This snapshot has no recorded events. Logs and Transactions show the stored history.} other {Log files store no events. Logs and Transactions show the stored history.}}',
  'source.noPartitions':
    '{kind, select, remote {The cluster has no topic that this user may describe.} other {This source contains no partition logs.}}',
  'source.noGroups':
    '{kind, select, remote {The cluster has no group that this user may describe.} other {The __consumer_offsets partitions in this source contain no group.}}',
  'source.cannotExport': 'Open a log directory or a partition directory to export it as a snapshot.',
};
