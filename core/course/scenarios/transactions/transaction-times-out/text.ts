import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C34: {
      statement: 'The coordinator aborts a transaction that does not end within its timeout.',
      note: 'By default, the timeout is 1 minute, may be up to 15 minutes and is checked every 10 seconds. Before KIP-890 the producer is fenced; with it, the producer can abort and continue.',
    },
  },
  title: 'A transaction times out',
  checks: {
    marker: 'Marker (type@offset)',
    epoch: "Marker's epoch (producer's epoch + 1)",
    states: 'States in __transaction_state',
    delivered: 'Records consumed with read_committed ([] is empty)',
    endTxn: 'EndTxn error code',
    next: 'Error when the producer continues',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C34: {
      statement: '타임아웃 안에 끝나지 않은 트랜잭션은 코디네이터가 중단합니다.',
      note: '기본 설정에서 타임아웃은 1분, 상한은 15분이고 10초마다 검사합니다. KIP-890 이전에는 프로듀서가 펜싱되지만, 이후에는 트랜잭션을 중단하고 같은 프로듀서를 계속 쓸 수 있습니다.',
    },
  },
  title: '트랜잭션 타임아웃',
  checks: {
    marker: '마커(종류@오프셋)',
    epoch: '마커의 에포크(프로듀서 에포크 + 1)',
    states: '__transaction_state에 기록된 상태',
    delivered: 'read_committed로 읽은 레코드([]는 없음)',
    endTxn: 'EndTxn 오류 코드',
    next: '프로듀서가 계속 진행할 때의 오류',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
