/** English text for the timeline. */
export const timelineEn = {
  'burst.on': '{summary} on {partition}',
  'burst.appends': '{count, plural, one {# append} other {# appends}}',
  'burst.markers': '{count, plural, one {# marker} other {# markers}}',
  'burst.both':
    '{appends, plural, one {# append} other {# appends}}, {markers, plural, one {# marker} other {# markers}}',

  'timeline.name': 'Timeline',
  'timeline.drawing':
    'Timeline of processes, requests, coordinator states and appends. The same events are in the event list (Shift+T).',
  'timeline.everything': 'all',
  'timeline.filters': 'Events shown',
  'timeline.frames': 'requests',
  'timeline.pid': 'PID {producerId}',
  'timeline.moreRows': '{count, plural, one {# more row} other {# more rows}}',
  'timeline.fewer': 'fewer rows',
  'timeline.fit': 'Zoom to fit all events',
  'timeline.zoomIn': 'Zoom in',
  'timeline.zoomOut': 'Zoom out',
  'timeline.fold': 'Collapse the timeline',
  'timeline.unfold': 'Expand the timeline',
  'timeline.viewing': 'viewing state at {time}',
  'timeline.backToNow': 'Back to now',
  'timeline.eventList': 'Event list',
  'timeline.paused': 'paused {seconds} s',
  'timeline.seconds': '{n} s',
  'timeline.empty': 'No events yet.',
  'timeline.kind': 'kind',
  'timeline.source': 'source',
  'timeline.description': 'description',
  'timeline.kindProcess': 'process',
  'timeline.kindRequest': 'request',
  'timeline.kindState': 'coordinator',
  'timeline.kindAppend': 'append',
  'timeline.describeRequest':
    '{api} v{version} from {client}{code, select, none {} other { returned {code}}}, {took} ms',
  'timeline.cluster': 'brokers',
  'timeline.kindFault': 'fault',
  'timeline.describeFault':
    '{api} {action, select, loseRequest {request lost} loseResponse {response lost} hold {held} delay {delayed} disconnect {disconnected} other {failed}} by an injected fault',
  'timeline.kindBroker': 'broker',
  'timeline.kindReplica': 'replication',
  'timeline.describeBroker':
    'Broker {nodeId} {state, select, paused {paused} stopped {stopped} crashed {crashed} other {running}}',
  'timeline.describeLeader':
    '{partition}: {leader, plural, =-1 {no leader} other {leader is broker {leader}}}{isUnclean, select, true { (unclean election)} other {}}, leader epoch {leaderEpoch}, ISR [{isr}]',
  'timeline.describeTruncation':
    'Broker {nodeId} truncated {partition} to match the leader: LEO {from} → {to}',
  'timeline.describeState': '{state}, PID {producerId}, epoch {epoch}',
  'timeline.describeProcess': '{process} {state}',
  'timeline.describeAppend':
    '{mark}{offsetCount, plural, =0 {} one { at offset {offsets}} other { at offsets {offsets}}}{hasProducer, select, yes {, PID {producerId}, epoch {epoch}} other {}}',
  'timeline.transactional': 'transactional records',
  'timeline.deduplicated': 'deduplicated retry',
  'timeline.connection': 'connection {connection}',
  'timeline.process': 'producer {process}',
};
