import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C35: {
      statement: 'EndTxn writes PrepareCommit or PrepareAbort to the transaction log.',
      note: 'The outcome is then final, even if a failure follows.',
    },
    C37: {
      statement: 'After all markers are written, the coordinator logs CompleteCommit or CompleteAbort.',
      note: 'commitTransaction() returns once PrepareCommit is logged, so consumers may see the records slightly later.',
    },
  },
  title: 'The two-phase commit',
  checks: {
    prepareCommit: 'Commit: state logged on EndTxn',
    partitionsCommit: 'Commit: partitions that need a marker',
    answeredCommit: 'Commit: order of the log write and the response',
    completeCommit: 'Commit: state logged after the markers',
    leftCommit: 'Commit: remaining partitions',
    orderCommit: 'Commit: order of states and markers',
    prepareAbort: 'Abort: state logged on EndTxn',
    partitionsAbort: 'Abort: partitions that need a marker',
    answeredAbort: 'Abort: order of the log write and the response',
    completeAbort: 'Abort: state logged after the markers',
    leftAbort: 'Abort: remaining partitions',
    orderAbort: 'Abort: order of states and markers',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C35: {
      statement: '코디네이터는 EndTxn을 받으면 트랜잭션 로그에 PrepareCommit 또는 PrepareAbort를 기록합니다.',
      note: '이때 결과가 확정되며, 이후 장애가 나도 바뀌지 않습니다.',
    },
    C37: {
      statement: '마커를 모두 쓰면 코디네이터가 CompleteCommit 또는 CompleteAbort를 기록합니다.',
      note: 'commitTransaction()은 PrepareCommit이 기록되면 반환되므로, 컨슈머에게는 레코드가 조금 늦게 보일 수 있습니다.',
    },
  },
  title: '2단계 커밋',
  checks: {
    prepareCommit: '커밋: EndTxn으로 기록된 상태',
    partitionsCommit: '커밋: 마커를 쓸 파티션',
    answeredCommit: '커밋: 로그 기록과 응답의 순서',
    completeCommit: '커밋: 마커 후에 기록된 상태',
    leftCommit: '커밋: 남은 파티션',
    orderCommit: '커밋: 상태와 마커의 기록 순서',
    prepareAbort: '중단: EndTxn으로 기록된 상태',
    partitionsAbort: '중단: 마커를 쓸 파티션',
    answeredAbort: '중단: 로그 기록과 응답의 순서',
    completeAbort: '중단: 마커 후에 기록된 상태',
    leftAbort: '중단: 남은 파티션',
    orderAbort: '중단: 상태와 마커의 기록 순서',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
