import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C36: {
      statement:
        'Each partition in a transaction receives a marker (control message) at its next offset. Markers are never delivered to applications.',
      short: 'A marker occupies an offset',
      note: 'Each marker occupies one offset, so consumers see offset gaps. A marker has no sequence number (−1).',
    },
  },
  title: 'Transaction markers and offsets',
  intro:
    "A transaction writes three records to two of a topic's three partitions and commits. The topic is then consumed at both isolation levels.",
  result: 'The marker occupies offset {gap}, and no application receives it.',
  cause: 'Each partition in the transaction receives one marker. Consumers skip it at both isolation levels.',
  keywords: ['marker', 'control message', 'control record', 'WriteTxnMarkers', 'offset gap'],
  parameters: { partitions: 'Partitions in the transaction' },
  stepLabels: { write: 'Send records', markers: 'Commit', gap: 'Offset gap' },
  steps: {
    write: 'A producer sends two records to partition 0 and one to partition 1.',
    markers: 'The transaction commits. The marker in partition 0 is at offset {markerOffset}.',
    gap: 'It commits one more record. Consumers skip offset {gap}.',
  },
  checks: {
    next0: 'Marker in partition 0 (type@offset)',
    next1: 'Marker in partition 1 (type@offset)',
    untouched: 'Markers in unused partition 2 ([] is empty)',
    bytes: "Header fields of the marker's batch",
    deliveredUncommitted: 'read_uncommitted: offsets consumed from partition 0',
    endUncommitted: 'read_uncommitted: end offset',
    deliveredCommitted: 'read_committed: offsets consumed from partition 0',
    endCommitted: 'read_committed: end offset',
  },
  question: {
    prompt: 'How many markers does the commit write?',
    options: {
      two: { label: 'Two', reason: 'Each partition in the transaction receives one marker.' },
      three: {
        label: 'Three',
        reason: 'There is one marker per partition written to, regardless of the record count.',
      },
      none: {
        label: 'None',
        reason: 'Consumers need markers to distinguish committed records from aborted ones.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C36: {
      statement:
        '트랜잭션에 참여한 파티션마다 다음 오프셋에 마커(컨트롤 메시지)가 기록됩니다. 마커는 애플리케이션에 전달되지 않습니다.',
      short: '마커도 오프셋을 차지',
      note: '마커가 오프셋을 하나씩 차지하므로 컨슈머에는 오프셋이 건너뛴 것처럼 보입니다. 마커에는 시퀀스 번호가 없습니다(−1).',
    },
  },
  title: '트랜잭션 마커와 오프셋',
  intro: '파티션 3개 중 2개에 레코드 3개를 쓰고 커밋한 뒤, 두 격리 수준으로 토픽을 읽습니다.',
  result: '마커는 {gap}번 오프셋을 차지하지만 애플리케이션에는 전달되지 않습니다.',
  cause:
    '트랜잭션에 참여한 파티션마다 마커가 하나씩 기록되고, 컨슈머는 격리 수준과 관계없이 이를 건너뜁니다.',
  keywords: ['마커', '컨트롤 메시지', '컨트롤 레코드', '커밋 표시', '오프셋 증가'],
  parameters: { partitions: '트랜잭션의 파티션 수' },
  stepLabels: { write: '레코드 전송', markers: '커밋', gap: '오프셋 건너뜀' },
  steps: {
    write: '파티션 0에 레코드 2개, 파티션 1에 1개를 보냅니다.',
    markers: '커밋합니다. 파티션 0의 마커 오프셋은 {markerOffset}입니다.',
    gap: '레코드를 하나 더 커밋합니다. 컨슈머는 {gap}번 오프셋을 건너뜁니다.',
  },
  checks: {
    next0: '파티션 0의 마커(종류@오프셋)',
    next1: '파티션 1의 마커(종류@오프셋)',
    untouched: '쓰지 않은 파티션 2의 마커([]는 없음)',
    bytes: '마커 배치의 헤더 필드',
    deliveredUncommitted: 'read_uncommitted: 파티션 0에서 읽은 오프셋',
    endUncommitted: 'read_uncommitted: 끝 오프셋',
    deliveredCommitted: 'read_committed: 파티션 0에서 읽은 오프셋',
    endCommitted: 'read_committed: 끝 오프셋',
  },
  question: {
    prompt: '커밋하면 마커가 몇 개 기록될까요?',
    options: {
      two: { label: '2개', reason: '트랜잭션에 참여한 파티션마다 하나씩 기록됩니다.' },
      three: { label: '3개', reason: '레코드 수와 관계없이, 실제로 쓴 파티션에만 하나씩 기록됩니다.' },
      none: { label: '0개', reason: '커밋된 레코드와 중단된 레코드를 구분하려면 마커가 필요합니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
