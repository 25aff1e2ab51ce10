import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  title: 'The coordinator fails during a commit',
  intro:
    'A producer commits a transaction on three brokers. Its coordinator is killed after it has written PrepareCommit, but before its marker reaches the partition.',
  result: 'Broker {successor} completed the commit that broker {coordinator} had prepared.',
  cause:
    'PrepareCommit is replicated before the producer gets a response, so the next coordinator finds it in its log.',
  observation:
    'Broker {successor} ended the transaction as {state}. read_committed receives {count, plural, =0 {no records} one {# record} other {# records}}.',
  keywords: ['failover', 'transaction coordinator', 'PrepareCommit', 'WriteTxnMarkers', 'coordinator epoch'],
  parameters: { decision: "The producer's decision" },
  stepLabels: {
    write: 'Send records',
    prepare: 'End transaction',
    kill: 'Kill coordinator',
    complete: 'Outcome',
  },
  steps: {
    write: 'The producer writes two records. Broker {coordinator} is its transaction coordinator.',
    prepare: 'commitTransaction() returns after PrepareCommit. The partition has no marker yet.',
    kill: 'Broker {successor} takes over and loads PrepareCommit from its replica of __transaction_state.',
    complete: 'Broker {successor} resends the COMMIT marker, and read_committed receives both records.',
  },
  checks: {
    prepared: 'Transaction state when commitTransaction() has returned',
    hidden: 'Records consumed with read_committed before the marker',
    coordinator: 'Coordinator after the failure (broker ID)',
    loaded: "Transaction state in the new coordinator's log",
    marker: 'Markers in the partition (type@offset)',
    coordinatorEpoch: "The marker's coordinator epoch (leader epoch of the __transaction_state partition)",
    committed: 'Records consumed with read_committed',
  },
  question: {
    prompt: 'The coordinator is killed and its marker is lost. What happens to the transaction?',
    options: {
      committed: {
        label: 'It is committed',
        reason: 'The new coordinator reads PrepareCommit and resends the marker.',
      },
      aborted: {
        label: 'It is aborted',
        reason: 'After PrepareCommit the decision is final, even after a timeout.',
      },
      open: {
        label: 'It waits for the old coordinator',
        reason:
          'The coordinator is the leader of a __transaction_state partition, so it moves with that partition.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  title: '커밋 도중의 코디네이터 장애',
  intro:
    '브로커 3대에서 프로듀서가 트랜잭션을 커밋합니다. 코디네이터는 PrepareCommit을 기록했지만, 마커가 파티션에 도착하기 전에 강제 종료됩니다.',
  result: '{coordinator}번 브로커가 준비한 커밋을 {successor}번 브로커가 완료했습니다.',
  cause: 'PrepareCommit은 프로듀서에 응답하기 전에 복제되므로 다음 코디네이터의 로그에도 있습니다.',
  observation:
    '{successor}번 브로커가 트랜잭션을 {state} 상태로 끝냈습니다. read_committed는 레코드 {count}개를 받습니다.',
  keywords: ['페일오버', '트랜잭션 코디네이터', '코디네이터 장애', '컨트롤 메시지', '코디네이터 에포크'],
  parameters: { decision: '프로듀서의 결정' },
  stepLabels: {
    write: '레코드 전송',
    prepare: '트랜잭션 종료',
    kill: '코디네이터 강제 종료',
    complete: '이후 동작',
  },
  steps: {
    write: '프로듀서가 레코드 2개를 씁니다. 트랜잭션 코디네이터는 {coordinator}번 브로커입니다.',
    prepare: 'PrepareCommit이 기록되자 commitTransaction()이 반환됩니다. 파티션에는 아직 마커가 없습니다.',
    kill: '{successor}번 브로커가 이어받아, 복제해 둔 __transaction_state에서 PrepareCommit을 읽습니다.',
    complete: '{successor}번 브로커가 COMMIT 마커를 다시 보내고, read_committed가 레코드 2개를 받습니다.',
  },
  checks: {
    prepared: 'commitTransaction() 반환 직후의 트랜잭션 상태',
    hidden: '마커가 기록되기 전에 read_committed로 읽은 레코드',
    coordinator: '장애 후의 코디네이터(브로커 ID)',
    loaded: '새 코디네이터의 로그에 있는 트랜잭션 상태',
    marker: '파티션의 마커(종류@오프셋)',
    coordinatorEpoch: '마커의 코디네이터 에포크(__transaction_state 파티션의 리더 에포크)',
    committed: 'read_committed로 읽은 레코드',
  },
  question: {
    prompt: '코디네이터가 강제 종료되어 마커가 유실됩니다. 트랜잭션은 어떻게 될까요?',
    options: {
      committed: { label: '커밋된다', reason: '새 코디네이터가 PrepareCommit을 읽고 마커를 다시 보냅니다.' },
      aborted: {
        label: '중단된다',
        reason: 'PrepareCommit이 기록된 뒤에는 타임아웃이 지나도 결정이 바뀌지 않습니다.',
      },
      open: {
        label: '이전 코디네이터를 기다린다',
        reason: '코디네이터는 __transaction_state 파티션의 리더이므로, 리더가 바뀌면 함께 옮겨 갑니다.',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
