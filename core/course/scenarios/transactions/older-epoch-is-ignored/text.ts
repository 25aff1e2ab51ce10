import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C31: {
      statement:
        'initTransactions() stores the transactional.id and its producer ID in the transaction log and increases the epoch. Writes with an older epoch are rejected.',
      note: 'The producer ID changes only after epoch 32766 or 7 days without use. Timeouts and fencing also increase the epoch, as does every transaction since KIP-890.',
      misconceptions: [
        {
          status: 'false',
          check: 'thrown',
          statement: 'Writes with an older epoch are ignored.',
          note: 'They are rejected with INVALID_PRODUCER_EPOCH or PRODUCER_FENCED, so the old producer receives an exception.',
        },
      ],
    },
  },
  title: 'Writing with an old epoch',
  checks: {
    written: 'Transaction state after initTransactions()',
    bound: 'PID and epoch stored for the first producer',
    firstEpoch: 'Epoch of a new transactional.id',
    raised:
      'PID and epoch stored for the second instance (with TV2, a commit before it also raised the epoch)',
    told: 'PID and epoch returned to the second instance',
    refused: 'Error code returned for the old epoch',
    thrown: "The old producer's send() of o-2 ended with",
    kept: 'Records in the log afterwards',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C31: {
      statement:
        'initTransactions()는 transactional.id와 프로듀서 ID를 트랜잭션 로그에 기록하고 에포크를 올립니다. 이전 에포크의 쓰기는 거부됩니다.',
      note: '프로듀서 ID는 에포크가 32766을 넘거나 transactional.id를 7일간 쓰지 않았을 때만 바뀝니다. 에포크는 타임아웃과 펜싱으로도 올라가며, KIP-890부터는 트랜잭션마다 올라갑니다.',
      misconceptions: [
        {
          status: 'false',
          check: 'thrown',
          statement: '이전 에포크의 쓰기는 무시됩니다.',
          note: '조용히 무시되는 것이 아니라 INVALID_PRODUCER_EPOCH나 PRODUCER_FENCED로 거부되며, 이전 프로듀서에는 예외가 발생합니다.',
        },
      ],
    },
  },
  title: '이전 에포크로 쓰기',
  checks: {
    written: 'initTransactions() 후 트랜잭션 상태',
    bound: '코디네이터에 저장된 첫 프로듀서의 PID와 에포크',
    firstEpoch: '새 transactional.id의 에포크',
    raised: '코디네이터에 저장된 새 프로듀서의 PID와 에포크(TV2에서는 앞선 커밋으로도 에포크가 올라감)',
    told: '새 프로듀서가 받은 PID와 에포크',
    refused: '이전 에포크의 요청에 반환된 오류 코드',
    thrown: '이전 프로듀서가 보낸 o-2의 send() 결과',
    kept: '그 뒤 로그에 있는 레코드',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
