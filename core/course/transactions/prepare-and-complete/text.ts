import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C35: {
      statement: 'EndTxn writes PrepareCommit or PrepareAbort to the transaction log.',
      short: 'EndTxn logs the Prepare state',
      note: 'The outcome is then final, even if a failure follows.',
    },
    C37: {
      statement: 'After all markers are written, the coordinator logs CompleteCommit or CompleteAbort.',
      short: 'The Complete state ends the transaction',
      note: 'commitTransaction() returns once PrepareCommit is logged, so consumers may see the records slightly later.',
    },
  },
  title: 'The two-phase commit',
  intro: "One transaction commits and another aborts. The coordinator's writes are shown in order.",
  result: 'A transaction ends in a fixed order: Prepare, markers, Complete.',
  cause:
    'The Prepare record makes the outcome final, so every partition receives the same marker even after a failure.',
  keywords: [
    'two-phase commit',
    '2PC',
    'EndTxn',
    'commitTransaction',
    'abortTransaction',
    'PrepareCommit',
    'CompleteCommit',
  ],
  parameters: { partitions: 'Partitions in the transaction' },
  stepLabels: {
    open: 'Send records',
    commit: 'Phase 1',
    markers: 'Phase 2',
    complete: 'Complete',
    abort: 'Abort',
  },
  steps: {
    open: 'A producer sends one record to each of two partitions.',
    commit: 'The producer sends EndTxn, and the coordinator logs PrepareCommit.',
    markers: 'The coordinator writes a COMMIT marker to both partitions.',
    complete: 'With all markers written, the coordinator logs CompleteCommit.',
    abort: 'A second transaction is aborted in the same three stages.',
  },
  checks: {
    prepareCommit: 'Commit: state logged on EndTxn',
    partitionsCommit: 'Commit: partitions that need a marker',
    answeredCommit: 'Commit: order of the log write and the response',
    completeCommit: 'Commit: state logged after the markers',
    leftCommit: 'Commit: remaining partitions ([] is empty)',
    orderCommit: 'Commit: order of states and markers',
    prepareAbort: 'Abort: state logged on EndTxn',
    partitionsAbort: 'Abort: partitions that need a marker',
    answeredAbort: 'Abort: order of the log write and the response',
    completeAbort: 'Abort: state logged after the markers',
    leftAbort: 'Abort: remaining partitions ([] is empty)',
    orderAbort: 'Abort: order of states and markers',
  },
  question: {
    prompt: 'The producer commits. What does the coordinator write first?',
    options: {
      markers: {
        label: 'A marker in each partition',
        reason: 'A crash between two markers would leave the outcome undecided.',
      },
      decision: {
        label: 'The outcome, in its own log',
        reason: 'With PrepareCommit logged, it can finish after a crash.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C35: {
      statement: 'EndTxn을 받으면 트랜잭션 로그에 PrepareCommit 또는 PrepareAbort가 기록됩니다.',
      short: 'EndTxn은 Prepare 상태를 기록',
      note: '이때 결과가 확정되며, 이후 장애가 나도 바뀌지 않습니다.',
    },
    C37: {
      statement: '마커를 모두 쓰면 코디네이터가 CompleteCommit 또는 CompleteAbort를 기록합니다.',
      short: 'Complete 상태로 트랜잭션 종료',
      note: 'commitTransaction()은 PrepareCommit이 기록되면 반환되므로, 컨슈머에는 레코드가 조금 늦게 보일 수 있습니다.',
    },
  },
  title: '2단계 커밋',
  intro: '트랜잭션 하나는 커밋하고 하나는 중단하면서 코디네이터의 기록 순서를 확인합니다.',
  result: '트랜잭션은 Prepare, 마커, Complete 순서로 끝납니다.',
  cause: 'Prepare 기록으로 결과가 확정되므로, 도중에 장애가 나도 모든 파티션에 같은 마커가 기록됩니다.',
  keywords: ['2단계 커밋', '트랜잭션 종료 요청', '트랜잭션 완료', '중단', '트랜잭션 로그'],
  parameters: { partitions: '트랜잭션의 파티션 수' },
  stepLabels: { open: '레코드 전송', commit: '1단계', markers: '2단계', complete: '완료', abort: '중단' },
  steps: {
    open: '파티션 2개에 레코드를 하나씩 보냅니다.',
    commit: '프로듀서가 EndTxn을 보내면 코디네이터가 PrepareCommit을 기록합니다.',
    markers: '코디네이터가 두 파티션에 COMMIT 마커를 씁니다.',
    complete: '마커를 모두 쓴 뒤 CompleteCommit을 기록합니다.',
    abort: '두 번째 트랜잭션은 중단합니다. 이때도 같은 순서를 거칩니다.',
  },
  checks: {
    prepareCommit: '커밋: EndTxn으로 기록된 상태',
    partitionsCommit: '커밋: 마커를 쓸 파티션',
    answeredCommit: '커밋: 로그 기록과 응답의 순서',
    completeCommit: '커밋: 마커 후에 기록된 상태',
    leftCommit: '커밋: 남은 파티션([]는 없음)',
    orderCommit: '커밋: 상태와 마커의 기록 순서',
    prepareAbort: '중단: EndTxn으로 기록된 상태',
    partitionsAbort: '중단: 마커를 쓸 파티션',
    answeredAbort: '중단: 로그 기록과 응답의 순서',
    completeAbort: '중단: 마커 후에 기록된 상태',
    leftAbort: '중단: 남은 파티션([]는 없음)',
    orderAbort: '중단: 상태와 마커의 기록 순서',
  },
  question: {
    prompt: '프로듀서가 커밋하면 코디네이터는 무엇을 가장 먼저 기록할까요?',
    options: {
      markers: {
        label: '각 파티션의 마커',
        reason: '그러면 마커를 쓰다가 장애가 났을 때 결과를 확정할 수 없습니다.',
      },
      decision: {
        label: '트랜잭션 로그의 커밋 결정',
        reason: 'PrepareCommit이 남아 있으면 장애 후에도 커밋을 마칠 수 있습니다.',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
