import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  title: 'A producer is killed mid-transaction',
  checks: {
    killed: 'Signal that ended the process',
    stillOpen: 'Transaction state after the kill',
    heldBack: 'Last stable offset (LSO): start of the open transaction',
    waited: "Error code of the new instance's first InitProducerId",
    aborted: 'Marker of the open transaction (type@offset, epoch)',
    epochs: 'New epoch (+1 for the abort, +1 for initialisation)',
    states: 'States in __transaction_state',
    committed: 'Records consumed with read_committed',
    all: 'Records consumed with read_uncommitted',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  title: '트랜잭션 도중 프로듀서 강제 종료',
  checks: {
    killed: '프로세스를 종료한 시그널',
    stillOpen: '강제 종료 후 트랜잭션 상태',
    heldBack: '마지막 안정 오프셋(LSO): 진행 중인 트랜잭션의 시작',
    waited: '새 프로듀서의 첫 InitProducerId 오류 코드',
    aborted: '진행 중이던 트랜잭션의 마커(종류@오프셋, 에포크)',
    epochs: '새 에포크(중단으로 +1, 초기화로 +1)',
    states: '__transaction_state에 기록된 상태',
    committed: 'read_committed로 읽은 레코드',
    all: 'read_uncommitted로 읽은 레코드',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
