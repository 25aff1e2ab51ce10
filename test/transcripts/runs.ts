import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';

/** A sandbox run with a transcript. */
export interface Run {
  /** Separated by commas; see `TranscriptUser`. Of two partitions, the key `dave` selects the first and `alice` the second. */
  readonly actions: string;
  readonly brokerCount?: BrokerCount;
  readonly brokerConfig?: { readonly [name: string]: string };
  /** Lists only the faults and the live headline, for a run with automatic traffic. */
  readonly hidesRoutine?: boolean;
}

const OPEN = 'topic 1, producer shop, A send';
const OPEN_IN_TWO = 'topic 2, producer shop, A send, A send alice';
const PLAIN = 'enable.idempotence=false';
const IN_TWO_TOPICS = `producer shop, A list orders+audit, A sendNext, A commit, A sendNext, A abort,
  A sendNext, A kill, A startSecondInstance, B sendNext, B startSecondInstance, B sendNext, C sendNext, C commit`;
const deliver = (count: number, position = '') => Array(count).fill(`deliver ${position}`.trim()).join(', ');

/** By file name. */
export const RUNS: { readonly [name: string]: Run } = {
  'commit-and-abort': {
    actions: `${OPEN_IN_TWO}, producer refund, B send, B commit, A commit, A send k-{n} 4, A abort,
      inject EndTxn loseResponse, A send, A commit, wait 4, A kill, A restart, deleteTopic`,
  },
  'waiting-records': {
    actions: `${OPEN}, producer refund, producer, B send, C send, A commit, B abort, A send, B send, B abort, A commit,
      A send, C send, B send, A kill, skipToTimeout shop`,
  },
  kill: {
    actions: `${OPEN}, A kill, A restart, A send, A kill, A startSecondInstance, B kill, B startSecondInstance`,
  },
  zombie: {
    actions: `${OPEN}, A pause, A startSecondInstance, A resume, A send, A abort, B send, B commit, B startSecondInstance, B send`,
  },
  'zombie-tv1': { actions: `TV1, ${OPEN}, A commit, A send, A startSecondInstance, A commit` },
  'moved-keys': {
    actions: `topic 3, producer, A send alice, A send bob, A send dave, grow 4, wait 11, A send alice, A send bob, A send dave,
      producer partitioner.class=RoundRobinPartitioner, B send erin, B send erin`,
  },
  'two-topics': { actions: IN_TWO_TOPICS },
  'two-topics-plain': { actions: 'producer, A list orders+audit, A sendNext, A sendNext' },
  'two-topics-tv1': {
    actions: `TV1, ${IN_TWO_TOPICS}, C step, C sendNext, ${deliver(4)}, C commit, ${deliver(3)}`,
  },
  timeout: {
    actions: `TV1, ${OPEN}, skipToTimeout shop, A send, A abort, A kill, A restart, A send, skipToTimeout shop, A startSecondInstance, A commit`,
  },
  'timers-after-a-click': {
    actions: `${OPEN}, consumer, wait 1, B kill, wait 7, A startSecondInstance, A send, wait 3, wait 6,
      producer refund timeoutMs=1000, D send, C send, wait 6, wait 3`,
  },
  lingering: {
    actions:
      'topic 1, producer linger.ms=60000 batch.size=100, A send, A send k 2, A send k-{n}, A send, wait 61',
  },
  'lost-messages': {
    actions: `topic 1, producer, inject Produce loseResponse, A send, wait 4, inject Produce loseRequest, A send, wait 4,
      producer ${PLAIN}, inject Produce loseResponse, B send, wait 4,
      producer ${PLAIN} acks=0, inject Produce loseRequest, C send, inject Produce error error=NOT_LEADER_OR_FOLLOWER, C send`,
  },
  errors: {
    actions: `TV1, ${OPEN}, inject Produce error error=OUT_OF_ORDER_SEQUENCE_NUMBER, A send, A abort,
      inject Produce disconnect, A send, abortAsAdmin, producer max.request.size=50, B send`,
  },
  'held-messages': {
    actions: `topic 1, producer shop, inject Produce hold phase=response, A send, deliver, inject Produce hold, A send, lose,
      inject EndTxn hold, A commit, wait 4, deliver, A send, inject EndTxn hold, A commit, wait 4, A send, deliver`,
  },
  'held-offsets': {
    actions: 'topic 1, producer, A send, consumer, wait 4, inject OffsetCommit hold, B commit, deliver',
  },
  'late-end-tv1': { actions: `TV1, ${OPEN}, inject EndTxn hold, A abort, wait 4, A send, deliver` },
  'repeated-end': {
    actions: `${OPEN}, delay EndTxn 6, A commit, wait 4, A send, wait 1, delay EndTxn 6, A abort, wait 4, A send, wait 1`,
  },
  'auto-send': {
    hidesRoutine: true,
    actions: `${OPEN}, producer refund, B startAuto 1, wait 9, A kill, wait 9, B stopAuto, producer, C startAuto 2, wait 6`,
  },
  consumers: {
    actions: `topic 2, producer, A startAuto 1, wait 1, A startAuto 2, A stopAuto, consumer, wait 4, B commit, consumer, wait 4, B kill, wait 14,
      C kill, consumer, wait 14`,
  },
  'consumer-waits': {
    actions: `topic 1, consumer, wait 4, consumer, wait 4, A pause, A resume, wait 3, A kill, A restart, wait 1, A kill, wait 14`,
  },
  'program-starts-at-end': { actions: 'topic 1, producer, A send, java1 poll 5, A send' },
  'program-misses-topic': { actions: 'topic 1, producer, A send, java1 poll 5 paymnets, A send' },
  'first-batch-rejected': {
    actions: `topic 1, producer batch.size=1 linger.ms=0 delivery.timeout.ms=8000, inject Produce error error=NOT_ENOUGH_REPLICAS, A send dave 3, wait 9`,
  },
  'first-batch-retried': {
    actions: `topic 1, producer batch.size=1 linger.ms=0 enable.idempotence=false, inject Produce error error=NOT_ENOUGH_REPLICAS, A send dave 3, wait 2`,
  },
  processor: {
    actions: `topic 1, producer, A send, processor enricher, wait 4, B commit, A send, B kill, B restart, B commit,
      inject TxnOffsetCommit hold, A send, B kill, wait 12, deliver`,
  },
  'processor-without-transactions': {
    actions: 'topic 1, producer, A send, processor, wait 4, B kill, B restart',
  },
  compaction: {
    actions: `topic 1, configure cleanup.policy=compact, producer shop, A send, A send, A tombstone alice, A commit, clean,
      A send, roll, clean, A abort, configure min.compaction.lag.ms=60000, roll, clean,
      configure min.compaction.lag.ms=0, clean, clean, configure min.cleanable.dirty.ratio=0.9, A send bob, A commit, roll, clean,
      configure min.cleanable.dirty.ratio=0, clean`,
  },
  'expired-tombstones': {
    actions: `topic 1, configure cleanup.policy=compact delete.retention.ms=1, producer shop, A send dave 2, A abort,
      A send dave 2, A tombstone, A commit, roll, clean, A send bob, A commit, roll, clean, A send bob, A commit, roll, clean`,
  },
  retention: {
    actions: `${OPEN}, clean, configure retention.ms=1, clean, clean, A commit,
      configure retention.ms=-1 retention.bytes=0, A send, clean, A abort`,
  },
  outage: {
    actions: `${OPEN}, broker crash, broker start, broker stop, A commit, broker start, wait 2, A send, relaunch, producer shop`,
  },
  'remote-cluster': {
    actions: `connect, ${OPEN}, A commit, A send, A abort, A send, A startSecondInstance, A commit`,
  },

  failover: {
    brokerCount: 3,
    actions: `topic 1, producer ${PLAIN} acks=1, A send, hold replication, A send, broker crash 1, clearFaults,
      broker start 1, wait 3, broker pause 3, broker resume 3`,
  },
  'cluster-outage': { brokerCount: 3, actions: 'topic 1, broker crash, broker start, broker stop' },
  'unclean-election': {
    brokerCount: 3,
    brokerConfig: { 'unclean.leader.election.enable': 'true' },
    actions: `topic 2, producer ${PLAIN} acks=0, broker stop 2, broker stop 3, A send, broker crash 1, broker start 2`,
  },
  'no-leader': {
    brokerCount: 3,
    actions:
      'topic 1 minIsr=2, producer, broker stop 2, broker stop 3, A send, A kill, broker stop 1, broker start 2',
  },
  'held-markers': {
    brokerCount: 3,
    actions: `${OPEN}, hold markers, A commit, A kill, clearFaults,
      A restart, A send, delay WriteTxnMarkers 1, A commit, wait 1`,
  },
  'unreplicated-decision': {
    brokerCount: 3,
    actions: `${OPEN}, hold replication, A abort, clearFaults, A send,
      hold replication, A commit, A kill, broker crash coordinator, clearFaults, A restart, wait 1`,
  },

  'steps-tv1': {
    actions: `TV1, topic 2, stepping on, producer shop, ${deliver(2)}, A send k-{n} 4, ${deliver(4)}, A commit, ${deliver(4)}, stepping off`,
  },
  'steps-kill-after-decision': {
    actions: `${OPEN}, A step, A commit, deliver, A kill, deliver, A startSecondInstance, deliver 2, ${deliver(4)}`,
  },
  'steps-late-write': {
    actions: `${OPEN}, A step, A send, A kill, A restart, ${deliver(5, '2')}, deliver, A send, A kill, deliver`,
  },
  'steps-losses': {
    actions: `${OPEN}, A step, A send, lose, deliver, lose, deliver, timeOut, ${deliver(3)}, A abort, deliver, A pause, deliver,
      lose, deliver, lose, ${deliver(2)}`,
  },
  'steps-lost-first-epoch': {
    actions: 'topic 1, producer shop, A step, A startSecondInstance, deliver, lose, stepping off',
  },
  'steps-unreplicated-commit': {
    brokerCount: 3,
    actions: `${OPEN}, hold replication, A step, A commit, deliver, wait 4, A kill`,
  },
  'steps-many-partitions': {
    actions: `TV1, topic 22, producer shop linger.ms=100, A step, A send k-{n} 99, ${deliver(4)}, A commit, ${deliver(3)}, stepping off, deleteTopic`,
  },
  'steps-outage': {
    actions: `${OPEN}, A step, A send, broker crash, broker start, wait 1, abortAsAdmin`,
  },
  'steps-unsent-record': { actions: 'topic 1, producer shop, A step, A send, A send, A abort, stepping off' },
  'steps-processor': {
    actions: `TV1, topic 1, producer, processor enricher, wait 4, B step, A send, ${deliver(8)}, B commit, stepping off`,
  },
  'steps-beside-others': {
    actions:
      'topic 1, producer, producer, A step, B send, inject Produce hold, B send, A send, stepping off, deliver',
  },
  'steps-blocked': {
    brokerCount: 3,
    actions: `${OPEN}, A step, A send, broker pause 1, deliver, broker resume 1, deliver, A abort, ${deliver(2)}, A send, deliver 2,
      A startSecondInstance, deliver 2, A kill`,
  },
  'steps-new-coordinator': {
    brokerCount: 3,
    actions: `${OPEN_IN_TWO}, A step, A commit, ${deliver(2)}, deliver, deliver 2, broker crash coordinator, wait 1, ${deliver(2, '2')}, deliver`,
  },

  'program-outcomes': {
    actions: `topic 1, java1 start till, java1 send, java1 commit, java1 close, java1 start till, java1 send, java1 abort, java1 close,
      java1 start, java1 send, java1 close, wait 9, java1 start till, java1 send, java1 dropConnections, java1 send, java1 kill,
      skipToTimeout till`,
  },
  'program-offsets': {
    actions:
      'topic 1, java1 start till, java1 send, java1 commit, java1 sendOffsets, java1 commit, wait 9, java1 sendOffsets, java1 abort',
  },
  'program-started-twice': {
    actions: `topic 1, java1 start till, java1 send, java2 start till, java2 send, wait 9, java1 commit, java1 close, java2 commit, wait 9,
      java2 send, java2 abort, java1 start till, java2 close`,
  },
  'program-killed-in-end': {
    brokerCount: 3,
    actions: `topic 1, java1 start till, java1 send, hold replication, java1 commit, java1 kill, clearFaults, wait 8,
      java1 start till, java1 send, stepping on, java1 abort, deliver, java1 kill`,
  },
  'program-killed-in-retry': {
    brokerCount: 3,
    brokerConfig: { 'replica.lag.time.max.ms': '60000' },
    actions:
      'topic 1, java1 start till, java1 send, hold replication, stepping on, java1 commit, deliver, wait 31, java1 kill',
  },
  'program-rebuilds-retry': {
    actions: `topic 1, inject Produce loseResponse, batch m1, batch m1+m2,
      inject Produce loseResponse, batch m3 sequence=0, batch m4 sequence=0, batch m3 sequence=1,
      inject Produce loseResponse, batch m5 sequence=2, batch m5 sequence=0 pid=8`,
  },
  'program-stepped': {
    actions: `topic 1, java1 start till-1, java1 send, stepping on, java1 commit, deliver, java1 kill, ${deliver(3)},
      java1 start till-2, ${deliver(2)}, java1 send, wait 31, java1 kill, stepping off`,
  },
};
