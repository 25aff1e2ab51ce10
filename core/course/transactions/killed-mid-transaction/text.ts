import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  title: 'A producer is killed mid-transaction',
  intro: 'A producer with an open transaction is killed with kill -9 and restarted.',
  result: 'The restart aborts the open transaction, and each order is committed once.',
  cause:
    'initTransactions() ends the previous transaction of its transactional.id without waiting for the timeout.',
  keywords: ['killed', 'kill -9', 'crash', 'restart', 'open transaction', 'LSO'],
  parameters: { secondId: 'Suffix of the second transactional.id' },
  stepLabels: { kill: 'Kill', restart: 'Restart', again: 'Send again' },
  steps: {
    kill: 'The producer sends two records and is killed. Its transaction stays open.',
    restart: 'It restarts with the same transactional.id. initTransactions() aborts the open transaction.',
    again: 'The new instance (B) resends the orders and commits.',
  },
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
  question: {
    prompt: 'The producer restarts with the same transactional.id. What happens to the open transaction?',
    options: {
      resumed: {
        label: 'The producer continues it',
        reason: 'A new instance receives a new epoch and cannot continue it.',
      },
      aborted: {
        label: 'It is aborted at once',
        reason: 'The coordinator aborts it before initTransactions() returns.',
      },
      timeout: {
        label: 'It stays open until its timeout',
        reason: 'That happens only if the producer does not restart.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  title: '트랜잭션 도중 프로듀서 강제 종료',
  intro: '트랜잭션이 진행 중인 프로듀서를 kill -9로 종료한 뒤 재시작합니다.',
  result: '재시작하면 남은 트랜잭션이 중단되고, 주문은 한 번씩만 커밋됩니다.',
  cause: 'initTransactions()는 타임아웃을 기다리지 않고 같은 transactional.id의 이전 트랜잭션을 끝냅니다.',
  keywords: ['강제 종료', '비정상 종료', '프로듀서 장애', '재시작', '트랜잭션 중단'],
  parameters: { secondId: '두 번째 transactional.id의 접미사' },
  stepLabels: { kill: '강제 종료', restart: '재시작', again: '다시 전송' },
  steps: {
    kill: '프로듀서가 레코드 2개를 보내고 강제 종료됩니다. 트랜잭션은 진행 중으로 남습니다.',
    restart: '같은 transactional.id로 재시작하면 initTransactions()가 남은 트랜잭션을 중단합니다.',
    again: '재시작한 프로듀서(B)가 같은 주문을 다시 보내고 커밋합니다.',
  },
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
  question: {
    prompt: '같은 transactional.id로 재시작하면 진행 중이던 트랜잭션은 어떻게 될까요?',
    options: {
      resumed: {
        label: '이어서 진행된다',
        reason: '새 프로듀서는 에포크가 달라 이전 트랜잭션을 이어 갈 수 없습니다.',
      },
      aborted: {
        label: '바로 중단된다',
        reason: 'initTransactions()가 반환되기 전에 코디네이터가 트랜잭션을 중단합니다.',
      },
      timeout: { label: '타임아웃까지 남는다', reason: '프로듀서가 재시작하지 않을 때의 동작입니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
