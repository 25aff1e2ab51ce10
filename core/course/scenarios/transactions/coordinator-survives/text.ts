import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C43: {
      statement:
        'The coordinator logs every state change in __transaction_state, so it can recover after a crash.',
      note: 'If PrepareCommit is in the log, the restarted coordinator writes the markers again and completes the commit.',
    },
  },
  title: 'The coordinator is killed during a commit',
  checks: {
    life: 'States in __transaction_state',
    answered: 'Result of committing o-3',
    noMarker: 'Before the kill: records and markers',
    decidedOnDisk: 'After the kill: states logged for the producer of o-3',
    openOnDisk: 'After the kill: states logged for the producer of o-2',
    decidedAfter: 'After the restart: states logged for the producer of o-3',
    markerAfter: 'After the restart: records and markers',
    openAnswered: 'Result of committing o-2',
    openAfter: 'After its commit: states logged for the producer of o-2',
    next: 'Result of the next transaction',
    committed: 'Records consumed with read_committed',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C43: {
      statement:
        '코디네이터는 모든 상태 변화를 __transaction_state에 기록하므로 장애 후에도 복구할 수 있습니다.',
      note: '로그에 PrepareCommit이 있으면 재시작한 코디네이터가 마커를 다시 쓰고 커밋을 완료합니다.',
    },
  },
  title: '커밋 도중 코디네이터 강제 종료',
  checks: {
    life: '__transaction_state에 기록된 상태',
    answered: 'o-3 커밋의 결과',
    noMarker: '강제 종료 전: 레코드와 마커',
    decidedOnDisk: '강제 종료 후: o-3 프로듀서의 상태 기록',
    openOnDisk: '강제 종료 후: o-2 프로듀서의 상태 기록',
    decidedAfter: '재시작 후: o-3 프로듀서의 상태 기록',
    markerAfter: '재시작 후: 레코드와 마커',
    openAnswered: 'o-2 커밋의 결과',
    openAfter: '커밋 후: o-2 프로듀서의 상태 기록',
    next: '다음 트랜잭션의 결과',
    committed: 'read_committed로 읽은 레코드',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
