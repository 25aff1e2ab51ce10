import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C40: {
      status: 'outdated',
      statement:
        'A transactional.id keeps its producer ID, and the epoch counts initialisations. All transactions in one session share the producer ID and epoch.',
      note: 'True before KIP-890 and for older clients. With a 4.0 client and transaction.version=2, every commit or abort increases the epoch and resets the sequence number to 0.',
    },
  },
  title: 'Epochs within a producer session',
  checks: {
    producerIds: 'Producer ID of three transactions in one session',
    epochs: 'Epoch of each transaction',
    sequences: 'First sequence number of each transaction',
    afterRestart: 'PID and epoch after the restart',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C40: {
      status: 'outdated',
      statement:
        'transactional.id가 같으면 프로듀서 ID는 유지되고 에포크는 초기화할 때마다 올라갑니다. 한 세션의 트랜잭션은 모두 같은 프로듀서 ID와 에포크를 씁니다.',
      note: 'KIP-890 이전과 구버전 클라이언트의 동작입니다. 4.0 클라이언트와 transaction.version=2에서는 커밋이나 중단마다 에포크가 올라가고 시퀀스 번호가 0으로 돌아갑니다.',
    },
  },
  title: '프로듀서 세션의 에포크',
  checks: {
    producerIds: '한 세션의 트랜잭션 3개의 프로듀서 ID',
    epochs: '트랜잭션별 에포크',
    sequences: '트랜잭션별 첫 시퀀스 번호',
    afterRestart: '재시작 후 PID와 에포크',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
