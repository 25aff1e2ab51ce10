/** The English and Korean spellings of each term. Its definition is the message `term.<id>`. */
export const SPELLINGS = {
  broker: ['broker', '브로커'],
  cluster: ['cluster', '클러스터'],
  topic: ['topic', '토픽'],
  producer: ['producer', '프로듀서'],
  consumer: ['consumer', '컨슈머'],
  record: ['record', 'message', '레코드', '메시지'],
  loss: ['loss', 'lost', '유실', '손실', '소실'],
  partition: ['partition', '파티션'],
  offset: ['offset', '오프셋'],
  batch: ['batch', 'batches', '배치'],
  compression: ['compression', 'compression.type', '압축'],
  transaction: ['transaction', '트랜잭션'],
  consumerGroup: ['consumer group', 'group.id', '컨슈머 그룹'],
  replica: ['replica', '레플리카'],
  replicationFactor: ['replication factor', '복제 팩터'],
  retention: ['retention', '보존', '리텐션'],
  lso: ['LSO', 'last stable offset', '마지막 안정 오프셋'],
  hw: ['HW', 'high watermark', '하이 워터마크'],
  leo: ['LEO', 'log end offset', '로그 끝 오프셋'],
  isr: ['ISR'],
  elr: ['ELR'],
  minIsr: ['min.insync.replicas'],
  pid: ['PID', 'producer ID', '프로듀서 ID'],
  epoch: ['epoch', 'current epoch', '에포크', '현재 에포크'],
  leaderEpoch: ['leader epoch', '리더 에포크'],
  coordinatorEpoch: ['coordinator epoch', '코디네이터 에포크'],
  sequence: ['sequence number', 'sequence', 'seq', '시퀀스 번호', '시퀀스'],
  transactionalId: ['transactional.id', 'transactional ID', 'TID', '트랜잭션 ID'],
  fencing: ['fencing', 'fenced', '펜싱'],
  groupFencing: ['group fencing', '그룹 펜싱'],
  fencedBroker: ['fenced broker', '펜싱된 브로커'],
  zombie: ['zombie', '좀비'],
  coordinator: ['coordinator', '코디네이터'],
  marker: ['marker', 'control record', '마커', '컨트롤 메시지'],
  twoPhaseCommit: ['two-phase commit', '2PC', '2단계 커밋', '두 단계 커밋'],
  transactionVersion: ['transaction.version', 'TV1', 'TV2'],
  readCommitted: ['read_committed'],
  readUncommitted: ['read_uncommitted'],
  idempotence: [
    'enable.idempotence',
    'idempotence',
    'idempotent',
    '멱등성',
    '중복 없는 전송',
    '중복 없이 전송',
  ],
  ack: ['ACK'],
  acks: ['acks'],
  atMostOnce: ['at most once', '최대 한 번 전송'],
  atLeastOnce: ['at least once', '적어도 한 번 전송', '최소 한 번'],
  exactlyOnce: ['exactly once', 'EOS', '정확히 한 번 전송'],
  partitioner: ['partitioner', '파티셔너'],
  sticky: ['sticky', '스티키'],
  accumulator: ['accumulator', 'RecordAccumulator', '어큐뮬레이터'],
  batchSize: ['batch.size'],
  lingerMs: ['linger.ms'],
  bufferMemory: ['buffer.memory'],
  lag: ['lag', '랙'],
  committedOffset: ['committed offset', '커밋된 오프셋'],
  pendingOffset: ['pending offset', '커밋 대기 오프셋'],
  rebalance: ['rebalance', 'rebalancing', '리밸런스', '리밸런싱'],
  generation: ['generation', '세대'],
  heartbeat: ['heartbeat', '하트비트'],
  sessionTimeout: ['session timeout', 'session.timeout.ms', '세션 타임아웃'],
  maxPollInterval: ['max.poll.interval.ms'],
  autoCommit: ['automatic commit', 'auto-commit', 'enable.auto.commit', '자동 커밋', '오토 커밋'],
  poisonPill: [
    'poison pill',
    'poison record',
    'record that always fails',
    '포이즌 필',
    '항상 실패하는 레코드',
  ],
  deadLetter: [
    'dead-letter topic',
    'dead-letter queue',
    'dead-letter',
    'dead letter',
    'DLT',
    'DLQ',
    '데드 레터 토픽',
    '데드 레터',
  ],
  outbox: ['outbox', 'transactional outbox', '아웃박스'],
  consumerProtocol: ['KIP-848'],
  correlationId: ['correlation ID', '상관관계 ID'],
  segment: ['segment', '세그먼트'],
  producerSnapshot: ['producer snapshot', '프로듀서 스냅샷'],
  compaction: ['compaction', '컴팩션'],
  tombstone: ['tombstone', '툼스톤'],
  crc: ['CRC', 'CRC-32C'],
};

/** A Kafka term that has a definition. */
export type TermId = keyof typeof SPELLINGS;

/** The terms that only the glossary defines, because they are too frequent to underline. */
const UNMARKED: readonly TermId[] = [
  'broker',
  'cluster',
  'topic',
  'producer',
  'consumer',
  'record',
  'loss',
  'partition',
  'offset',
  'batch',
  'compression',
  'transaction',
  'consumerGroup',
  'replica',
  'retention',
];

/** A piece of text: a term that gets a definition, or the text between such terms. */
interface TextPart {
  readonly text: string;
  readonly term?: TermId;
}

const TERMS = new Map(
  (Object.keys(SPELLINGS) as TermId[]).flatMap((id) =>
    SPELLINGS[id].map((spelling) => [spelling.toLowerCase(), id] as const),
  ),
);
const LONGEST_FIRST = [...TERMS.keys()]
  .sort((a, b) => b.length - a.length)
  .join('|')
  .replaceAll('.', '\\.');
/** The words after “sequence” which show that it means the sequence diagram, not a sequence number. */
const VIEW_NOUN = ' (?:tab\\b|diagram|탭|다이어그램)';
/** Matches a term, except inside a name such as `zombie-1` or `segment.bytes`. A plural ending or a Korean particle may follow. */
const TERM_PATTERN = new RegExp(`(?<![\\p{L}\\d_./-])(${LONGEST_FIRST})s?(?![.-]?\\w|${VIEW_NOUN})`, 'giu');

/** Returns every occurrence of a term in a text. */
export function findTerms(text: string): readonly { term: TermId; match: string; index: number }[] {
  return [...text.matchAll(TERM_PATTERN)].flatMap(({ 0: match, 1: spelling = '', index }) => {
    // Match `ACKs` case-sensitively, to distinguish the plural of ACK from the `acks` setting.
    const term = match === 'ACKs' ? 'ack' : TERMS.get(spelling.toLowerCase());
    return term === undefined ? [] : { term, match, index };
  });
}

/** Splits text at the first occurrence of each term. The parts add up to the original text. */
export function splitTerms(text: string): readonly TextPart[] {
  const parts: TextPart[] = [];
  let end = 0;
  for (const { term, match, index } of findTerms(text)) {
    if (UNMARKED.includes(term) || parts.some((part) => part.term === term)) continue;
    parts.push({ text: text.slice(end, index) }, { text: match, term });
    end = index + match.length;
  }
  return [...parts, { text: text.slice(end) }].filter((part) => part.text !== '');
}
