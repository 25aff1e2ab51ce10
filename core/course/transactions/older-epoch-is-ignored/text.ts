import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C31: {
      statement:
        'initTransactions() stores the transactional.id and its producer ID in the transaction log and increases the epoch. Writes with an older epoch are rejected.',
      short: 'initTransactions() increases the epoch',
      note: 'The producer ID changes only after epoch 32766 or 7 days without use. Timeouts and fencing also increase the epoch, as does every transaction since KIP-890.',
    },
  },
  title: 'Writing with an old epoch',
  intro:
    'Two producers initialise the same transactional.id, one after the other. The first then tries to write again.',
  result: 'Once epoch {newEpoch} is assigned, a write with epoch {oldEpoch} is rejected.',
  cause: 'initTransactions() keeps the PID and logs a higher epoch, so only the newest instance can write.',
  keywords: ['initTransactions', 'InitProducerId', 'epoch', 'fencing', 'ProducerFencedException'],
  parameters: { secondId: 'Suffix of the second transactional.id' },
  stepLabels: { first: 'Initialise', commit: 'Commit', second: 'Second instance', late: 'First sends again' },
  steps: {
    first: 'initTransactions() logs the transactional.id with PID {producerId} and epoch 0.',
    commit: 'The first producer commits a transaction.',
    second: 'A second instance calls initTransactions() and receives epoch {newEpoch}.',
    late: 'The first producer sends a record with epoch {oldEpoch}. Its {answered} request is rejected.',
  },
  checks: {
    written: 'Transaction state after initTransactions()',
    bound: 'PID and epoch stored for the first producer',
    firstEpoch: 'Epoch of a new transactional.id',
    raised: 'PID and epoch stored for the second instance',
    told: 'PID and epoch returned to the second instance',
    refused: 'Error code returned for the old epoch',
    thrown: 'Error from send()',
    kept: 'Records in the log (unchanged)',
  },
  question: {
    prompt: 'The first producer sends another record. What happens?',
    options: {
      stored: { label: 'It is stored, because the PID is the same', reason: 'The epoch must match too.' },
      rejected: {
        label: 'It is rejected',
        reason: 'Its epoch is lower than the one the coordinator has logged.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C31: {
      statement:
        'initTransactions()는 transactional.id와 프로듀서 ID를 트랜잭션 로그에 기록하고 에포크를 올립니다. 이전 에포크의 쓰기는 거부됩니다.',
      short: 'initTransactions()는 에포크를 올림',
      note: '프로듀서 ID는 에포크가 32766을 넘거나 7일간 쓰지 않았을 때만 바뀝니다. 에포크는 타임아웃과 펜싱으로도 올라가며, KIP-890부터는 트랜잭션마다 올라갑니다.',
    },
  },
  title: '이전 에포크로 쓰기',
  intro: '프로듀서 2개가 같은 transactional.id로 차례로 초기화한 뒤, 첫 프로듀서가 다시 쓰기를 시도합니다.',
  result: '에포크가 올라가면({oldEpoch} → {newEpoch}) 이전 에포크의 쓰기는 거부됩니다.',
  cause:
    'initTransactions()는 PID를 유지한 채 에포크를 올려 기록하므로 가장 최근의 프로듀서만 쓸 수 있습니다.',
  keywords: ['프로듀서 초기화', '트랜잭션 초기화', '에포크', '펜싱', 'PID 매핑'],
  parameters: { secondId: '두 번째 transactional.id의 접미사' },
  stepLabels: { first: '초기화', commit: '커밋', second: '새 프로듀서', late: '다시 전송' },
  steps: {
    first: 'initTransactions()가 transactional.id와 PID {producerId}, 에포크 0을 기록합니다.',
    commit: '첫 프로듀서가 트랜잭션을 커밋합니다.',
    second: '같은 ID의 새 프로듀서가 initTransactions()를 호출합니다. 새 에포크는 {newEpoch}입니다.',
    late: '첫 프로듀서가 이전 에포크({oldEpoch})로 보내자 {answered} 요청이 거부됩니다.',
  },
  checks: {
    written: 'initTransactions() 후 트랜잭션 상태',
    bound: '저장된 첫 프로듀서의 PID와 에포크',
    firstEpoch: '새 transactional.id의 에포크',
    raised: '저장된 새 프로듀서의 PID와 에포크',
    told: '새 프로듀서가 받은 PID와 에포크',
    refused: '이전 에포크에 반환된 오류 코드',
    thrown: 'send()의 오류',
    kept: '로그의 레코드(변화 없음)',
  },
  question: {
    prompt: '첫 프로듀서가 레코드를 또 보내면 어떻게 될까요?',
    options: {
      stored: { label: 'PID가 같으므로 저장된다', reason: '에포크도 일치해야 합니다.' },
      rejected: { label: '거부된다', reason: '코디네이터가 기록한 것보다 에포크가 낮습니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
