import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C39: {
      statement:
        'A higher epoch fences the zombie producer: its writes are rejected and its open transaction is aborted.',
      note: 'The zombie detects this only on its next request. The partition leader returns INVALID_PRODUCER_EPOCH (47) and the coordinator PRODUCER_FENCED (90). Before 2.7, both returned 47.',
    },
  },
  title: 'A zombie producer resumes',
  checks: {
    stopped: 'Processes that the OS reports as paused',
    waited: "Error code of the new instance's first InitProducerId",
    aborted: 'Marker of the open transaction (type@offset, epoch)',
    produce: "Error code of the zombie's Produce",
    endTxn: "Error code of the zombie's EndTxn",
    fatal: "Result of the zombie's abortTransaction()",
    nothingWritten: 'Records in the log, to which the zombie added nothing',
    committed: 'Records consumed with read_committed',
    all: 'Records consumed with read_uncommitted',
    endTxnBefore27: 'Error code of EndTxn v1, as a client before 2.7 sends it',
    initBefore27: 'Error code of InitProducerId v3, as a client before 2.7 sends it',
    twinGoesOn: "Result of the second instance's next transaction",
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C39: {
      statement:
        '에포크가 올라가면 좀비 프로듀서는 펜싱됩니다. 쓰기는 거부되고 진행 중이던 트랜잭션은 중단됩니다.',
      note: '좀비는 다음 요청을 보낼 때 비로소 오류를 받습니다. 파티션 리더는 INVALID_PRODUCER_EPOCH(47), 코디네이터는 PRODUCER_FENCED(90)를 반환합니다. 2.7 미만에서는 둘 다 47입니다.',
    },
  },
  title: '좀비 프로듀서가 재개될 때',
  checks: {
    stopped: 'OS에서 일시 정지로 확인된 프로세스 수',
    waited: '새 프로듀서의 첫 InitProducerId 오류 코드',
    aborted: '진행 중이던 트랜잭션의 마커(종류@오프셋, 에포크)',
    produce: '좀비의 Produce 오류 코드',
    endTxn: '좀비의 EndTxn 오류 코드',
    fatal: '좀비의 abortTransaction() 결과',
    nothingWritten: '좀비의 쓰기가 거부된 뒤 로그의 레코드',
    committed: 'read_committed로 읽은 레코드',
    all: 'read_uncommitted로 읽은 레코드',
    endTxnBefore27: '2.7 미만 클라이언트가 보내는 EndTxn v1의 오류 코드',
    initBefore27: '2.7 미만 클라이언트가 보내는 InitProducerId v3의 오류 코드',
    twinGoesOn: '새 프로듀서의 다음 트랜잭션 결과',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
