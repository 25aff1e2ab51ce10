import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  statement: 'A new coordinator completes a commit that the previous coordinator decided.',
  title: 'The coordinator fails during a commit',
  checks: {
    prepared: 'Transaction state when commitTransaction() has returned',
    hidden: 'Records consumed with read_committed before the marker',
    coordinator: 'Coordinator after the failure (broker ID)',
    loaded: "Transaction state in the new coordinator's log",
    marker: 'Markers in the partition (type@offset)',
    coordinatorEpoch: "The marker's coordinator epoch (leader epoch of the __transaction_state partition)",
    committed: 'Records consumed with read_committed',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  statement: '이전 코디네이터가 결정한 커밋은 새 코디네이터가 완료합니다.',
  title: '커밋 도중의 코디네이터 장애',
  checks: {
    prepared: 'commitTransaction() 반환 직후의 트랜잭션 상태',
    hidden: '마커가 기록되기 전에 read_committed로 읽은 레코드',
    coordinator: '장애 후의 코디네이터(브로커 ID)',
    loaded: '새 코디네이터의 로그에 있는 트랜잭션 상태',
    marker: '파티션의 마커(종류@오프셋)',
    coordinatorEpoch: '마커의 코디네이터 에포크(__transaction_state 파티션의 리더 에포크)',
    committed: 'read_committed로 읽은 레코드',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
