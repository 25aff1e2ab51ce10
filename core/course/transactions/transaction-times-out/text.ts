import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C34: {
      statement: 'The coordinator aborts a transaction that does not end within its timeout.',
      short: 'A timeout aborts the transaction',
      note: 'By default, the timeout is 1 minute, may be up to 15 minutes and is checked every 10 seconds. Before KIP-890 the producer is fenced; with it, the producer can abort and continue.',
    },
  },
  title: 'A transaction times out',
  intro: 'A producer with a short transaction.timeout.ms leaves its transaction open.',
  result: 'The coordinator aborts the transaction after its timeout.',
  cause:
    'Its ABORT marker advances the LSO and has a higher epoch, so the producer can no longer commit these records.',
  keywords: ['transaction.timeout.ms', 'timeout', 'abort', 'ABORT marker'],
  stepLabels: { open: 'Leave open', wait: 'Time out', afterwards: 'Continue' },
  steps: {
    open: 'The producer sends two records and stays idle. Its timeout is {timeoutMs} ms.',
    wait: 'At its next check (every 10 seconds), the coordinator writes an ABORT marker.',
    afterwards:
      'The producer calls abortTransaction() and {nextError, select, NONE {commits a new transaction} other {is fenced}}.',
  },
  checks: {
    marker: 'Marker (type@offset)',
    epoch: "Marker's epoch (producer's epoch + 1)",
    states: 'States in __transaction_state',
    delivered: 'Records consumed with read_committed ([] is empty)',
    endTxn: 'EndTxn error code',
    next: 'Error when the producer continues',
  },
  question: {
    prompt: 'What happens to the open transaction after the timeout?',
    options: {
      aborted: {
        label: 'The coordinator aborts it',
        reason: 'It writes ABORT markers with a higher epoch, so the producer cannot add more records.',
      },
      committed: { label: 'The coordinator commits it', reason: 'Only the producer can request a commit.' },
      stays: { label: 'It stays open', reason: 'That would block read_committed consumers indefinitely.' },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C34: {
      statement: '타임아웃 안에 끝나지 않은 트랜잭션은 코디네이터가 중단합니다.',
      short: '타임아웃되면 트랜잭션 중단',
      note: '기본 설정에서 타임아웃은 1분, 상한은 15분이고 10초마다 검사합니다. KIP-890 이전에는 프로듀서가 펜싱되지만, 이후에는 트랜잭션을 중단하고 같은 프로듀서를 계속 쓸 수 있습니다.',
    },
  },
  title: '트랜잭션 타임아웃',
  intro: 'transaction.timeout.ms가 짧은 프로듀서가 트랜잭션을 끝내지 않고 둡니다.',
  result: '타임아웃이 지나면 코디네이터가 트랜잭션을 중단합니다.',
  cause:
    '에포크를 올린 ABORT 마커가 기록되어 LSO가 전진하고, 프로듀서는 이 레코드를 더 이상 커밋할 수 없습니다.',
  keywords: ['트랜잭션 타임아웃', '시간 초과', '중단', '어보트', '롤백'],
  stepLabels: { open: '전송 후 대기', wait: '타임아웃', afterwards: '이후 동작' },
  steps: {
    open: '레코드 2개를 보내고 대기합니다. 타임아웃은 {timeoutMs} ms입니다.',
    wait: '코디네이터가 다음 검사(10초 간격)에서 ABORT 마커를 씁니다.',
    afterwards:
      '프로듀서가 abortTransaction()을 {nextError, select, NONE {호출한 뒤 새 트랜잭션을 커밋합니다} other {호출하지만 이미 펜싱되었습니다}}.',
  },
  checks: {
    marker: '마커(종류@오프셋)',
    epoch: '마커의 에포크(프로듀서 에포크 + 1)',
    states: '__transaction_state에 기록된 상태',
    delivered: 'read_committed로 읽은 레코드([]는 없음)',
    endTxn: 'EndTxn 오류 코드',
    next: '프로듀서가 계속 진행할 때의 오류',
  },
  question: {
    prompt: '타임아웃이 지나면 진행 중인 트랜잭션은 어떻게 될까요?',
    options: {
      aborted: {
        label: '코디네이터가 중단한다',
        reason: '에포크를 올려 ABORT 마커를 쓰므로 프로듀서는 레코드를 더 추가할 수 없습니다.',
      },
      committed: { label: '코디네이터가 커밋한다', reason: '커밋은 프로듀서만 요청할 수 있습니다.' },
      stays: {
        label: '계속 진행 중으로 남는다',
        reason: '그러면 read_committed 컨슈머가 무한정 기다리게 됩니다.',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
