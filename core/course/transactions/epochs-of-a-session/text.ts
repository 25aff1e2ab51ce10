import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C40: {
      statement:
        'A transactional.id keeps its producer ID, and the epoch counts initialisations. All transactions in one session share the producer ID and epoch.',
      short: 'One epoch per session',
      note: 'True before KIP-890 and for older clients. With a 4.0 client and transaction.version=2, every commit or abort increases the epoch and resets the sequence number to 0.',
    },
  },
  title: 'Epochs within a producer session',
  intro:
    'A producer commits three transactions and restarts. Its producer ID and epochs are read from the stored batches.',
  result:
    '{epochChange, select, rises {The PID stays the same, but each transaction has its own epoch.} other {All transactions of a session share one PID and epoch.}}',
  cause:
    '{epochChange, select, rises {With KIP-890, every commit raises the epoch. One epoch per session, as in the course, applies to TV1.} other {Without KIP-890, a commit keeps the epoch. It increases when the producer initialises again.}}',
  keywords: ['epoch', 'PID', 'transactional.id', 'session', 'KIP-890', 'transaction.version'],
  parameters: { transactions: 'Transactions' },
  observation: 'The transactions of PID {producerId} used the epochs {epochs}.',
  stepLabels: { init: 'Initialise', first: 'First commit', session: 'More commits', again: 'Restart' },
  steps: {
    init: 'The producer receives PID {producerId} and epoch 0.',
    first: 'The first commit {epochChange, select, rises {raises} other {keeps}} the epoch.',
    session: 'Two more transactions commit. The three batches have epochs {epochs}.',
    again: 'A restart with the same transactional.id keeps the PID and raises the epoch.',
  },
  checks: {
    producerIds: 'Producer ID of each batch',
    epochs: 'Epoch of each batch',
    sequences: 'First sequence number of each batch',
    afterRestart: 'PID and epoch after the restart',
  },
  question: {
    prompt: 'A producer commits three transactions without restarting. What happens to its epoch?',
    options: {
      same: {
        label: 'It stays the same',
        reason: 'This is true only with transaction.version below 2 or a client older than 4.0.',
      },
      rises: {
        label: 'It increases with each transaction',
        reason: 'This is true only with transaction.version=2 and a client of 4.0 or later (KIP-890).',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C40: {
      statement:
        'transactional.id의 프로듀서 ID는 유지되고 에포크는 초기화할 때마다 올라갑니다. 한 세션의 트랜잭션은 모두 같은 프로듀서 ID와 에포크를 씁니다.',
      short: '세션마다 에포크 하나',
      note: 'KIP-890 이전과 구버전 클라이언트의 동작입니다. 4.0 클라이언트와 transaction.version=2에서는 커밋이나 중단마다 에포크가 올라가고 시퀀스 번호가 0으로 돌아갑니다.',
    },
  },
  title: '프로듀서 세션의 에포크',
  intro:
    '트랜잭션 3개를 커밋한 뒤 프로듀서를 재시작합니다. 저장된 배치에서 프로듀서 ID와 에포크를 확인합니다.',
  result:
    '{epochChange, select, rises {PID는 그대로지만 에포크는 트랜잭션마다 올라갑니다.} other {한 세션의 트랜잭션은 모두 같은 PID와 에포크를 씁니다.}}',
  cause:
    '{epochChange, select, rises {KIP-890에서는 커밋마다 에포크가 올라갑니다. 세션마다 에포크가 하나라는 강의의 설명은 TV1에 해당합니다.} other {KIP-890 이전 프로토콜에서는 커밋해도 에포크가 그대로이고, 다시 초기화할 때 올라갑니다.}}',
  keywords: ['에포크', '프로듀서 ID', '트랜잭션 ID', '세션', '트랜잭션 버전'],
  parameters: { transactions: '트랜잭션 수' },
  observation: 'PID {producerId}의 트랜잭션이 사용한 에포크는 {epochs}입니다.',
  stepLabels: { init: '초기화', first: '첫 커밋', session: '추가 커밋', again: '재시작' },
  steps: {
    init: '프로듀서가 PID {producerId}, 에포크 0을 받습니다.',
    first:
      '첫 트랜잭션을 {epochChange, select, rises {커밋하면 에포크가 올라갑니다} other {커밋해도 에포크는 그대로입니다}}.',
    session: '두 번 더 커밋합니다. 세 배치의 에포크는 {epochs}입니다.',
    again: '같은 transactional.id로 재시작하면 PID는 유지되고 에포크가 올라갑니다.',
  },
  checks: {
    producerIds: '배치별 프로듀서 ID',
    epochs: '배치별 에포크',
    sequences: '배치별 첫 시퀀스 번호',
    afterRestart: '재시작 후 PID와 에포크',
  },
  question: {
    prompt: '재시작 없이 트랜잭션 3개를 커밋하면 에포크는 어떻게 될까요?',
    options: {
      same: {
        label: '그대로다',
        reason: 'transaction.version이 2 미만이거나 클라이언트가 4.0 미만일 때만 그대로입니다.',
      },
      rises: {
        label: '트랜잭션마다 올라간다',
        reason: 'transaction.version=2이고 클라이언트가 4.0 이상일 때만 올라갑니다(KIP-890).',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
