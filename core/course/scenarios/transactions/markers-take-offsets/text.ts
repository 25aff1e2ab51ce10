import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C36: {
      statement:
        'Each partition in a transaction receives a marker (control message) at its next offset. Markers are never delivered to applications.',
      note: 'Each marker occupies one offset, so consumers see offset gaps. A marker has no sequence number (−1).',
    },
  },
  title: 'Transaction markers and offsets',
  checks: {
    next0: 'Marker in partition 0 (type@offset)',
    next1: 'Marker in partition 1 (type@offset)',
    untouched: 'Markers in unused partition 2',
    bytes: "Header fields of the marker's batch",
    deliveredUncommitted: 'read_uncommitted: offsets consumed from partition 0',
    endUncommitted: 'read_uncommitted: end offset',
    deliveredCommitted: 'read_committed: offsets consumed from partition 0',
    endCommitted: 'read_committed: end offset',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C36: {
      statement:
        '트랜잭션에 참여한 파티션마다 다음 오프셋에 마커(컨트롤 메시지)가 기록됩니다. 마커는 애플리케이션에 전달되지 않습니다.',
      note: '마커가 오프셋을 하나씩 차지하므로 컨슈머에게는 오프셋 일부가 빠진 것처럼 보입니다. 마커에는 시퀀스 번호가 없습니다(−1).',
    },
  },
  title: '트랜잭션 마커와 오프셋',
  checks: {
    next0: '파티션 0의 마커(종류@오프셋)',
    next1: '파티션 1의 마커(종류@오프셋)',
    untouched: '쓰지 않은 파티션 2의 마커',
    bytes: '마커 배치의 헤더 필드',
    deliveredUncommitted: 'read_uncommitted: 파티션 0에서 읽은 오프셋',
    endUncommitted: 'read_uncommitted: 끝 오프셋',
    deliveredCommitted: 'read_committed: 파티션 0에서 읽은 오프셋',
    endCommitted: 'read_committed: 끝 오프셋',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
